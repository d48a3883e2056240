//! KY006 for the options of tables in SQL.

use crate::given_files::repository;
use crate::plain_pods::findings;
use crate::support::fctl;

const PASSWORD: &str = "Kestrel2027x";

fn jdbc_table(host: &str, password: &str) -> String {
    format!(
        "CREATE TABLE birds (id INT) WITH (\n  'connector' = 'jdbc',\n  'url' = 'jdbc:mysql://{host}:3306/birds',\n  'password' = '{password}'\n);\n"
    )
}

fn kafka_table(password: &str) -> String {
    format!(
        "CREATE TABLE birds (id INT) WITH ('connector' = 'kafka', 'properties.bootstrap.servers' = 'a.wren.cloud:9092', \
         'properties.sasl.jaas.config' = 'PlainLoginModule required username=\"wren\" password=\"{password}\";');\n"
    )
}

fn python_job(sql: &str) -> String {
    format!("from pyflink.table import TableEnvironment\ntables.execute_sql(f\"\"\"{sql}\"\"\")\n")
}

fn is_reported(name: &str, text: &str) -> bool {
    findings(&[(name, text)]).contains("warning KY006")
}

#[test]
fn only_the_password_of_a_public_server_is_reported() {
    for (host, expected) in [
        ("db.wren.net", true),
        ("11.22.33.44", true),
        ("mysql", false),
        ("127.0.0.1", false),
        ("192.168.1.20", false),
        ("100.100.1.1", false),
        ("mysql.birds.svc.cluster.local", false),
        ("db.example.com", false),
        ("1.2.3.4", false),
        ("your-host.wren.net", false),
    ] {
        assert_eq!(
            is_reported("birds.sql", &jdbc_table(host, PASSWORD)),
            expected,
            "{host}"
        );
    }
}

#[test]
fn a_placeholder_is_no_password() {
    for password in [
        "${PASSWORD_1}",
        "{password_1}",
        "$PASSWORD_1",
        "<password 1>",
        "__PASSWORD_1__",
        "password123",
        "changeme123",
        "ENC(abc123def)",
        "#DB_PASS_1#",
        "请填写你的密码1",
        "your-password-1",
        "12345678",
        "",
    ] {
        for sql in [jdbc_table("db.wren.net", password), kafka_table(password)] {
            assert!(!is_reported("birds.sql", &sql), "{sql}");
            assert!(!is_reported("birds.py", &python_job(&sql)), "{sql}");
        }
    }
}

#[test]
fn no_format_shows_the_password() {
    let jdbc = jdbc_table("db.wren.net", PASSWORD);
    for (name, text) in [
        ("birds.py", python_job(&jdbc)),
        ("birds.sql", jdbc),
        ("birds.sql", kafka_table(PASSWORD)),
    ] {
        let directory = repository(&[(name, &text)]);
        for format in [
            "text", "concise", "json", "sarif", "junit", "github", "gitlab",
        ] {
            let run = fctl(["validate", "-v", "--format", format, name])
                .dir(directory.path())
                .run();
            let output = format!("{}{}", run.stdout, run.stderr);
            assert!(
                output.contains("KY006") && !output.contains("estrel"),
                "{output}"
            );
        }
    }
}
