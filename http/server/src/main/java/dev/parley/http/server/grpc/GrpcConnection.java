package dev.parley.http.server.grpc;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http2.HTTP2Channel;
import org.eclipse.jetty.http2.HTTP2Stream;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.server.internal.HTTP2ServerConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

/**
 * An HTTP/2 connection that notifies a call of new data or of its cancellation on the current thread. Jetty would wake another thread in
 * case a listener blocks, but the listeners of gRPC calls never block.
 */
public final class GrpcConnection extends HTTP2ServerConnection {
    private final GrpcBatches batches = new GrpcBatches();
    private final CompletableFuture<?> mayServe;

    GrpcConnection(
            Connector connector,
            HttpConfiguration config,
            GrpcServerSession session,
            ServerSessionListener listener,
            CompletableFuture<?> mayServe) {
        super(connector, session.getEndPoint(), config, session, listener);
        this.mayServe = mayServe;
    }

    public static GrpcConnection of(Request request) {
        return (GrpcConnection) request.getConnectionMetaData().getConnection();
    }

    @Override
    public GrpcServerSession getSession() {
        return (GrpcServerSession) super.getSession();
    }

    public GrpcBatches batches() {
        return batches;
    }

    /** As long as the connection reads nothing, it does not answer the handshake, and the client sends its calls to other nodes. */
    @Override
    protected void produce() {
        if (mayServe.isDone()) {
            super.produce();
        } else {
            var unused = mayServe.thenRunAsync(super::produce, getExecutor());
        }
    }

    @Override
    public void onDataAvailable(Stream stream, boolean dispatch) {
        if (((HTTP2Stream) stream).getAttachment() instanceof HTTP2Channel.Server channel) {
            Runnable listener = channel.onDataAvailable();
            if (listener != null) {
                listener.run();
            }
        }
    }

    @Override
    public void onStreamFailure(Stream stream, Throwable failure, Callback callback) {
        if (((HTTP2Stream) stream).getAttachment() instanceof HTTP2Channel.Server channel) {
            channel.onFailure(failure, callback).run();
        } else {
            super.onStreamFailure(stream, failure, callback);
        }
    }
}
