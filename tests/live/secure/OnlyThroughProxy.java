import java.io.File;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.io.network.netty.InboundChannelHandlerFactory;
import org.apache.flink.shaded.netty4.io.netty.channel.ChannelFutureListener;
import org.apache.flink.shaded.netty4.io.netty.channel.ChannelHandler;
import org.apache.flink.shaded.netty4.io.netty.channel.ChannelHandlerContext;
import org.apache.flink.shaded.netty4.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.flink.shaded.netty4.io.netty.handler.codec.http.DefaultFullHttpResponse;
import org.apache.flink.shaded.netty4.io.netty.handler.codec.http.HttpRequest;
import org.apache.flink.shaded.netty4.io.netty.handler.codec.http.HttpResponse;
import org.apache.flink.shaded.netty4.io.netty.handler.codec.http.HttpResponseStatus;
import org.apache.flink.shaded.netty4.io.netty.handler.codec.http.HttpVersion;
import org.apache.flink.shaded.netty4.io.netty.util.ReferenceCountUtil;

/**
 * Makes Flink's REST port answer 403 to every request that does not come from YARN's proxy.
 *
 * <p>MapReduce Service does that by the caller's address. In a test all callers have the same address, so this class
 * looks for the cookie that the proxy adds. It refuses only while the file of the option test.only-through-proxy exists.
 */
public class OnlyThroughProxy implements InboundChannelHandlerFactory {

    @Override
    public int priority() {
        return 0;
    }

    @Override
    public Optional<ChannelHandler> createHandler(Configuration configuration, Map<String, String> headers) {
        return Optional.of(new Handler(new File(configuration.getString("test.only-through-proxy", ""))));
    }

    private static class Handler extends ChannelInboundHandlerAdapter {

        private final File marker;
        private boolean hasRefused;

        Handler(File marker) {
            this.marker = marker;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest && marker.exists() && !isFromProxy((HttpRequest) message)) {
                hasRefused = true;
                HttpResponse answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.FORBIDDEN);
                answer.headers().set("Content-Length", 0).set("Connection", "close");
                context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
            }

            if (hasRefused) {
                ReferenceCountUtil.release(message);
            } else {
                context.fireChannelRead(message);
            }
        }

        private static boolean isFromProxy(HttpRequest request) {
            return request.headers().get("Cookie", "").contains("proxy-user=");
        }
    }
}
