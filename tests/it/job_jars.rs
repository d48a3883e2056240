//! The jar that a repository builds, compared with the command and the image that start it (MA026).

use crate::given_files::{repository, validate};
use crate::hidden_faults::GIT;
use crate::setup_faults::assert_finding;
use expect_test::expect;

const JOB: (&str, &str) = (
    "wren/src/main/java/shop/Wren.java",
    "package shop;\nimport org.apache.flink.table.api.TableEnvironment;\npublic class Wren { public static void main(String[] a) {} }\n",
);
const FOR_17: &str = "<properties><maven.compiler.target>17</maven.compiler.target></properties>";

fn pom(content: &str) -> String {
    format!("<project><artifactId>wren</artifactId>{content}</project>")
}

fn compiler(configuration: &str) -> String {
    format!(
        "<build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId>\
             <configuration>{configuration}</configuration></plugin></plugins></build>"
    )
}

/// A cluster, and a third service with this command.
fn cluster(tag: &str, command: &str) -> String {
    let services = [("jobmanager", "jobmanager"), ("taskmanager", "taskmanager"), ("client", command)].map(|(name, command)| {
        format!("  {name}:\n    image: flink:{tag}\n    command: {command}\n    environment: [JOB_MANAGER_RPC_ADDRESS=jobmanager]\n")
    });
    format!("services:\n{}", services.concat())
}

/// Message and help of each finding of MA026.
fn findings(files: &[(&str, &str)]) -> String {
    let directory = repository(&[&[GIT, JOB], files].concat());
    let report = validate(directory.path(), &["--recursive", "."]).json();
    let all = report["diagnostics"].as_array().expect("a list").iter();
    let texts = all
        .filter(|finding| finding["rule"] == "MA026")
        .flat_map(|finding| [&finding["message"], &finding["help"]]);
    texts
        .flat_map(|text| [text.as_str().expect("a text"), "\n"])
        .collect()
}

fn is_too_new_for_11(files: &[(&str, &str)]) -> bool {
    let compose = cluster("1.19.1", "sleep 9");
    !findings(&[&[("compose.yaml", &*compose)], files].concat()).is_empty()
}

