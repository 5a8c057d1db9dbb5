package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class Http1ConnectionsTest {
    /** Completes when the thread that sends the refusal is about to read from the client, or has ended. */
    private final CompletableFuture<Void> refusalIsAhead = new CompletableFuture<>();

    private final CompletableFuture<Void> bufferIsReused = new CompletableFuture<>();
    private final CompletableFuture<Void> refusalHasEnded = new CompletableFuture<>();

    static Stream<Arguments> malformedHeads() {
        String large = "a".repeat(10_000);
        return Stream.of(
                Arguments.of(414, "GET /" + large + " HTTP/1.1\r\n"),
                Arguments.of(431, "GET / HTTP/1.1\r\nX-Large: " + large + "\r\n"),
                Arguments.of(400, "GET / HTTP/1.1\r\nno colon\r\n"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("malformedHeads")
    void theRestOfARefusedRequestNeverReachesTheBufferOfAnotherConnection(int status, String head) throws Exception {
        var server = new Server(new RefusalFirst());
        var http = new HttpConfiguration();
        var connections = new Http1Connections(http);
        var connector = new LocalConnector(server, connections);
        server.addConnector(connector);
        server.start();
        try {
            var client = new Client(head + "X-Rest: " + "secret".repeat(10_000) + "\r\n\r\n");
            var connection = (HttpConnection) connections.newConnection(connector, client);
            client.setConnection(connection);

            connection.onFillable();
            RetainableByteBuffer ofAnother = connector
                    .getByteBufferPool()
                    .acquire(connection.getInputBufferSize(), http.isUseInputDirectByteBuffers());
            bufferIsReused.complete(null);
            refusalHasEnded.join();

            assertSame(client.filled, ofAnother.getByteBuffer());
            assertEquals(0, ofAnother.remaining(), () -> BufferUtil.toDetailString(ofAnother.getByteBuffer()));
            assertTrue(client.getOutputString().startsWith("HTTP/1.1 " + status));
            assertFalse(client.isOpen());
        } finally {
            bufferIsReused.complete(null);
            server.stop();
        }
    }

    /** Lets the thread that sends a refusal overtake the parser's thread, as a busy machine can. */
    private final class RefusalFirst extends QueuedThreadPool {
        @Override
        public boolean tryExecute(Runnable refusal) {
            execute(() -> {
                try {
                    refusal.run();
                } finally {
                    refusalIsAhead.complete(null);
                    refusalHasEnded.complete(null);
                }
            });
            refusalIsAhead.join();
            return true;
        }
    }

    /** Holds up a read by any thread but the parser's until another connection has taken a buffer from the pool. */
    private final class Client extends ByteArrayEndPoint {
        private final Thread parser = Thread.currentThread();
        private volatile @Nullable ByteBuffer filled;

        Client(String request) {
            super(request, 4_096);
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            filled = buffer;
            if (!Thread.currentThread().equals(parser)) {
                refusalIsAhead.complete(null);
                bufferIsReused.join();
            }
            return super.fill(buffer);
        }
    }
}
