package dev.parley.http.server;

import dev.parley.http.message.ClientProgress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one gRPC call. Many calls share a connection and each can stall on its own, so this class observes the call's reads and
 * writes instead of the socket.
 */
final class GrpcProgress implements ClientProgress {
    private final Request request;
    private final TransferClock clock = new TransferClock();
    private volatile boolean reading;
    private volatile boolean writing;

    GrpcProgress(Request request) {
        this.request = request;
    }

    /** The request from which the call must read. */
    Request observedRequest() {
        return new Request.Wrapper(request) {
            @Override
            public Content.@Nullable Chunk read() {
                Content.Chunk chunk = super.read();
                reading = chunk == null;
                clock.transferred(chunk == null ? 0 : chunk.remaining());
                return chunk;
            }
        };
    }

    /** The response to which the call must write, one piece at a time. */
    Response observed(Response response) {
        return new Response.Wrapper(request, response) {
            @Override
            public void write(boolean last, @Nullable ByteBuffer piece, Callback callback) {
                int size = piece == null ? 0 : piece.remaining();
                writing = true;
                Runnable written = () -> {
                    writing = false;
                    clock.transferred(size);
                };
                super.write(last, piece, Callback.from(written, callback));
            }
        };
    }

    @Override
    public Duration stalledFor() {
        return reading || writing ? clock.sinceProgress() : Duration.ZERO;
    }

    @Override
    public void restartClock() {
        clock.restart();
    }

    @Override
    public void disconnect() {
        var stalled = new TimeoutException("the client stalled while other requests needed its memory");
        if (writing) {
            // A reset would queue behind the blocked write if the client has stopped reading from the whole connection.
            ClientEndPoint.of(request)
                    .filter(ClientEndPoint::isWriteBlocked)
                    .ifPresent(connection -> connection.close(stalled));
        }
        request.fail(stalled);
    }
}
