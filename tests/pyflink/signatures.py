"""Prints src/flink/pyflink/signatures.tsv. It takes the same arguments as names.py."""

import inspect
import sys
from functools import reduce

from names import import_modules, versions_of_items

# The classes that most jobs use. Each name has only one meaning in PyFlink.
CLASSES = """
    CheckpointConfig Configuration DataStream DataTypes Duration EnvironmentSettings EnvironmentSettings.Builder
    EventTimeSessionWindows ExecutionConfig FlinkKafkaConsumer FlinkKafkaProducer JdbcConnectionOptions
    JdbcConnectionOptions.JdbcConnectionOptionsBuilder JdbcExecutionOptions JdbcExecutionOptions.Builder JdbcSink
    KafkaOffsetsInitializer KafkaRecordSerializationSchema KafkaRecordSerializationSchemaBuilder KafkaSink
    KafkaSinkBuilder KafkaSource KafkaSourceBuilder KeyedStream ListStateDescriptor MapStateDescriptor
    SessionWindowTimeGapExtractor SlidingEventTimeWindows SlidingProcessingTimeWindows StateTtlConfig
    StateTtlConfig.Builder StatementSet StreamExecutionEnvironment StreamTableEnvironment TableConfig TableEnvironment
    TableResult Time TumblingEventTimeWindows TumblingProcessingTimeWindows Types ValueStateDescriptor WatermarkStrategy
    WindowedStream
""".split()


def parameter_text(parameter):
    if parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
        return "*"
    return parameter.name if parameter.default is parameter.empty else f"[{parameter.name}]"


def result_and_parameters(member):
    if inspect.isclass(member) and member.__qualname__ in CLASSES:
        return member.__qualname__, "*"
    if not inspect.isroutine(member):
        return "-", "*"

    signature = inspect.signature(member)
    result = getattr(signature.return_annotation, "__qualname__", signature.return_annotation)
    parameters = [parameter_text(parameter) for name, parameter in signature.parameters.items() if name != "self"]
    return result if result in CLASSES else "-", " ".join(parameters) or "-"


def methods(release):
    found = set()
    for module in import_modules(release):
        for name in CLASSES:
            owner = reduce(lambda outer, part: getattr(outer, part, None), name.split("."), module)
            assert not hasattr(owner, "__getattr__"), f"{name} can have any method"
            public = [method for method in dir(owner) if not method.startswith("_")]
            found.update((name, method, *result_and_parameters(getattr(owner, method))) for method in public)
    return found


def main():
    print("# The methods of PyFlink's most common classes. Written by `tests/run pyflink`.")
    print("# class, method, class of the result, parameters ([optional], * for any), first version, last version")
    for method, known in sorted(versions_of_items(methods, sys.argv[1:]).items()):
        print(*method, "%d.%d" % min(known), "%d.%d" % max(known), sep="\t")


if __name__ == "__main__":
    main()
