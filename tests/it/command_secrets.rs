//! A report hides the arguments of commands that can be passwords.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::support::fctl;
use expect_test::expect;
use fctl::config::secrets::{Masked, command_secrets};

#[test]
fn neither_a_finding_nor_a_diff_shows_a_password() {
    let text = "services:\n  job:\n    image: flink:1.20.1\n    environment:\n      FLINK_PROPERTIES: |\n        paralelism.default: 2\n    command: standalone-job --job-classname a.B -p h7Kq2\n";
    let directory = repository(&[("compose.yaml", text)]);
    for flags in [&["-v"][..], &["--diff", "--unsafe-fixes"]] {
        let output = fctl(["validate", "compose.yaml"].iter().chain(flags))
            .dir(directory.path())
            .run()
            .stdout;
        assert!(
            output.contains("a.B -p ******") && !output.contains("h7Kq2"),
            "{output}"
        );
    }
}

#[test]
fn a_message_does_not_quote_an_argument_that_can_be_a_password() {
    const EXPORT: &str = "export SAVEPOINT='--fromSavepoint /a'";

    for first in ["h7Kq2", "-ph7Kq2", "-h7Kq2", "--h7Kq2", "bob:h7Kq2@db"] {
        for lost in [
            "--fromSavepoint /a",
            "$SAVEPOINT",
            "-Dparallelism.default:h7Kq2",
        ] {
            let text = format!(
                "services:\n  job:\n    image: flink:1.20.1\n    command: standalone-job -j a.B {first} {lost}\n"
            );
            let found = findings(&[("compose.yaml", &text), ("up.sh", EXPORT)]);
            assert!(
                found.contains("MA013") && !found.contains("h7Kq2"),
                "{found}"
            );
        }
    }
}

