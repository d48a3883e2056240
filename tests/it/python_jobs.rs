//! Jobs that PyFlink rejects (MA032).

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::python_mistakes::{MISTAKES, Mistake, START};
use crate::support::fctl;
use expect_test::expect;
use fctl::flink::job_source::added_jars;
use std::process::Command;

/// The findings in a repository with the job. A search needs a configuration, too.
fn check_with(job: &str, others: &[(&str, &str)]) -> String {
    findings(
        &[
            &[
                ("orders.py", job),
                ("conf/flink-conf.yaml", "rest.port: 8081\n"),
            ],
            others,
        ]
        .concat(),
    )
}

fn check(code: &str) -> String {
    check_with(&format!("{START}{code}"), &[])
}

#[test]
fn each_mistake_has_one_finding_that_its_help_removes() {
    let mut all = Vec::new();
    for [wrong, right] in MISTAKES.iter().map(Mistake::jobs) {
        let found = check_with(&wrong, &[]);
        assert_eq!(found.matches("MA032").count(), 1, "{wrong}");
        assert_eq!(check_with(&wrong.replace('\n', "\r\n"), &[]), found);
        assert_eq!(check_with(&right, &[]), "");
        all.push(found);
    }
    all.dedup();
    expect![[r#"
        warning MA032: since PyFlink 1.14, `on_timer` must not return `None`: the job fails when a timer fires
          end the method with `yield from ()`
        warning MA032: a function cannot be a timestamp assigner: the job fails at its first record
          pass an object of a class with the method `extract_timestamp(self, value, record_timestamp)`, which returns milliseconds
        warning MA032: since PyFlink 1.16, this method drops the assigner: the records do not get its timestamps
          call `with_timestamp_assigner` last; it needs an object with `extract_timestamp(self, value, record_timestamp)`
        warning MA032: `from_source` ignores an assigner in Python: windows and timers get only the source's own timestamps
          also give this strategy to `assign_timestamps_and_watermarks` of a stream whose records the assigner can read; the assigner must be set last, and be an object with `extract_timestamp`
        warning MA032: PyFlink's `DataStream` has no method `keyBy`: this call fails
          did you mean `key_by`?
        warning MA032: PyFlink's `Types` has no method `DICT`: this call fails
          choose another method or class; `help(Types)` in Python lists the methods
        warning MA032: the arguments do not fit `DataStream.map`: this call fails
          call it as `map(func, [output_type])`
        warning MA032: the arguments do not fit `ExecutionConfig.set_parallelism`: this call fails
          call it as `set_parallelism(parallelism)`
        warning MA032: a watermark strategy takes a `Duration`: with a `Time`, the job does not start
          write `Duration.of_seconds(n)`, `Duration.of_millis(n)` or the like, and import `Duration` from `pyflink.common`
        warning MA032: a window of PyFlink takes a `Time`: with a `Duration`, the job does not start
          write `Time.seconds(n)`, `Time.minutes(n)` or the like for each argument, and import `Time` from `pyflink.common`
        warning MA032: the context of PyFlink has no `collect`: this call fails
          emit each result of this method with `yield value`, and end the method with a bare `return` where it returned one
        warning MA032: PyFlink takes this string for a sequence of results: each character becomes a record
          emit each result of this method with `yield value`, and end the method with a bare `return` where it returned one
        warning MA032: PyFlink 1.12 to 2.3 have no `CheckpointingMode` in `pyflink.common`: the import fails
          write `from pyflink.datastream import CheckpointingMode`
        warning MA032: without `output_type`, this operator sends bytes to a sink for strings: the job fails at its first result
          add `output_type=Types.STRING()`, and import `Types` from `pyflink.common`; a function for `map` must return a string, and one for `flat_map` or `process` must `yield` strings
        warning MA032: PyFlink cannot run a sink that is written in Python: the job does not start
          use a connector, or write each record in the `map` method of a `MapFunction` and pass that to `.map`; a restart can then write records twice
        warning MA032: PyFlink cannot run a source that is written in Python: the job does not start
          use a connector, and let a separate program write to it; a few records can also come from a `flat_map` behind `env.from_collection([0])`
        warning MA032: `from_source` needs a watermark strategy: with `None`, the job does not start
          write `WatermarkStrategy.no_watermarks()` (before 1.16, `for_monotonous_timestamps()`), and import that class from `pyflink.common`; add a `source_name` if the call has none
        warning MA032: PyFlink gives this method no collector: the job fails when it calls the method
          delete this parameter, and emit each result with `yield value`; a function that got the collector must yield, too, and be called with `yield from`
        warning MA032: the context of PyFlink has no `output`: this call fails, and the side output gets nothing
          write `yield tag, value`, `yield` the other results too, and read the tag with `get_side_output`; that needs PyFlink 1.16 or later; without a tag, write `yield value`
        warning MA032: PyFlink's `ExecutionConfig` has no method `set_python_executable`: this call fails
          call it on the `StreamExecutionEnvironment`, or on the `TableConfig` of a table environment"#]].assert_eq(&all.join("\n"));
}

#[test]
#[ignore = "needs PyFlink: tests/run pyflink"]
fn pyflink_rejects_each_mistake_and_runs_its_correction() {
    let environment =
        std::env::var("FCTL_TEST_PYFLINK").expect("a virtual environment with PyFlink");
    let path = format!("{environment}/bin:{}", std::env::var("PATH").expect("PATH"));
    let run = |job: &str| {
        let options = [
            "jobmanager.bind-host",
            "taskmanager.bind-host",
            "rest.bind-address",
        ]
        .map(|key| format!("{key}: 127.0.0.1\n"))
        .concat();
        let directory = repository(&[
            ("job.py", job),
            ("flink-conf.yaml", &options),
            ("config.yaml", &options),
        ]);
        let output = Command::new("timeout")
            .args(["180", "python", "job.py"])
            .env("PATH", &path)
            // Otherwise, gRPC sometimes crashes when PyFlink 1.12 starts its worker.
            .env("GRPC_ENABLE_FORK_SUPPORT", "0")
            // The test replaces the configuration with which PyFlink opens these packages.
            .env("JDK_JAVA_OPTIONS", "--add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED")
            .env("FLINK_CONF_DIR", directory.path())
            .current_dir(&directory)
            .output()
            .expect("Python");
        (
            output.status.success(),
            String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned(),
        )
    };

    let (has_pyflink, version) = run("from pyflink.version import __version__\nprint(__version__)");
    assert!(has_pyflink, "{version}");
    for mistake in MISTAKES
        .iter()
        .filter(|mistake| mistake.since <= version.as_str())
    {
        let [wrong, right] = mistake.jobs();
        let (has_finished, output) = run(&wrong);
        assert!(
            !has_finished && output.contains(mistake.error),
            "{}\n{output}",
            mistake.code
        );
        let (has_finished, output) = run(&right);
        assert!(has_finished, "{}\n{output}", mistake.code);
    }
}

#[test]
fn the_handler_of_another_class_does_not_hide_a_call() {
    let handler = "  def f(self):\n    try:\n      g()\n    except AttributeError:\n      pass\n";
    assert!(check(&format!("class A:\n{handler}env.heron()")).contains("MA032"));
    assert_eq!(check(&format!("if a:\n{handler}env.heron()")), "");
    assert_eq!(
        check(&format!("class A:\n{handler}def g():\n  env.heron()")),
        ""
    );
}

#[test]
fn code_that_can_work_has_no_finding() {
    for code in [
        "try:\n  from pyflink.common import Wren\nexcept ImportError:\n  pass",
        "if TYPE_CHECKING:\n  from pyflink.common import Wren",
        "'''\nfrom pyflink.common import Wren\n'''",
        "from pyflink.ml.linalg import Vectors",
        "from pyflink.table import (\n  expressions as wren,  # Wren\n  udf,\n)",
        "from pyflink.datastream.connectors import \\\n  FlinkKafkaConsumer",
        "words.map(str, Types.STRING()).add_sink(string_sink())",
        "words.map(**settings).add_sink(string_sink())",
        "words.map(str).add_sink(other_file.sink())",
        "words.map(str).add_sink(Producer(SimpleStringSchema(), ByteArraySchema()))",
        "a = words.map(str)\nif b:\n  a = a.map(str, Types.STRING())\na.add_sink(string_sink())",
        "a = words.map(str)\na, b = split(a)\na.add_sink(string_sink())",
        "a = words.map(str)\ndef store(a):\n  a.add_sink(string_sink())",
        "a = words.map(str)\nself.a.add_sink(string_sink())",
        "Enricher(words.key_by(f)).process(c).add_sink(string_sink())",
        "metrics.add_sink(lambda a: a)\nConfig.from_source('a', None)",
        "def load():\n  from pyflink.common import Wren\ntry:\n  load()\nexcept ImportError:\n  pass",
        "class A(ProcessFunction):\n  def process_element(self, value, ctx, out): pass\nclass B(A): pass",
        "class A(ProcessFunction):\n  def process_element(self, a, ctx):\n    try:\n      ctx.output(t, a)\n    except AttributeError:\n      yield t, a",
        "class A(FlatMapFunction):\n  def flat_map(self, a):\n    def text():\n      return json.dumps(a)\n    return json.dumps(a).split()",
        "words.key_by(str).reduce(lambda a, b: a).filter(a == b)",
        "env.add_python_file(a for a, b in c)",
        "run(lambda env: env.heron())\n[a for env in b if f(env.heron())]",
        "def run(env):\n  env.heron()",
        "(other if a else env).heron()\nself.env.heron()\nwrap(env).heron()",
        "try:\n  env.heron()\nexcept Exception:\n  env.robin()",
        "if hasattr(env, 'heron'):\n  env.heron()",
        "StreamExecutionEnvironment.heron = own\nenv.heron()",
        "from own import Types\nTypes.heron()",
        "def make():\n  if a:\n    return other\n  return env\nmake().heron()",
        "unused = WatermarkStrategy.no_watermarks().with_timestamp_assigner(lambda a, b: 7)",
        "def run():\n  if (env := get()):\n    env.lower()",
        "def run():\n  from os import environ as env\n  env.get(a)",
        "def run():\n  words.window(a)\nwords = words.key_by(b)",
        "env.execute(f'job {', '.join(a)}')",
        "StreamExecutionEnvironment.set_parallelism(env, 1)",
        "set(MODE, 'thread')\nclass A(KeyedProcessFunction):\n  def on_timer(self, a, b):\n    c.register_event_time_timer(1)",
        "pipeline.process(words).add_sink(string_sink())",
        "class A(SinkFunction):\n  def __init__(self):\n    super().__init__('a.B')\n  def invoke(self): pass\nwords.add_sink(A())",
        "class A(OwnSink):\n  def invoke(self): pass\nwords.add_sink(A())",
        "class A(ProcessFunction):\n  def process_element(self, value, ctx, out=None): pass",
        "class A(ProcessFunction):\n  @collect\n  def process_element(self, value, ctx, out): pass",
        "class A:\n  def process_element(self, value, ctx, out):\n    ctx.output(a, b)",
    ] {
        assert_eq!(check(code), "", "{code}");
    }
}

#[test]
fn an_import_must_fail_in_all_versions_of_the_project() {
    const JOB: &str = "from pyflink.datastream import TimeCharacteristic\n";
    const PINNED: (&str, &str) = ("requirements.txt", "apache-flink == 2.1.0\n");

    expect![[r#"
        warning MA032: PyFlink 2.1 has no `TimeCharacteristic` in `pyflink.datastream`: the import fails
          rewrite the job without it, or use a PyFlink that has it (1.12 to 1.20); if you already do, name that version with --flink-version"#]].assert_eq(&check_with(JOB, &[PINNED]));
    assert!(check_with(JOB, &[("fctl.toml", "flink-version = \"2.1\"\n")]).contains("MA032"));
    assert_eq!(check_with(JOB, &[]), "");
    assert_eq!(check_with(JOB, &[("README.md", "We want Flink 2.1.")]), "");
    assert_eq!(
        check_with(JOB, &[("a.sh", "docker build -t own-flink:2.1.0 .")]),
        ""
    );
    for other in [
        ("Dockerfile", "FROM flink:1.20.1"),
        ("README.md", "Runs on Flink 1.18."),
        ("a.sh", "pip install 'apache-flink>=1.17'"),
        ("Makefile", "FLINK_VERSION ?= 1.20.1"),
        ("main.tf", "runtime = \"FLINK-1_20\""),
        ("a.sh", "FLINK_VERSION=1.11.2"),
    ] {
        assert_eq!(check_with(JOB, &[PINNED, other]), "", "{other:?}");
    }
}

#[test]
fn the_help_knows_the_names_of_java() {
    expect![[r#"
        warning MA032: PyFlink 1.12 to 2.3 have no `RichMapFunction` in `pyflink.datastream`: the import fails
          use `MapFunction` from `pyflink.datastream.functions`, which has `open` and `close`, too
        warning MA032: PyFlink 1.12 to 2.3 have no `RichSinkFunction` in `pyflink.datastream`: the import fails
          use a connector, or write each record in the `map` method of a `MapFunction` and pass that to `.map`; a restart can then write records twice
        warning MA032: PyFlink 1.12 to 2.3 have no `ParallelSourceFunction` in `pyflink.datastream`: the import fails
          use a connector, and let a separate program write to it; a few records can also come from a `flat_map` behind `env.from_collection([0])`
        warning MA032: PyFlink 1.12 to 2.3 have no module `pyflink.table.wren`: the import fails
          delete the import if the job does not use it; otherwise, choose a class from the API reference of PyFlink, or remove that code: PyFlink lacks many classes of Java
        warning MA032: PyFlink 1.12 to 2.3 have no `Duration, WatermarkStrategy` in `pyflink.table`: the import fails
          write `from pyflink.common import Duration as Span, WatermarkStrategy`"#]].assert_eq(&check("from pyflink.datastream import RichMapFunction, RichSinkFunction, ParallelSourceFunction\nfrom pyflink.table.wren import *\nfrom pyflink.table import Duration as Span, WatermarkStrategy"));
}

#[test]
fn a_search_leaves_out_tests_and_foreign_code() {
    let job = "from pyflink.common import Wren\n";
    for name in [
        "tests/a.py",
        "test_a.py",
        "a_old.py",
        "a_bckp.py",
        "env/site-packages/a.py",
        "pyflink/java_gateway.py",
    ] {
        assert_eq!(check_with("", &[(name, job)]), "", "{name}");
    }
}

#[test]
fn a_report_hides_texts_and_obeys_ignore_comments() {
    let job = "pass\nlogin('bob', f\"{get(\"h7Kq2\")}\")\nfrom pyflink.common import Wren # h7Kq2\npin(471147, '''h7Kq2\n''')\n";
    let report = |text: &str| {
        let directory = repository(&[("orders.py", text)]);
        fctl(["validate", "orders.py"])
            .dir(directory.path())
            .run()
            .stdout
    };

    expect![[r#"
        orders.py (job)

          warning [MA032] PyFlink 1.12 to 2.3 have no `Wren` in `pyflink.common`: the import fails
           ╭─[orders.py:3:28]
         2 │ login(******, f******
         3 │ from pyflink.common import Wren ******
           ·                            ────
         4 │ pin(******, ******
           ╰────
          help: delete the import if the job does not use it; otherwise, choose a class from the API
                reference of PyFlink, or remove that code: PyFlink lacks many classes of Java

        1 warning in 1 file; fctl explain MA032 tells more
    "#]]
    .assert_eq(&report(job));
    expect![[r#"
        orders.py (job)

        no findings in 1 file
    "#]]
    .assert_eq(&report(
        &job.replace("\nfrom", "\n# fctl: ignore[MA032]\nfrom"),
    ));
}

#[test]
fn a_job_that_ends_anywhere_is_read() {
    for (index, mistake) in MISTAKES.iter().enumerate() {
        let [wrong, _] = mistake.jobs();
        let text = wrong.replace("words", "wörter");
        // All jobs have the same beginning, so one of them is enough to cut it.
        let skipped = if index == 0 { 0 } else { START.len() };
        let counts = text.char_indices().skip(skipped).map(|(end, _)| {
            fctl::flink::job_file::JobLanguage::Python
                .find_faults(&text[..end], &fctl::flink::version::ALL)
                .len()
        });
        assert!(counts.max() >= Some(1), "{}", mistake.code);
    }
}

#[test]
fn an_info_names_what_was_not_checked() {
    let report = |code: &str, arguments: &str| {
        let directory = repository(&[("a.py", &format!("{START}{code}"))]);
        fctl(arguments.split(' '))
            .dir(directory.path())
            .run()
            .stdout
    };

    let table = "run(\"CREATE TABLE t (a INT) WITH ('connector' = 'kafka')\")";
    expect![[r#"
        a.py (job)

          info [MA032] the imports and calls were not checked: the job may be for a Flink that fctl does not
               know (line 5)
               help: to check it for a version that fctl knows, name that with --flink-version
          info [MA033] the SQL was not checked: the job may be for a Flink that fctl does not know (line 43)
               help: to check it for a version that fctl knows, name that with --flink-version

        2 info in 1 file; fctl explain MA032 tells more; -v shows the info in full
    "#]].assert_eq(&report(table, "validate a.py --flink-version 2.4"));
    expect![[r#"
        a.py:5:1: note: the imports and calls were not checked: the job may be for a Flink that fctl does not know [MA032]
        a.py:43:6: note: the SQL was not checked: the job may be for a Flink that fctl does not know [MA033]
    "#]].assert_eq(&report(
        table,
        "validate -r . --flink-version 2.4 --format concise",
    ));
    for (code, count) in [
        ("pass\n", 5_001),
        ("1,", 501),
        ("from pyflink.common import Row, Types\n", 101),
        ("a.sink_to(b)\n", 51),
        ("def flat_map(): pass\n", 51),
    ] {
        assert!(report(code, "validate a.py").ends_with("no findings in 1 file\n"));
        assert!(
            report(&code.repeat(count), "validate a.py").contains("checked only in part"),
            "{code}"
        );
    }
}

#[test]
fn one_call_of_pip_refuses_packages_that_are_too_new() {
    let check = |commands: &str, requirements: &str| {
        let dockerfile = format!(
            "FROM flink:1.20.1\nRUN apt-get update && apt-get install -y python3-pip\nCOPY a.txt .\nRUN {commands}\n"
        );
        let compose = crate::exact_findings::cluster("flink:1.20.1", "")
            .replace("image: flink:1.20.1", "build: .");
        findings(&[
            ("compose.yaml", &compose),
            ("Dockerfile", &dockerfile),
            ("a.txt", requirements),
        ])
    };

    let conflict = "apache-flink==1.20.1\r\nNumPy == 1.26.4 # fast\r\npyarrow>=12,<13\r\n";
    expect![[r#"
        warning MA020: the Dockerfile asks pip for a package that is too new for its `apache-flink`: Docker Compose cannot build the image
          require `numpy<1.25`, `pyarrow<12` instead; a shell needs quotes around a `<`"#]].assert_eq(&check("pip install -r a.txt", conflict));
    assert!(check("pip install apache-flink==1.17.1 pandas==2.*", "").contains("`pandas<1.4`"));
    for commands in [
        "pip install --no-deps -r a.txt",
        "pip install -r a.txt || true",
        "pip install apache-flink==1.20.1 && pip install numpy==1.26.4",
        "pip install apache-flink==1.20.1 'numpy<1.25' pyarrow==11.0.0",
        "pip install apache-flink==1.17.2 pandas==2.0.3",
        "pip install apache-flink numpy==1.26.4",
    ] {
        assert_eq!(check(commands, conflict), "", "{commands}");
    }
}

#[test]
fn a_call_must_fail_in_all_versions_of_the_project() {
    let check = |code: &str, version: &str| {
        check_with(
            &format!("{START}{code}"),
            &[("requirements.txt", &format!("apache-flink{version}"))],
        )
    };

    expect![[r#"
        warning MA032: `StreamExecutionEnvironment` has no method `set_restart_strategy` in PyFlink 2.1: this call fails
          rewrite the job without it, or use a PyFlink that has it (1.12 to 1.20); if you already do, name that version with --flink-version"#]].assert_eq(&check("env.set_restart_strategy(a)", "==2.1.0"));
    assert_eq!(check("env.set_restart_strategy(a)", ""), "");
    assert_eq!(
        check("if is_old:\n  env.set_restart_strategy(a)", "==2.1.0"),
        ""
    );
}

#[test]
fn a_window_for_an_endless_stream_needs_watermarks() {
    let job = "source = KafkaSource.builder().build()\nclicks = env.from_source(source, WatermarkStrategy.no_watermarks(), 'a')\nclicks.key_by(str).window(TumblingEventTimeWindows.of(size))";
    expect![[r#"
        warning MA032: this window waits for watermarks, but its stream has none: it never gives a result
          call `assign_timestamps_and_watermarks` before `key_by` and the window, for example with `WatermarkStrategy.for_monotonous_timestamps()`; or use a window for processing time"#]].assert_eq(&check(job));
    assert_eq!(
        check("env.add_source(FlinkKafkaConsumer(a)).window_all(SlidingEventTimeWindows.of(b, c))"),
        check(job)
    );

    for (old, new) in [
        (".key_by", ".assign_timestamps_and_watermarks(a).key_by"),
        (".build()", ".set_bounded(a).build()"),
        ("Event", "Processing"),
        ("Kafka", "File"),
        ("clicks.", "prepare(clicks)."),
        ("no_watermarks", "for_monotonous_timestamps"),
    ] {
        assert_eq!(check(&job.replace(old, new)), "", "{new}");
    }
}

#[test]
fn the_path_of_a_jar_can_be_in_a_variable() {
    let code = "JAR = 'file:///opt/flink/lib/a.jar'\nconfig.set('pipeline.jars', JAR)\n";
    assert_eq!(added_jars(code), ["/opt/flink/lib/a.jar"]);
    assert!(added_jars(&format!("JAR = find()\n{code}")).is_empty());
    assert!(added_jars(&code.replace(".jar'", ".jar' if a else ''")).is_empty());
}

#[test]
fn old_versions_keep_an_assigner_and_need_no_result_of_a_timer() {
    for (word, version) in [("def strategy", "1.15.4"), ("yield from", "1.13.6")] {
        let mistake = MISTAKES.iter().find(|mistake| mistake.code.contains(word));
        let [job, _] = mistake.expect("a mistake").jobs();
        assert_eq!(
            check_with(
                &job,
                &[("requirements.txt", &format!("apache-flink=={version}"))]
            ),
            ""
        );
    }
}

#[test]
fn the_help_offers_no_getter_for_a_setter() {
    assert!(check("if env.set_checkpointing_mode(a): pass").contains("choose another method"));
}

#[test]
fn removing_the_package_does_not_leave_its_version_open() {
    let script = (
        "a.sh",
        "pip uninstall apache-flink\npip install apache-flink==1.16.3",
    );
    let found = check_with(
        "from pyflink.table.descriptors import Kafka, Jdbc",
        &[script],
    );
    assert!(
        found.contains("1.16 has no `Kafka`") && found.contains("CREATE TABLE"),
        "{found}"
    );
}

#[test]
fn an_image_in_a_comment_names_no_version() {
    let dockerfile = ("Dockerfile", "# FROM flink:1.20.1\nFROM flink:2.1.0\n");
    assert!(
        check_with(
            "from pyflink.datastream import TimeCharacteristic\n",
            &[dockerfile]
        )
        .contains("PyFlink 2.1")
    );
}

#[test]
fn an_ignored_assigner_can_keep_the_time_of_the_record() {
    let with_result = |result: &str| {
        check_with(
            &format!(
                "from pyflink.common import WatermarkStrategy\n\
             class Clock(TimestampAssigner):\n  def extract_timestamp(self, value, record_timestamp):\n    return {result}\n\
             s = WatermarkStrategy.for_monotonous_timestamps().with_timestamp_assigner(Clock())\n\
             env.from_source(source, s, 'a').window_all(TumblingEventTimeWindows.of(size))"
            ),
            &[],
        )
    };

    assert!(with_result("value[0]").contains("MA032"));
    assert_eq!(with_result("record_timestamp"), "");
}

#[test]
fn the_topic_of_a_sink_belongs_to_its_serializer() {
    let job = "from pyflink.datastream.connectors.kafka import KafkaSink\nKafkaSink.builder().set_topic('a')";
    assert!(
        check_with(job, &[("requirements.txt", "apache-flink==1.17.2")])
            .contains("write `set_record_serializer(")
    );
}

#[test]
fn one_missing_version_is_one_warning() {
    let job = "from pyflink.datastream.connectors.kafka import KafkaSource\nfrom pyflink.datastream.output_tag import OutputTag\n";
    let files = [
        ("job.py", job),
        ("requirements.txt", "apache-flink==1.14.6\n"),
    ];
    expect![[r#"
        warning MA032: PyFlink 1.14 has no `KafkaSource` in `pyflink.datastream.connectors.kafka`: the import fails
          rewrite the job without it, or use a PyFlink that has it (1.16 to 2.3); if you already do, name that version with --flink-version"#]].assert_eq(&crate::plain_pods::findings(&files));

    let ignored = job.replacen('\n', "  # fctl: ignore[MA032]\n", 1);
    assert!(crate::plain_pods::findings(&[("job.py", &ignored), files[1]]).contains("`OutputTag`"));
}