#[test]
fn a_job_needs_its_java() {
    let check = |tag| {
        findings(&[
            ("compose.yaml", &cluster(tag, "flink run wren-1.jar")),
            ("wren/pom.xml", &pom(FOR_17)),
        ])
    };
    expect![[r#"
        wren/pom.xml compiles for Java 17, and `flink:1.14` has Java 8: this cluster cannot run the job
        compile the job for Java 8
        wren/pom.xml compiles for Java 17, and `flink:1.19.1-scala_2.12` has Java 11: this cluster cannot run the job
        replace `flink:1.19.1-scala_2.12` by `flink:1.19.1-scala_2.12-java17` in each `image` and `FROM`, or compile the job for Java 11
        wren/pom.xml compiles for Java 17, and `flink:java11` has Java 11: this cluster cannot run the job
        replace `flink:java11` by `flink:java17` in each `image` and `FROM`, or compile the job for Java 11
    "#]]
    .assert_eq(&["1.14", "1.19.1-scala_2.12", "java11"].map(check).concat());

    for tag in ["1.19.1-java17", "java17", "2.0", "1.19-custom"] {
        assert_eq!(check(tag), "", "{tag}");
    }
}

#[test]
fn maven_chooses_the_java_version() {
    for (content, is_too_new) in [
        (compiler("<release>17</release>"), true),
        (
            compiler("<target>${v}</target>") + "<properties><v>21</v></properties>",
            true,
        ),
        (
            compiler("<target>${v}</target>") + "<properties><v>${v}</v></properties>",
            false,
        ),
        (compiler("<target>1.8</target>") + FOR_17, false),
        (
            compiler("<target>11</target>") + &FOR_17.replace("target", "release"),
            false,
        ),
        (format!("<!--{FOR_17}-->"), false),
        (
            format!(
                "{FOR_17}<profiles><profile>{}</profile></profiles>",
                FOR_17.replace("17", "11")
            ),
            false,
        ),
        (
            format!("{FOR_17}<parent><artifactId>elsewhere</artifactId></parent>"),
            false,
        ),
        (compiler("<target>17</target><target>11</target>"), false),
        ("<a>".repeat(50_000), false),
    ] {
        assert_eq!(
            is_too_new_for_11(&[("wren/pom.xml", &pom(&content))]),
            is_too_new,
            "{content}"
        );
    }

    let parent = pom(FOR_17).replace("wren", "birds");
    let check =
        |content| is_too_new_for_11(&[("pom.xml", &parent), ("wren/pom.xml", &pom(content))]);
    assert!(check("<parent><artifactId>birds</artifactId></parent>"));
    assert!(!check(""));
}

#[test]
fn gradle_chooses_the_java_version() {
    for (script, is_too_new) in [
        ("targetCompatibility = JavaVersion.VERSION_17", true),
        ("ext { wanted = '17' }\nsourceCompatibility = wanted", true),
        ("languageVersion = JavaLanguageVersion.of(21)", true),
        (
            "languageVersion = JavaLanguageVersion.of(21)\noptions.release.set(11)",
            false,
        ),
        (
            "languageVersion = JavaLanguageVersion.of(21)\ntargetCompatibility = libs.java",
            false,
        ),
        (
            "javaLauncher = javaToolchains.launcherFor { JavaLanguageVersion.of(21) }",
            false,
        ),
        ("// targetCompatibility = 17", false),
        ("kotlinOptions.jvmTarget = '17'", false),
        (
            "targetCompatibility = 17\ncompileTestKotlin { jvmTarget = other }",
            true,
        ),
        ("jvmToolchain(21)\njvmTarget.set(JvmTarget.JVM_11)", true),
    ] {
        assert_eq!(
            is_too_new_for_11(&[("wren/build.gradle", script)]),
            is_too_new,
            "{script}"
        );
    }
}

#[test]
fn kotlin_has_settings_of_its_own() {
    let job = (
        "wren/src/main/kotlin/Wren.kt",
        "import org.apache.flink.table.api.TableEnvironment\nfun main() {}\n",
    );
    let no_job_in_java = (JOB.0, "");

    for (script, is_too_new) in [
        ("kotlinOptions.jvmTarget = '17'", true),
        ("jvmTarget.set(JvmTarget.JVM_17)", true),
        (
            "jvmTarget = org.jetbrains.kotlin.gradle.dsl.JvmTarget.JVM_17",
            true,
        ),
        ("kotlin { jvmToolchain(17) }", true),
        ("JavaLanguageVersion.of(17)\ntargetCompatibility = 11", true),
        ("targetCompatibility = 17", false),
        ("jvmToolchain(21)\njvmTarget.set(JvmTarget.JVM_11)", false),
        ("jvmToolchain(11)\ndetekt { jvmTarget = '17' }", false),
        ("compileTestKotlin { jvmTarget = '17' }", false),
    ] {
        let files = [job, no_job_in_java, ("wren/build.gradle", script)];
        assert_eq!(is_too_new_for_11(&files), is_too_new, "{script}");
    }
}

#[test]
fn only_a_setting_of_the_same_compiler_is_inherited() {
    let below = |parent| {
        is_too_new_for_11(&[
            ("build.gradle", parent),
            ("wren/build.gradle", "targetCompatibility = 17"),
        ])
    };

    assert!(!below("options.release = 11"));
    assert!(below("// options.release = 11"));
    assert!(below("jvmTarget = other"));
}

#[test]
fn a_job_can_run_on_another_java() {
    let pom = pom(FOR_17);
    assert!(is_too_new_for_11(&[("wren/pom.xml", &pom)]));
    for other in [
        ("wren/Dockerfile", "FROM flink:1.19-java17"),
        (
            "wren/Dockerfile",
            "FROM eclipse-temurin:17\nCMD java -jar wren.jar",
        ),
        (
            "compose.override.yaml",
            "services: {jobmanager: {image: own}}",
        ),
        ("build.sh", "mvn package -Dmaven.compiler.target=11"),
    ] {
        assert!(
            !is_too_new_for_11(&[("wren/pom.xml", &pom), other]),
            "{other:?}"
        );
    }
}

#[test]
fn the_only_cluster_can_be_beside_the_job() {
    let (compose, pom) = (cluster("1.20", "sleep 9"), pom(FOR_17));
    let files = [
        ("wren/pom.xml", &*pom),
        ("nest/compose.yaml", &compose),
        ("tern/compose.yaml", &compose),
    ];
    assert_ne!(findings(&files[..2]), "");
    assert_eq!(findings(&files), "");
}

#[test]
fn the_main_class_must_exist() {
    let pom = pom("<mainClass>org.myorg.quickstart.Job</mainClass>");
    let check = |command| {
        findings(&[
            ("compose.yaml", &cluster("1.20", command)),
            ("wren/pom.xml", &pom),
        ])
    };
    let wrong = [
        "flink run wren-1.0.jar",
        "flink run -c old.Wren /jobs/wren.jar",
        "standalone-job --job-classname shop.Wern",
    ];
    expect![[r#"
        wren/pom.xml names the main class org.myorg.quickstart.Job, but no source file declares it: the job never starts
        in wren/pom.xml, write shop.Wren
        compose.yaml names the main class old.Wren, but no source file declares it: the job never starts
        in compose.yaml, write shop.Wren
        compose.yaml names the main class shop.Wern, but no source file declares it: the job never starts
        in compose.yaml, write shop.Wren
    "#]].assert_eq(&wrong.map(check).concat());

    for command in [
        "flink run -c shop.Wren wren.jar",
        "flink run --class=shop.Wren wren.jar",
        "flink run -c shop.__JOB__ wren.jar",
        "flink run $FLAGS wren.jar",
        "flink run -c library.Launcher wren.jar",
        "flink run -c shop.Tern wren-tools.jar",
    ] {
        assert_eq!(check(command), "", "{command}");
    }
}

#[test]
fn a_class_can_be_in_a_file_with_another_name() {
    let (compose, pom) = (cluster("1.20", "flink run -c shop.Tern wren.jar"), pom(""));
    let check = |text| {
        findings(&[
            ("compose.yaml", &compose),
            ("wren/pom.xml", &pom),
            ("wren/src/jobs.kt", text),
        ])
    };
    assert_ne!(check("package shop\nobject Gull"), "");
    assert_eq!(check("\u{feff}package\t`shop`\nobject Tern"), "");
}

#[test]
fn a_deployment_starts_the_jar_of_its_dockerfile() {
    let check = |class: &str, tag: &str| {
        let manifest = format!(
            "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {{name: wren}}\nspec:\n  \
             image: wren\n  flinkVersion: v1_20\n  job: {{jarURI: 'local:///jobs/job.jar', entryClass: {class}}}\n"
        );
        let dockerfile = format!("FROM flink:{tag}\nCOPY wren/target/wren-*.jar /jobs/job.jar\n");
        findings(&[
            ("wren.yaml", &manifest),
            ("Dockerfile", &dockerfile),
            ("wren/pom.xml", &pom(FOR_17)),
        ])
    };

    expect![[r#"
        entryClass names the main class shop.Wern, but no source file declares it: the job never starts
        in entryClass, write shop.Wren
        wren/pom.xml compiles for Java 17, and `flink:1.20` has Java 11: this cluster cannot run the job
        replace `flink:1.20` by `flink:1.20-java17` in each `image` and `FROM`, or compile the job for Java 11
    "#]]
    .assert_eq(&(check("shop.Wern", "1.20") + &check("shop.Wren", "1.20")));
    assert_eq!(check("shop.Wren", "1.20-java17"), "");
}

#[test]
fn a_script_above_can_repeat_the_java_version() {
    let check = |above| {
        is_too_new_for_11(&[
            ("build.gradle", above),
            ("wren/build.gradle", "targetCompatibility = 17"),
        ])
    };

    assert!(check("subprojects { targetCompatibility = 17 }"));
    assert!(!check("subprojects { options.release = 11 }"));
}

#[test]
fn an_unknown_parent_cannot_change_the_release_of_the_plugin() {
    for (setting, is_known) in [("release", true), ("target", false)] {
        let content = format!(
            "<parent><artifactId>elsewhere</artifactId></parent><build><plugins><plugin>\
             <artifactId>maven-compiler-plugin</artifactId>\
             <configuration><{setting}>17</{setting}></configuration></plugin></plugins></build>"
        );
        assert_eq!(
            is_too_new_for_11(&[("wren/pom.xml", &pom(&content))]),
            is_known,
            "{setting}"
        );
    }
}

#[test]
fn something_must_put_the_jar_on_an_empty_volume() {
    use crate::idle_options::{assert_reported, assert_silent, deployment};

    let rest = "job: {jarURI: 'local:///jars/wren.jar'}\n  podTemplate: {spec: {\
        containers: [{name: flink-main-container, volumeMounts: [{name: a, mountPath: /jars}]}], \
        volumes: [{name: a, emptyDir: {}}]}}";
    let text = deployment("a.b: c", rest);
    assert_reported("flink.yaml", &text, "on an `emptyDir` that nothing fills");

    for (wrong, right) in [
        (
            "volumes:",
            "initContainers: [{name: b, image: b}], volumes:",
        ),
        ("containers: [", "containers: [{name: b, image: b}, "),
        ("emptyDir: {}", "hostPath: {path: /jars}"),
        ("flink:1.20.1", "shop/wren:1"),
        ("a.b: c", "kubernetes.secrets: 'wren:/jars'"),
        (
            "job: {",
            "jobManager: {podTemplate: {spec: {volumes: [{name: a, nfs: {}}]}}}\n  job: {",
        ),
    ] {
        assert_silent("flink.yaml", &text.replace(wrong, right), "MA026");
    }
}

#[test]
fn a_build_needs_a_connector_that_exists() {
    let compose = cluster("1.18.1", "sleep 9");
    let check = |artifact: &str, version: &str, script: &str| {
        let text = pom(&format!(
            "<properties><flink.version>{version}</flink.version></properties><dependencies>\
             <dependency><groupId>org.apache.flink</groupId><artifactId>{artifact}</artifactId>\
             <version>${{flink.version}}</version></dependency></dependencies>"
        ));
        findings(&[
            ("compose.yaml", &compose),
            ("wren/pom.xml", &text),
            ("build.sh", script),
        ])
    };

    let wrong = [
        check("flink-connector-kafka", "1.18.0", ""),
        check("flink-connector-kafka", "3.1.0-1.20", ""),
        check("flink-connector-kafka_2.12", "1.16.3", ""),
        check("flink-connector-kafka_2.12", "1.18.0", ""),
        check("flink-sql-connector-jdbc", "3.1.2-1.18", ""),
        check("flink-connector-rabbitmq", "1.18.0", ""),
    ];
    expect![[r#"
        wren/pom.xml depends on flink-connector-kafka-1.18.0.jar, which Maven Central does not have: the job cannot be built
        write the version 3.1.0-1.18 in this dependency
        wren/pom.xml depends on flink-connector-kafka-3.1.0-1.20.jar, which Maven Central does not have: the job cannot be built
        write the version 3.4.0-1.20 in this dependency
        wren/pom.xml depends on flink-connector-kafka_2.12-1.16.3.jar, which Maven Central does not have: the job cannot be built
        write the artifact flink-connector-kafka in this dependency
        wren/pom.xml depends on flink-connector-kafka_2.12-1.18.0.jar, which Maven Central does not have: the job cannot be built
        write the artifact flink-connector-kafka and the version 3.1.0-1.18 in this dependency
        wren/pom.xml depends on flink-sql-connector-jdbc-3.1.2-1.18.jar, which Maven Central does not have: the job cannot be built
        write the artifact flink-connector-jdbc and the version 3.1.2-1.18 in this dependency
        wren/pom.xml depends on flink-connector-rabbitmq-1.18.0.jar, which Maven Central does not have: the job cannot be built
        this connector has versions of its own: look up its name and version on Flink's page of downloads
    "#]].assert_eq(&wrong.concat());

    for (artifact, version, script) in [
        ("flink-connector-kafka", "1.17.2", ""),
        ("flink-connector-kafka", "3.2.0-1.18", ""),
        ("flink-connector-kafka", "1.18.0-csa1.12", ""),
        ("flink-connector-kafka", "1.18.0.vvr", ""),
        (
            "flink-connector-kafka",
            "1.18.0",
            "mvn install:install-file",
        ),
        ("flink-connector-kafka", "1.18.0", "mvn -Dkafka.version=1"),
        ("flink-connector-files", "1.18.0", ""),
        (
            "flink-connector-kafka",
            "1.18.0",
            "mvn -Dflink.version=1.17.2",
        ),
    ] {
        assert_eq!(check(artifact, version, script), "", "{artifact} {version}");
    }
}

#[test]
fn a_missing_connector_is_a_finding_of_its_own() {
    let dependencies = "<dependencies><dependency><groupId>org.apache.flink</groupId>\
        <artifactId>flink-connector-kafka</artifactId><version>1.18.0</version></dependency></dependencies>";
    let check = |more: &str| {
        let text = pom(&format!("{dependencies}{more}"));
        findings(&[
            ("compose.yaml", &cluster("1.18.1", "sleep 9")),
            ("wren/pom.xml", &text),
        ])
    };

    let both = check(FOR_17);
    assert!(
        both.contains("Java 17") && both.contains("Maven Central"),
        "{both}"
    );
    assert_eq!(
        check(&format!(
            "<profiles><profile>{dependencies}</profile></profiles>"
        )),
        ""
    );
}

#[test]
fn an_image_that_does_not_exist_has_no_java() {
    const POM: &str = "<project><artifactId>orders</artifactId><properties>\
        <maven.compiler.target>11</maven.compiler.target></properties><dependencies><dependency>\
        <groupId>org.apache.flink</groupId></dependency></dependencies></project>";
    const JOB: &str = "import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;\n\
        class Orders { public static void main(String[] a) { StreamExecutionEnvironment.getExecutionEnvironment(); } }";

    for (release, expected) in [("1.20.1", "has Java 8"), ("2.2.1", "")] {
        let text = crate::setup_faults::cluster("").replace("1.20.1", &format!("{release}-java8"));
        let files = [
            ("compose.yaml", text.as_str()),
            ("pom.xml", POM),
            ("src/main/java/Orders.java", JOB),
        ];
        assert_finding("MA026", &files, expected);
    }
}
