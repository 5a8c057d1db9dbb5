package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.EtcdFailure;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order in which a server admits clients and sends them away. The server's clock moves only when a test moves it. */
@Tag("slow")
class StartAndStopTest {
    private static final String PUT = "etcdserverpb.KV/Put";
    private static final String RENEW = "etcdserverpb.Lease/LeaseKeepAlive";
    private static final PutRequest WRITE =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
    private static final LeaseKeepAliveRequest RENEWAL =
            LeaseKeepAliveRequest.newBuilder().setID(7).build();
    private static final String LEAVING = EtcdFailure.leaving().text();

    private final AtomicLong nanos = new AtomicLong();
    private final SingleNode node = SingleNode.start();
    private final HeldWrites writes = new HeldWrites(node.replica());
    private final TestServer server = TestServer.start(writes, nanos::get);
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

    @BeforeEach
    void makeFirstRevision() {
        node.awaitReady(Duration.ofMinutes(1));
        server.put("/v1/kv/first", "revision");
    }

    @AfterEach
    void close() throws Exception {
        pass(ParleyHttp.STOP_PATIENCE);
        awaitStop();
        server.close();
        node.close();
    }

    @Test
    void aStartingServerAnswersHttpButLetsGrpcWait() throws Exception {
        var mayServe = new CompletableFuture<Void>();
        try (TestServer starting = TestServer.startDelayingGrpc(mayServe);
                var client = new RawGrpcClient(starting)) {
            client.call(1, PUT, WRITE, true);
            assertEquals(201, starting.put("/v1/kv/other", "value").status());
            assertEquals(404, starting.get("/v1/kv/key").status());
            assertFalse(client.hasInput());

            mayServe.complete(null);
            expect(client, "1: message", "1: ok");
        }
    }

    @Test
    void callsThatCrossTheFirstGoAwayAreServedAndStreamsEndLast() throws Exception {
        try (var client = new RawGrpcClient(server)) {
            stopWithOpenStream(client);
            client.call(3, PUT, WRITE, true);
            expect(client, "3: message", "3: ok");
            client.call(5, RENEW, RENEWAL, true);
            expect(client, "5: message", "5: ok");

            client.answerPing();
            expect(client, "go away after 5");
            pass(ConnectionDrain.NOTICE_PERIOD);
            expect(client, "1: " + LEAVING);
        }
        awaitStop();
    }

    @Test
    void aClientThatStaysLearnsTheOutcomeOfEachWriteAndCannotDelayTheStop() throws Exception {
        try (var client = new RawGrpcClient(server)) {
            stopWithOpenStream(client);
            writes.holds = true;
            client.call(3, PUT, WRITE, true);
            Runnable put = writes.next();
            client.call(5, RENEW, RENEWAL, false);
            Runnable renewal = writes.next();
            byte[] unfinished = GrpcClient.rawStream(7, "/" + PUT, WRITE);
            int headersFrameBytes = 9 + Byte.toUnsignedInt(unfinished[2]);
            client.send(Arrays.copyOf(unfinished, headersFrameBytes));
            client.call(9, PUT, WRITE, true);
            writes.next().run();
            expect(client, "9: message", "9: ok");

            pass(ConnectionDrain.NOTICE_PERIOD);
            assertEquals(Set.of("go away after 9", "1: " + LEAVING), Set.copyOf(client.next(2)));
            client.call(11, PUT, WRITE, true);
            expect(client, "11: refused");
            put.run();
            expect(client, "3: message", "3: ok");
            renewal.run();
            expect(client, "5: message", "5: " + LEAVING);

            assertFalse(stopped.isDone());
            pass(ParleyHttp.STOP_PATIENCE.minus(ConnectionDrain.NOTICE_PERIOD));
            awaitStop();
            assertTrue(writes.held.isEmpty(), "the refused write was submitted");
        }
    }

    @Test
    void anHttpWriteIsFinishedAndItsClientIsSentAway() throws Exception {
        try (var witness = new RawGrpcClient(server);
                Socket client = server.connect()) {
            writes.holds = true;
            client.getOutputStream()
                    .write("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
            Runnable put = writes.next();
            writes.holds = false;
            stopWithOpenStream(witness);

            put.run();
            String response = new String(client.getInputStream().readAllBytes(), US_ASCII);
            assertTrue(response.startsWith("HTTP/1.1 201") && response.contains("Connection: close"), response);
        }
    }

    private void stopWithOpenStream(RawGrpcClient client) throws Exception {
        client.call(1, RENEW, RENEWAL, false);
        expect(client, "1: message");
        stopped = CompletableFuture.runAsync(server.http()::close, Thread.ofPlatform()::start);
        expect(client, "go away after " + Integer.MAX_VALUE, "ping");
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void awaitStop() throws Exception {
        stopped.get(1, TimeUnit.MINUTES);
    }

    private static void expect(RawGrpcClient client, String... frames) throws Exception {
        assertEquals(List.of(frames), client.next(frames.length));
    }

    /** Lets a test decide when a write reaches the replica. */
    private static final class HeldWrites implements Replica {
        private final Replica replica;
        final BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        volatile boolean holds;

        HeldWrites(Replica replica) {
            this.replica = replica;
        }

        Runnable next() {
            await().until(() -> !held.isEmpty());
            return held.remove();
        }

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            if (holds) {
                held.add(() -> replica.submit(submission, timeout, answered));
            } else {
                replica.submit(submission, timeout, answered);
            }
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            replica.read(stale, revisionMin, timeout, answered);
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            return replica.awaitFirstChange(keyspace, range, since, timeout, answered);
        }

        @Override
        public Optional<StateView> view() {
            return replica.view();
        }

        @Override
        public Status status() {
            return replica.status();
        }
    }
}
