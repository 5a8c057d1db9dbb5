package dev.parley.http.server.grpc;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.SessionContainer;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.generator.Generator;
import org.eclipse.jetty.http2.parser.ServerParser;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.WindowRateControl;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/** Makes the connections of clients that speak HTTP/2, on the port of HTTP/1.1. */
public final class GrpcConnections extends HTTP2CServerConnectionFactory {
    /** Clients open a stream for each watch, and cancel hundreds at once; etcd has no limit. */
    private static final int STREAMS_MAX = 100_000;

    private static final int EVENTS_PER_SECOND_MAX = 100_000;

    /**
     * A request that arrives in one read begins without a thread of its own. Jetty's 8 KiB split half of Kubernetes' objects. A larger
     * buffer would be faster still, but in a burst of new watches, every connection may hold one outside the heap.
     */
    private static final int READ_BYTES = 16 << 10;

    private final CompletableFuture<?> mayServe;

    /**
     * @param protocol {@code h2c} for those that just begin with it, {@code h2} for those that negotiate it with TLS
     * @param mayServe handshakes wait for this future
     */
    public GrpcConnections(HttpConfiguration config, String protocol, CompletableFuture<?> mayServe) {
        super(withoutDate(config), protocol);
        this.mayServe = mayServe;
        setInputBufferSize(READ_BYTES);
        setMaxConcurrentStreams(STREAMS_MAX);
        setRateControlFactory(new WindowRateControl.Factory(EVENTS_PER_SECOND_MAX));
        setStreamIdleTimeout(-1); // with 0 that of the connection holds
    }

    /** No client of gRPC reads the header {@code Date}, which etcd does not send either. Encoding it slows small reads down. */
    private static HttpConfiguration withoutDate(HttpConfiguration shared) {
        var own = new HttpConfiguration(shared);
        own.setSendDateHeader(false);
        return own;
    }

    /** Repeats the superclass's method, which offers no way to choose the classes of the session and the connection. */
    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        HttpConfiguration config = getHttpConfiguration();
        ByteBufferPool buffers = connector.getByteBufferPool();
        var generator = new Generator(buffers, isUseOutputDirectByteBuffers(), getMaxHeaderBlockFragment());
        generator.getHpackEncoder().setMaxHeaderListSize(config.getResponseHeaderSize());
        var parser = new ServerParser(
                buffers, config.getRequestHeaderSize(), getRateControlFactory().newRateControl(endPoint));
        parser.setMaxSettingsKeys(getMaxSettingsKeys());

        ServerSessionListener listener = newSessionListener(connector, endPoint);
        var session = new GrpcServerSession(connector.getScheduler(), endPoint, parser, generator, listener);
        session.setMaxLocalStreams(getMaxConcurrentStreams());
        session.setMaxRemoteStreams(getMaxConcurrentStreams());
        session.setMaxEncoderTableCapacity(getMaxEncoderTableCapacity());
        session.setStreamIdleTimeout(getStreamIdleTimeout());
        session.setInitialSessionRecvWindow(getInitialSessionRecvWindow());
        session.setWriteThreshold(config.getOutputBufferSize());
        session.setConnectProtocolEnabled(isConnectProtocolEnabled());
        getEventListeners().forEach(session::addEventListener);

        var connection = new GrpcConnection(connector, config, session, listener, mayServe);
        connection.setUseInputDirectByteBuffers(isUseInputDirectByteBuffers());
        connection.setUseOutputDirectByteBuffers(isUseOutputDirectByteBuffers());
        connection.addEventListener(getBean(SessionContainer.class));
        parser.init(connection);
        return configure(connection, connector, endPoint);
    }

    /** Whatever cipher TLS allows. */
    @Override
    public boolean isAcceptable(String protocol, String tlsProtocol, String tlsCipher) {
        return true;
    }

    /**
     * Java's own client asks for HTTP/2 with its first request, unless told otherwise. It would get it, and then find that this port serves
     * the rest of the API by HTTP/1.1 only.
     */
    @Override
    public @Nullable Connection upgradeConnection(
            Connector connector, EndPoint endPoint, MetaData.Request request, HttpFields.Mutable response) {
        return "PRI".equals(request.getMethod())
                ? super.upgradeConnection(connector, endPoint, request, response)
                : null;
    }
}