#[test]
fn only_values_that_can_be_passwords_are_hidden() {
    let text = r#"command: flink run -d -m jobmanager:8081 -p 4 -Da.b=c /jobs/a.jar bob h7Kq2 && sleep infinity
args: ["standalone-job","-k","h7Kq2 h7Kq2",-k,h7Kq2, --login=bob:h7,Kq2, -k, 471147]
image: flink:1.20
# entrypoint: mysql -ph7Kq2 --login='h7Kq2 h7Kq2' -k ${KEY} -k ${KEY:-h7Kq2}
test: curl -u bob:h7Kq2 http://jobmanager:8081
containers:
- args:
  - -k # the key
{{- if .Values.key }}
  - h7Kq2 h7Kq2
  name: job -k visible
  env:
  - JOB_ARGS=-k h7Kq2
  - name: JOB_ARGS
    value: "--login h7Kq2"
  cmd: flink run -s s3://a/b $JAR flink h7Kq2 && flink run a.jar -c h7Kq2 && mc alias set m bob h7Kq2
  args: [
  "-ubob:h7Kq2"]
test:
  command: standalone-job --job-classname a.B
  ports: [visible]
# command: flink run a.jar
# This is visible.
job:
  command: >
    mkdir -p /data; flink run -py a.py -k \
      h7Kq2"#;
    let shown = Masked::line_by_line(text, &command_secrets(text)).text;
    assert!(!shown.contains("Kq2"), "{shown}");
    expect![[r#"
        command: flink run -d -m jobmanager:8081 -p 4 -Da.b=c /jobs/a.jar ****** ****** && sleep infinity
        args: ["standalone-job","-k","******",-k,******, --login=******, -k, ******]
        image: flink:1.20
        # entrypoint: mysql -p****** --login=******' -k ${KEY} -k ******}
        test: curl -u ****** http://jobmanager:8081
        containers:
        - args:
          - -k #******
        {{- if .Values.key }}
          - ******
          name: job -k visible
          env:
          - JOB_ARGS=-k ******
          - name: JOB_ARGS
            value: "--login ******"
          cmd: flink run -s s3://a/b $JAR ****** ****** && flink run a.jar -c ****** && mc ****** ****** ****** ****** ******
          args: [
          "-u******"]
        test:
          command: standalone-job --job-classname a.B
          ports: [visible]
        # command: flink run a.jar
        # This is visible.
        job:
          command: >
            mkdir -p /data; flink run -py a.py -k \
              ******"#]].assert_eq(&shown);
}

#[test]
fn a_password_needs_no_flag_and_can_look_like_one() {
    let commands = [
        "standalone-job bob h7Kq2",
        "bin/standalone-job.sh start-foreground -c h7Kq2 bob",
        "standalone-job -j a.B -s h7Kq2 -j h7Kq2",
        "standalone-job -k -h7K -k --h7Kq2 -k -Xh7K -k -Dh7K",
        "standalone-job -k -Dh7.Kq -k -DhK7=q -k --abc1",
        "standalone-job -kabc -Da.b=c --s3.bucket /a",
        "mysql -pabc && curl -fsSL /a && login -kh7",
    ];
    let lines = commands.map(|command| {
        let text = format!("services:\n  job:\n    image: flink:1.20.1\n    environment:\n      FLINK_PROPERTIES: |\n        paralelism.default: 2\n    command: {command}\n");
        let directory = repository(&[("compose.yaml", &text)]);
        let output = fctl(["validate", "compose.yaml", "-v"]).dir(directory.path()).run().stdout;
        let line = output.lines().find_map(|line| line.split_once("command: "));
        line.expect("an excerpt").1.to_owned()
    });
    expect![[r#"
        standalone-job ****** ******
        bin/standalone-job.sh start-foreground -c ****** ******
        standalone-job -j a.B -s ****** -j ******
        standalone-job -k ****** -k ****** -k ****** -k ******
        standalone-job -k ****** -k ****** -k ******
        standalone-job -k****** -Da.b=c --s3.bucket /a
        mysql -p****** && curl -fsSL /a && login -k******"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn an_argument_for_the_operator_can_look_like_a_flag() {
    let text = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nspec: {job: {args: [--key1, --abc1, --s3.path]}}";
    let places = fctl::config::manifest::argument_secrets(text);
    let hidden: Vec<&str> = places
        .iter()
        .map(|place| &text[place.start..place.end])
        .collect();
    assert_eq!(hidden, ["--abc1"]);
}

#[test]
fn no_command_shows_a_login_without_a_name() {
    let replicas = "replica.example.net:5432,".repeat(6);
    for line in [
        "wren.init: mysql -uroot -p\"a h7Kq2\" shop",
        "wren.init: /usr/bin/mysqldump -ph7Kq2 shop",
        "wren.init: curl -s --user=bob:h7Kq2 shop && redis-cli -h db -a h7Kq2",
        "wren.init: curl -fsSLu bob:h7Kq2 shop; curl -kubob:h7Kq2 shop; mysqldump -Qlph7Kq2",
        "wren.init: mongo -password h7Kq2; curl -user bob:h7Kq2 shop; cqlsh -u bob -p h7Kq2",
        "wren.init: curl https://shop/login -no-auth -u bob:h7Kq2; redis-cli -h login -a h7Kq2",
        r#"wren.init: keytool -storepass h7Kq2 -keypass "a h7Kq2"; sqlcmd -S db -P h7Kq2"#,
        r#"wren.init: ["java", "-jar", "shop.jar", "-db.password", "h7Kq2"]"#,
        "wren.init: ldapsearch -xw h7Kq2 shop",
        "wren.init: docker login -u bob -p h7Kq2 shop",
        "wren.init: mc alias set lake http://minio:9000 bob h7Kq2",
        r#"wren.init: ["mc","alias","set","lake","http://minio:9000","bob","h7Kq2"]"#,
        "wren.init: [docker, login, -u, bob, -p, h7Kq2]",
        "wren.init: docker;login;-u;bob;-p;h7Kq2",
        "wren.init: docker  login -u bob -p h7Kq2",
        "wren.url: jdbc:sqlserver://db;user=bob;password=a h7Kq2",
        r#"wren.url: "Server=db;Password=a h7Kq2""#,
        "wren.url: Server=db; Pwd=a h7Kq2;",
        "wren.url: Server=db;Token=a h7Kq2",
        "wren.url: Server=db;Password=a h7Kq2==",
        "wren.url: Server=db;Password=a h7Kq2== # production",
        "wren.url: Server=db;Password=a h7Kq2= ",
        "wren.url: Server=db;Password=#a h7Kq2",
        "wren.url: Server=db;Password=a h7Kq2==;User=bob",
        r#"wren.url: "Server=db;Password=a h7Kq2=""#,
        "wren.url: jdbc:sqlserver://db;user=bob;trustStorePassword=a h7Kq2",
        "wren.url: jdbc:mysql://db/shop?user=bob&password=a h7Kq2",
        r#"wren.init: "[\"docker\",\"login\",\"-p\",\"h7Kq2\"]""#,
        "wren.init: sqlplus -S bob/h7Kq2@db",
        "blob.server.port: sqlplus bob/h7Kq2@db",
        "wren.url: jdbc:sqlserver://db;password={a h7Kq2};encrypt=true",
        "wren.url: host=db;password=a h7Kq2;user=bob",
        "wren.url: password=a Cookie:b;c=d h7Kq2",
        "wren.init: curl -password h7Kq2 shop; sshpass -f file keytool -storepass h7Kq2",
        "wren.init: curl -token -u bob:h7Kq2 shop; job -token -password h7Kq2",
        &format!("wren.hosts: {replicas}bob:h7Kq2@db:5432"),
        "wren.hosts2: a:1, bob:h7Kq2@db:5432",
        r#"wren.init: ["mysql", "-ph7Kq2 h7Kq2"] ["redis-cli", "-a", "h7Kq2"]"#,
        r#"wren.init: true;mysql -e "select 1 ; select 2" -ph7Kq2&&`curl -su bob:h7Kq2`"#,
        "high-availability.zookeeper.quorum: bob:h7Kq2#x@zk:2181",
    ] {
        let text = format!("high-availability: zookeeper\nrest.port: x\n{line}\n");
        let directory = repository(&[("flink-conf.yaml", &text)]);

        for command in [
            "validate -v flink-conf.yaml",
            "validate --format json flink-conf.yaml",
            "config show flink-conf.yaml",
            "config show --format json flink-conf.yaml",
            "leader status --conf flink-conf.yaml",
        ] {
            let run = fctl(command.split(' ')).dir(directory.path()).run();
            let output = run.stdout + &run.stderr;
            assert!(output.contains("quorum"), "{command}: {output}");
            assert!(!output.contains("h7Kq2"), "{command}: {output}");
        }
    }
}

#[test]
fn a_word_behind_a_semicolon_is_no_password() {
    for line in [
        "yarn.ship-files: /opt/oracle/sqlplus;/opt/visible",
        "wren.init: docker login; visible",
        "wren.init: cd /opt;PASSWORD=a ./visible",
    ] {
        let directory = repository(&[("flink-conf.yaml", line)]);
        let show = fctl(["config", "show", "flink-conf.yaml"]);
        let run = show.dir(directory.path()).run();
        assert!(run.stdout.contains("visible"), "{run:#?}");
    }
}

#[test]
fn a_dockerfile_shows_its_package_for_java() {
    let text = "FROM python:3.7-slim-buster\nRUN apt-get update && apt-get install -y openjdk-11-jre-headless h7Kq2\n\
                RUN pip install apache-flink==1.16.3\n";
    let directory = repository(&[("Dockerfile", text)]);
    let run = fctl(["validate", "Dockerfile"]).dir(directory.path()).run();
    assert!(
        run.stdout.contains("-y openjdk-11-jre-headless ******"),
        "{run:#?}"
    );
}

#[test]
fn a_cut_login_that_looks_like_a_server_is_hidden() {
    let text =
        "high-availability: zookeeper\nhigh-availability.zookeeper.quorum: bob:4711#x@zk:2181\n";
    let directory = repository(&[("flink-conf.yaml", text)]);
    let run = fctl(["config", "show", "flink-conf.yaml"])
        .dir(directory.path())
        .run();
    assert!(
        run.stdout.contains("quorum") && !run.stdout.contains("4711"),
        "{run:#?}"
    );
}

#[test]
fn the_flags_of_other_programs_stay_visible() {
    for line in [
        "mysql shop < a.sql; mkdir -p data",
        "apt-get install curl -y&&useradd -u 9999 flink",
        "docker run --name mysql -p 3306:3306 mysql:8",
        "count the adhoc login events",
        "-Ddb.type=mysql -parallelism 4",
        "curl -fsSLoutput.jar shop && mysql -Nuroot -hprod",
    ] {
        assert_eq!(fctl::config::secrets::likely_secrets(line), [], "{line}");
    }
}
