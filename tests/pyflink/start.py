"""The beginning of each job in tests/it/python_mistakes.rs."""

import socket

from pyflink.common import WatermarkStrategy
from pyflink.common.serialization import SimpleStringSchema
from pyflink.common.typeinfo import Types
from pyflink.datastream import StreamExecutionEnvironment
from pyflink.datastream.functions import *
from pyflink.java_gateway import get_gateway
from pyflink.version import __version__

server = socket.create_server(("127.0.0.1", 0))


def string_sink():
    """Calls the schema as the sink for Kafka does, and needs no broker."""
    package = get_gateway().jvm.org.apache.flink.streaming.api.functions.sink
    if not __version__.startswith("1."):
        package = package.legacy
    schema = SimpleStringSchema()
    return SinkFunction(package.SocketClientSink(*server.getsockname(), schema._j_serialization_schema))


env = StreamExecutionEnvironment.get_execution_environment()
env.set_parallelism(1)
words = env.from_collection(["wren"], Types.STRING())


class AtSeven:
    def extract_timestamp(self, value, record_timestamp):
        return 7


class ExpectSeven(KeyedProcessFunction):
    def process_element(self, value, ctx):
        assert ctx.timestamp() == 7, "another timestamp"
        ctx.timer_service().register_event_time_timer(8)
        yield value

    def on_timer(self, timestamp, ctx):
        yield from ()
