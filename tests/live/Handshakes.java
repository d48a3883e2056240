import java.nio.ByteBuffer;
import java.security.Security;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.GlobalConfiguration;
import org.apache.flink.runtime.io.network.netty.SSLHandlerFactory;
import org.apache.flink.runtime.net.SSLUtils;
import org.apache.flink.shaded.netty4.io.netty.buffer.UnpooledByteBufAllocator;

/** Connects Flink's TLS client to Flink's TLS server, in memory. Prints `handshake: ok` or the failure for each conf directory. */
public final class Handshakes {
    private static final String DISABLED = "jdk.tls.disabledAlgorithms";

    public static void main(String[] directories) {
        // An older Java gets the entry that has the same effect on Flink's old default.
        String disabled = Security.getProperty(DISABLED);
        if (!disabled.contains("TLS_RSA_*")) {
            Security.setProperty(DISABLED, disabled + ", TLS_RSA_WITH_AES_128_CBC_SHA");
        }

        for (String directory : directories) {
            try {
                connect(GlobalConfiguration.loadConfiguration(directory));
                System.out.println("handshake: ok");
            } catch (Exception e) {
                System.out.println("handshake: " + e);
            }
        }
    }

    private static void connect(Configuration conf) throws Exception {
        if (conf.containsKey("security.ssl.internal.enabled")) {
            shakeHands(engine(SSLUtils.createInternalClientSSLEngineFactory(conf)), engine(SSLUtils.createInternalServerSSLEngineFactory(conf)));
        } else {
            shakeHands(engine(SSLUtils.createRestClientSSLEngineFactory(conf)), engine(SSLUtils.createRestServerSSLEngineFactory(conf)));
        }
    }

    private static SSLEngine engine(SSLHandlerFactory factory) {
        return factory.createNettySSLHandler(UnpooledByteBufAllocator.DEFAULT, "localhost", 1).engine();
    }

    private static void shakeHands(SSLEngine client, SSLEngine server) throws Exception {
        ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
        ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
        client.beginHandshake();
        server.beginHandshake();
        for (int round = 0; round < 100; round++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
            if (client.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING && server.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            }
        }
        throw new IllegalStateException("the handshake does not end");
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws Exception {
        engine.wrap(ByteBuffer.allocate(0), out);
        in.flip();
        engine.unwrap(in, ByteBuffer.allocate(1 << 17));
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
    }
}
