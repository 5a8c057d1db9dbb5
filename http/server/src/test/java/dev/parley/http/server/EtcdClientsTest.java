package dev.parley.http.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.etcd.message.Compare;
import dev.parley.http.etcd.message.DeleteRangeRequest;
import dev.parley.http.etcd.message.DeleteRangeResponse;
import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseGrantResponse;
import dev.parley.http.etcd.message.LockRequest;
import dev.parley.http.etcd.message.LockResponse;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.RequestOp;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.TxnResponse;
import dev.parley.http.etcd.message.UnlockRequest;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.etcd.message.WatchResponse;
import dev.parley.http.message.HeapShare;
import dev.parley.http.server.grpc.GrpcConnections;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients of etcd rely on that takes several calls, time, or a cluster without a quorum. */
@Tag("slow")
class EtcdClientsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("color");

    /** Whoever has the lock {@code m}: keys below its name, the oldest first. */
    private static final RangeRequest OLDEST = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("m/"))
            .setRangeEnd(ByteString.copyFromUtf8("m0"))
            .setSortTarget(RangeRequest.SortTarget.CREATE)
            .setSortOrder(RangeRequest.SortOrder.ASCEND)
            .setLimit(1)
            .build();

    private TestServer server;
    private GrpcClient client;

    @BeforeEach
    void start() throws Exception {
        server = TestServer.start();
        server.node().useNewestFormat();
        client = new GrpcClient(server.port());
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
        assertEquals(0, server.http().faults());
    }

    private <M extends Message> M ask(String rpc, Message request, M answer) throws Exception {
        return client.call(rpc).send(request).finish().next(answer);
    }

    private long put(ByteString key, ByteString value) throws Exception {
        PutRequest put = PutRequest.newBuilder().setKey(key).setValue(value).build();
        return ask("etcdserverpb.KV/Put", put, PutResponse.getDefaultInstance())
                .getHeader()
                .getRevision();
    }

    private long delete(ByteString key, ByteString end) throws Exception {
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
        return ask("etcdserverpb.KV/DeleteRange", delete, DeleteRangeResponse.getDefaultInstance())
                .getHeader()
                .getRevision();
    }

    private static WatchRequest watch(WatchCreateRequest.Builder create) {
        return WatchRequest.newBuilder().setCreateRequest(create).build();
    }

    // -- watches --------------------------------------------------------------------------------------------------

    @Test
    void theFirstCallOfAnEmptyClusterMayBeAWatch() throws Exception {
        var watch = client.call("etcdserverpb.Watch/Watch")
                .send(watch(WatchCreateRequest.newBuilder().setKey(KEY)));
        long begun = watch.next(WatchResponse.getDefaultInstance()).getHeader().getRevision();
        assertTrue(begun > 0, "clients take revision 0 for none");
        long revision = put(KEY, KEY);
        assertEquals(
                revision,
                watch.next(WatchResponse.getDefaultInstance())
                        .getEvents(0)
                        .getKv()
                        .getModRevision());
        watch.cancel();
    }

    @Test
    void aLargeRevisionComesInFragmentsToWhoAsksForThem() throws Exception {
        ByteString start = ByteString.copyFromUtf8("large");
        ByteString end = ByteString.copyFromUtf8("largf");
        ByteString value = ByteString.copyFrom(new byte[600_000]);
        for (int i = 0; i < 3; i++) {
            put(start.concat(ByteString.copyFromUtf8(Integer.toString(i))), value);
        }
        var watch = client.call("etcdserverpb.Watch/Watch")
                .send(watch(WatchCreateRequest.newBuilder()
                        .setKey(start)
                        .setRangeEnd(end)
                        .setPrevKv(true)
                        .setFragment(true)));
        assertTrue(watch.next(WatchResponse.getDefaultInstance()).getCreated());
        long revision = delete(start, end);
        List<Integer> sizes = new ArrayList<>();
        List<String> keys = new ArrayList<>();
        WatchResponse piece;
        do {
            piece = watch.next(WatchResponse.getDefaultInstance());
            assertEquals(revision, piece.getHeader().getRevision());
            assertTrue(piece.getSerializedSize() < 3 << 19, "larger than a request may be");
            sizes.add(piece.getEventsCount());
            for (Event event : piece.getEventsList()) {
                assertEquals(value, event.getPrevKv().getValue());
                keys.add(event.getKv().getKey().toStringUtf8());
            }
        } while (piece.getFragment());
        assertEquals(List.of(2, 1), sizes);
        assertEquals(List.of("large0", "large1", "large2"), keys);
        watch.cancel();
    }

    /** As for ten minutes of silence, but here a connection is idle after a moment. */
    @Test
    void aWatchWithoutEventsStaysOpenWhileIdleConnectionsEnd() throws Exception {
        NodeServices node = server.services();
        WatcherRegistry watches = new WatcherRegistry(() -> false);
        var config = new HttpConfig("127.0.0.1", 0, "n1", "test", "1.2.3", List.of());
        Server jetty = new Server();
        HttpConfiguration http = new HttpConfiguration();
        var connector = new KeepAliveConnector(
                jetty,
                new Strangers(System::nanoTime, () -> false),
                new Http1Connections(http),
                new GrpcConnections(http, "h2c", CompletableFuture.completedFuture(null)));
        connector.setHost("127.0.0.1");
        connector.setIdleTimeout(200);
        jetty.addConnector(connector);
        AccessControl access = TestServer.access(node);
        jetty.setHandler(new GrpcHandler(
                access,
                Protocols.etcd(config, node, watches, access),
                new HeapShare(1 << 20),
                (request, response, claimant) -> {},
                new Turns(System::nanoTime),
                new Meters(node.replica(), node.facts(), node.board(), watches)));
        jetty.start();
        try (GrpcClient silent = new GrpcClient(connector.getLocalPort())) {
            var watch = silent.call("etcdserverpb.Watch/Watch")
                    .send(watch(WatchCreateRequest.newBuilder().setKey(KEY)));
            assertTrue(watch.next(WatchResponse.getDefaultInstance()).getCreated());
            for (int i = 0; i < 3; i++) {
                awaitEndOfIdleConnection(connector.getLocalPort());
            }
            long revision = put(KEY, KEY);
            assertEquals(
                    revision,
                    watch.next(WatchResponse.getDefaultInstance())
                            .getEvents(0)
                            .getKv()
                            .getModRevision());
            watch.cancel();
        } finally {
            jetty.stop();
            access.close();
        }
    }

    /** Begins HTTP/2, and then says nothing. */
    private static void awaitEndOfIdleConnection(int port) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(ByteBuffer.allocate(9).putInt(4).array()); // no settings
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    // -- locks ----------------------------------------------------------------------------------------------------

    private long lease() throws Exception {
        return ask(
                        "etcdserverpb.Lease/LeaseGrant",
                        LeaseGrantRequest.newBuilder().setTTL(60).build(),
                        LeaseGrantResponse.getDefaultInstance())
                .getID();
    }

    private static RequestOp read(RangeRequest range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    /** What {@code concurrency.Mutex} of Go does first. @return the key of who has the lock */
    private ByteString tryAsGoDoes(ByteString own, long lease) throws Exception {
        Compare isNew = Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setKey(own)
                .setCreateRevision(0)
                .build();
        TxnRequest take = TxnRequest.newBuilder()
                .addCompare(isNew)
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(own).setLease(lease)))
                .addSuccess(read(OLDEST))
                .addFailure(read(RangeRequest.newBuilder().setKey(own).build()))
                .addFailure(read(OLDEST))
                .build();
        return ask("etcdserverpb.KV/Txn", take, TxnResponse.getDefaultInstance())
                .getResponses(1)
                .getResponseRange()
                .getKvs(0)
                .getKey();
    }

    @Test
    void theMutexOfGoAndTheLockServiceExcludeEachOther() throws Exception {
        LockRequest lock = LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("m"))
                .setLease(lease())
                .build();
        ByteString served = ask("v3lockpb.Lock/Lock", lock, LockResponse.getDefaultInstance())
                .getKey();
        long lease = lease();
        ByteString own = ByteString.copyFromUtf8("m/" + Long.toHexString(lease));
        assertEquals(served, tryAsGoDoes(own, lease), "the service has it");

        ask(
                "v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder().setKey(served).build(),
                HeaderResponse.getDefaultInstance());
        assertEquals(own, tryAsGoDoes(own, lease), "it was the next");

        var waiting = client.call("v3lockpb.Lock/Lock").send(lock).finish();
        RangeRequest all = OLDEST.toBuilder().clearLimit().setCountOnly(true).build();
        await().until(() -> ask("etcdserverpb.KV/Range", all, RangeResponse.getDefaultInstance())
                        .getCount()
                == 2);
        long released = delete(own, ByteString.EMPTY);
        LockResponse granted = waiting.next(LockResponse.getDefaultInstance());
        assertEquals(served, granted.getKey());
        assertTrue(granted.getHeader().getRevision() >= released, "it did not wait");
    }

    // -- without a quorum -----------------------------------------------------------------------------------------

    /** Answers when the time is over that a request may take, as a node does whose log does not answer. */
    private static final class SilentLog implements Replica {
        private final Set<Duration> asked = ConcurrentHashMap.newKeySet();

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            asked.add(timeout);
            answered.accept(new Result.Unknown());
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            asked.add(timeout);
            answered.accept(new Reading.Unavailable(Refusal.TIMED_OUT));
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            // Nothing changes.
            return Registration.NONE;
        }

        @Override
        public Optional<StateView> view() {
            return Optional.empty();
        }

        @Override
        public Status status() {
            return new Status(true, true, true, true, 1, 7, 77, 0, List.of(), "");
        }
    }

    @Test
    void aCallTakesNoLongerThanItsDeadline() throws Exception {
        SilentLog log = new SilentLog();
        HttpFields headers = HttpFields.build()
                .put("content-type", "application/grpc")
                .put("te", "trailers")
                .put("grpc-timeout", "300m");
        List<Map.Entry<String, Message>> calls = List.of(
                Map.entry(
                        "etcdserverpb.KV/Put",
                        PutRequest.newBuilder().setKey(KEY).build()),
                Map.entry(
                        "etcdserverpb.KV/Range",
                        RangeRequest.newBuilder().setKey(KEY).build()),
                Map.entry("etcdserverpb.KV/Txn", TxnRequest.getDefaultInstance()));
        try (TestServer silent = TestServer.listen(log, List.of(), Set.of());
                GrpcClient caller = new GrpcClient(silent.port())) {
            for (Map.Entry<String, Message> call : calls) {
                HttpFields end = caller.call(call.getKey(), headers)
                        .send(call.getValue())
                        .finish()
                        .end();
                assertEquals(
                        "14 etcdserver: request timed out", end.get("grpc-status") + " " + end.get("grpc-message"));
            }
        }
        assertEquals(Set.of(Duration.ofMillis(300)), log.asked);
    }

    @Test
    void serializableReadsNeedNoQuorum() throws Exception {
        put(KEY, KEY);
        RangeRequest range = RangeRequest.newBuilder().setKey(KEY).build();
        TxnRequest linearizable =
                TxnRequest.newBuilder().addSuccess(read(range)).build();
        RequestOp stale = read(range.toBuilder().setSerializable(true).build());
        TxnRequest serializable =
                TxnRequest.newBuilder().addSuccess(stale).addFailure(stale).build();
        server.node().disconnect();
        server.node().awaitNotReady(Duration.ofSeconds(10));

        assertEquals(
                "14",
                client.call("etcdserverpb.KV/Txn")
                        .send(linearizable)
                        .finish()
                        .end()
                        .get("grpc-status"));
        assertEquals(
                KEY,
                ask("etcdserverpb.KV/Txn", serializable, TxnResponse.getDefaultInstance())
                        .getResponses(0)
                        .getResponseRange()
                        .getKvs(0)
                        .getValue());
    }
}
