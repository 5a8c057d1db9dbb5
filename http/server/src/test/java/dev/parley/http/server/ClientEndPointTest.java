package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.server.grpc.GrpcConnections;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that send before they have their answer, or send no request at all. */
@Tag("slow")
final class ClientEndPointTest {
    private static final byte SETTINGS = 4;
    private static final byte GO_AWAY = 7;

    @Test
    void aRequestThatComesEarlyWaitsWithoutKeepingTheSelectorBusy() throws Exception {
        BlockingQueue<Callback> served = new LinkedBlockingQueue<>();
        Server server = new Server();
        var connector = new KeepAliveConnector(
                server, new Strangers(System::nanoTime, () -> false), new Http1Connections(new HttpConfiguration()));
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract.NonBlocking() {
            @Override
            public boolean handle(Request request, Response response, Callback answer) {
                return served.add(answer);
            }
        });
        server.start();
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            byte[] request = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII);
            socket.getOutputStream().write(request);
            Callback first = served.poll(20, SECONDS);
            socket.getOutputStream().write(request);

            assertNull(served.poll(300, MILLISECONDS));
            long selects = connector.getSelectorManager().getBeans(ManagedSelector.class).stream()
                    .mapToLong(ManagedSelector::getSelectCount)
                    .sum();
            assertTrue(selects > 0 && selects < 10, "the selector found input " + selects + " times");
            first.succeeded();
            assertNotNull(served.poll(20, SECONDS));
        } finally {
            server.stop();
        }
    }

    @Test
    void anUnauthenticatedGrpcConnectionGetsGoAwayBeforeItIsClosed() throws Exception {
        AtomicLong nanos = new AtomicLong();
        Server server = new Server();
        var connector = new KeepAliveConnector(
                server,
                new Strangers(nanos::get, () -> true),
                new GrpcConnections(new HttpConfiguration(), "h2c", CompletableFuture.completedFuture(null)));
        connector.setHost("127.0.0.1");
        connector.setIdleTimeout(0); // Jetty's own timeout sends a GOAWAY, too
        server.addConnector(connector);
        server.start();
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
            socket.getOutputStream().write(new byte[] {0, 0, 0, SETTINGS, 0, 0, 0, 0, 0});
            var frames = new DataInputStream(socket.getInputStream());
            skipPast(SETTINGS, frames);
            skipPast(SETTINGS, frames); // the acknowledgement: the server has read all that was sent

            nanos.set(Strangers.STAY_NANOS);
            skipPast(GO_AWAY, frames);
            assertEquals(-1, frames.read());
        } finally {
            server.stop();
        }
    }

    @Test
    void theSelectorDoesOtherWorkBeforeItHasReadAllCallsOfAFastGrpcClient() throws Exception {
        int calls = 500;
        var allSent = new CompletableFuture<Boolean>();
        var handled = new AtomicInteger();
        var handledBeforeOtherWork = new CompletableFuture<Integer>();
        Server server = new Server();
        var connector = new KeepAliveConnector(
                server,
                new Strangers(System::nanoTime, () -> false),
                new GrpcConnections(new HttpConfiguration(), "h2c", CompletableFuture.completedFuture(null)));
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract.NonBlocking() {
            @Override
            public boolean handle(Request request, Response response, Callback answer) {
                if (handled.incrementAndGet() == 1) {
                    // From then on, a read always finds input until the last call.
                    allSent.completeOnTimeout(false, 60, SECONDS).join();
                    ClientEndPoint.of(request)
                            .orElseThrow()
                            .runOnSelector(() -> handledBeforeOtherWork.complete(handled.get()));
                }
                return true;
            }
        });
        server.start();
        try (Socket socket = new Socket("127.0.0.1", connector.getLocalPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(GrpcClient.rawPreface(65_535));
            var frames = new DataInputStream(socket.getInputStream());
            skipPast(SETTINGS, frames);
            skipPast(SETTINGS, frames);
            var burst = new ByteArrayOutputStream();
            for (int call = 0; call < calls; call++) {
                burst.writeBytes(
                        GrpcClient.rawStream(2 * call + 1, "/etcdserverpb.KV/Put", PutRequest.getDefaultInstance()));
            }
            socket.getOutputStream().write(burst.toByteArray());
            allSent.complete(true);

            int before = handledBeforeOtherWork.get(60, SECONDS);
            assertTrue(before < calls, "the selector did nothing else during all " + before + " calls");
        } finally {
            allSent.complete(false);
            server.stop();
        }
    }

    /** Fails if the connection ends before an HTTP/2 frame of this type. */
    private static void skipPast(byte type, DataInputStream frames) throws Exception {
        int lengthAndType;
        do {
            lengthAndType = frames.readInt();
            frames.skipNBytes(5 + (lengthAndType >>> 8)); // flags, stream and payload
        } while ((byte) lengthAndType != type);
    }

    @Test
    void writesAndReadsAreAnsweredInOrderHoweverTheirBytesArrive() throws Exception {
        List<String> values =
                IntStream.range(100, 300).mapToObj(number -> "<" + number + ">").toList();
        StringBuilder requests = new StringBuilder();
        for (String value : values) {
            requests.append("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\n\r\n")
                    .append(value)
                    .append("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
        byte[] bytes = (requests + "DELETE /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .getBytes(US_ASCII);
        SplittableRandom random = new SplittableRandom(1);
        try (TestServer server = TestServer.start();
                Socket socket = server.connect()) {
            socket.setTcpNoDelay(true);
            int sent = 0;
            while (sent < bytes.length) {
                int part = Math.min(1 + random.nextInt(100), bytes.length - sent);
                socket.getOutputStream().write(bytes, sent, part);
                sent += part;
                LockSupport.parkNanos(random.nextLong(2_000_000));
            }

            String answers = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            assertEquals(
                    values,
                    Pattern.compile("<\\d+>")
                            .matcher(answers)
                            .results()
                            .map(found -> found.group())
                            .toList());
        }
    }
}
