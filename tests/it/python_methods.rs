//! Methods that the classes of PyFlink lack, and what to write instead (MA032).

use crate::plain_pods::findings;
use expect_test::expect;

#[test]
fn types_cannot_make_a_record() {
    let job = "from pyflink.common import Types\nrecord = Types.Row(1)\n";
    expect![[r#"
        warning MA032: PyFlink's `Types` has no method `Row`: this call fails
          write `Types.ROW([...])` for a type; for a record, write `Row(...)` instead, and import `Row` from `pyflink.common`"#]].assert_eq(&findings(&[("job.py", job)]));
}

#[test]
fn connectors_and_results_lack_methods_of_java() {
    let job = "\
from pyflink.datastream.connectors import FlinkKafkaConsumer, JdbcConnectionOptions
from pyflink.table import TableEnvironment
consumer = FlinkKafkaConsumer('clicks', schema, options)
consumer.set_start_from_earliest()
consumer.assign_timestamps_and_watermarks(strategy)
JdbcConnectionOptions.JdbcConnectionOptionsBuilder().with_url(url).with_username(name)
TableEnvironment.create(settings).execute_sql(query).to_pandas()
";
    expect![[r#"
        warning MA032: PyFlink's `FlinkKafkaConsumer` has no method `assign_timestamps_and_watermarks`: this call fails
          call it on the stream that `env.add_source` returns, and go on with its result
        warning MA032: PyFlink's `JdbcConnectionOptions.JdbcConnectionOptionsBuilder` has no method `with_username`: this call fails
          did you mean `with_user_name`?
        warning MA032: PyFlink's `TableResult` has no method `to_pandas`: this call fails
          choose another method or class; `help(TableResult)` in Python lists the methods"#]].assert_eq(&findings(&[("job.py", job)]));
}
