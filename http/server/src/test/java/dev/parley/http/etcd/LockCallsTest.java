package dev.parley.http.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.etcd.message.CompactionRequest;
import dev.parley.http.etcd.message.LeaderRequest;
import dev.parley.http.etcd.message.LeaderResponse;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseRevokeRequest;
import dev.parley.http.etcd.message.LockRequest;
import dev.parley.http.etcd.message.LockResponse;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.PutResponse;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.UnlockRequest;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.WaitTime;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients that wait for one another, and a node that is cut off from the others at the wrong moment. */
class LockCallsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ByteString NAME = ByteString.copyFromUtf8("m");
    private static final long HOLDER = 1;
    private static final long WAITING = 2;

    private final SingleNode node = SingleNode.start();
    private final Queue<Runnable> goneListeners = new ConcurrentLinkedQueue<>();
    private final Link link = new Link();
    private final EtcdApi api = new EtcdApi(TestEtcdNodes.of(link));
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();

    /** The node's replica, whose commands can be refused or delayed, and whose state can stand still. */
    private final class Link implements Replica {
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicInteger decided = new AtomicInteger();
        private final Queue<Runnable> delayed = new ConcurrentLinkedQueue<>();
        private volatile boolean refuses;
        private volatile boolean delays;
        private volatile Optional<StateView> old = Optional.empty();

        @Override
        public void submit(Submission submission, Duration timeout, Consumer<Result> answered) {
            if (refuses) {
                answered.accept(new Result.NotApplied(Refusal.NO_QUORUM));
                return;
            }
            CompletableFuture<Result> result = new CompletableFuture<>();
            result.completeOnTimeout(new Result.Unknown(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .thenAccept(answered);
            Runnable send = () -> {
                result.complete(node.replica().submit(submission, PATIENCE));
                decided.incrementAndGet();
            };
            if (delays) {
                delayed.add(send);
            } else {
                send.run();
            }
        }

        @Override
        public void read(boolean stale, long revisionMin, Duration timeout, Consumer<Reading> answered) {
            reads.incrementAndGet();
            if (stale && old.isPresent()) {
                answered.accept(new Reading.Ready(old.get(), 0));
            } else {
                node.replica().read(stale, revisionMin, timeout, answered);
            }
        }

        @Override
        public Registration awaitFirstChange(
                Keyspace keyspace, KeyRange range, long since, Duration timeout, Consumer<Change> answered) {
            return node.replica().awaitFirstChange(keyspace, range, since, timeout, answered);
        }

        @Override
        public Optional<StateView> view() {
            return node.replica().view();
        }

        @Override
        public Status status() {
            return node.replica().status();
        }
    }

    @BeforeEach
    void lockIt() {
        node.useNewestFormat();
        for (long lease : List.of(HOLDER, WAITING)) {
            ask(
                    "etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build());
        }
        assertEquals("m/1", lock(HOLDER, Optional.empty(), () -> false));
    }

    @AfterEach
    void stop() {
        callers.shutdownNow();
        node.close();
    }

    private Message ask(String rpc, Message request) {
        return ask(rpc, request, new CallScope(Caller.ANYBODY, Optional.empty(), HeapShare.UNBOUNDED, () -> false));
    }

    private Message ask(String rpc, Message request, CallScope scope) {
        if (api.byRpc(rpc).orElseThrow().serving() instanceof EtcdCall.Serving.Single single) {
            return ((UnaryReply.Whole) single.answer().apply(request, scope)).message();
        }
        throw new IllegalArgumentException(rpc);
    }

    private String lock(long lease, Optional<Duration> deadline, BooleanSupplier over) {
        LockRequest request =
                LockRequest.newBuilder().setName(NAME).setLease(lease).build();
        var scope = new CallScope(
                Caller.ANYBODY, deadline, HeapShare.UNBOUNDED, over, new WaitTime(() -> 0), goneListeners::add);
        return ((LockResponse) ask("v3lockpb.Lock/Lock", request, scope))
                .getKey()
                .toStringUtf8();
    }

    private Future<String> waits(Optional<Duration> deadline, BooleanSupplier over) {
        return callers.submit(() -> lock(WAITING, deadline, over));
    }

    private void unlock() {
        ask(
                "v3lockpb.Lock/Unlock",
                UnlockRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("m/1"))
                        .build());
    }

    private List<String> keys() {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("m/"))
                .setRangeEnd(ByteString.copyFromUtf8("m0"))
                .build();
        return ((RangeResponse) ask("etcdserverpb.KV/Range", all))
                .getKvsList().stream()
                        .map(found -> found.getKey().toStringUtf8())
                        .toList();
    }

    private void awaitKeys(String... keys) {
        await().atMost(PATIENCE).until(() -> keys().equals(List.of(keys)));
    }

    private static String failure(Future<?> call) {
        return String.valueOf(assertThrows(ExecutionException.class, () -> call.get(1, TimeUnit.MINUTES))
                .getCause()
                .getMessage());
    }

    @Test
    void aDeadlineEndsTheWaitAndLeavesNoKey() {
        var waiting = waits(Optional.of(Duration.ofMillis(300)), () -> false);
        assertEquals("etcdserver: request timed out", failure(waiting));
        awaitKeys("m/1");
    }

    @Test
    void aWaiterReadsTheQueueAgainOnlyAfterAChange() {
        int before = link.reads.get();

        var waiting = waits(Optional.empty(), () -> false);

        await().during(Duration.ofMillis(1_500)).atMost(PATIENCE).until(() -> link.reads.get() == before + 1);
        ask(
                "etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(WAITING).build());
        assertEquals("mutex: session is expired", failure(waiting));
    }

    @Test
    void aKeyThatCannotBeDeletedAtOnceIsDeletedLater() {
        var over = new AtomicBoolean();
        var waiting = waits(Optional.empty(), over::get);
        awaitKeys("m/1", "m/2");
        link.refuses = true;
        over.set(true);
        goneListeners.forEach(Runnable::run);
        failure(waiting);
        assertEquals(List.of("m/1", "m/2"), keys());
        link.refuses = false;
        awaitKeys("m/1");
    }

    @Test
    void aKeyThatAppearsAfterTheDeadlineIsDeleted() {
        link.delays = true;
        failure(waits(Optional.of(Duration.ofMillis(200)), () -> false));
        link.delays = false;
        link.delayed.forEach(Runnable::run);
        awaitKeys("m/1");
    }

    /** As when a client loses its connection, and asks again with the lease that it has. */
    @Test
    void aKeyThatANewerCallHasTakenOverIsKept() throws Exception {
        var over = new AtomicBoolean();
        var first = waits(Optional.empty(), over::get);
        awaitKeys("m/1", "m/2");
        int before = link.decided.get();
        var second = waits(Optional.empty(), () -> false);
        await().atMost(PATIENCE).until(() -> link.decided.get() > before);
        over.set(true);
        goneListeners.forEach(Runnable::run);
        failure(first);
        unlock();
        assertEquals("m/2", second.get(1, TimeUnit.MINUTES));
        assertEquals(List.of("m/2"), keys());
    }

    /** This node sees that the lock is free, and not yet that the lease of the next one has ended, too. */
    @Test
    void aNodeThatIsBehindGrantsNothing() {
        var waiting = waits(Optional.empty(), () -> false);
        awaitKeys("m/1", "m/2");
        link.old = node.replica().view();
        unlock();
        Optional<StateView> free = node.replica().view();
        ask(
                "etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(WAITING).build());
        link.old = free;
        assertEquals("mutex: session is expired", failure(waiting));
    }

    private long put(String key, String value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return ((PutResponse) ask("etcdserverpb.KV/Put", put)).getHeader().getRevision();
    }

    /** The value changes, and its history is given up, before the observer looks again. */
    @Test
    void anObserverLearnsWhatACompactionHides() throws Exception {
        List<String> values = new ArrayList<>();
        EtcdExchange exchange = new EtcdExchange() {
            private boolean asked;

            @Override
            @SuppressWarnings("unchecked") // it is what the call asks for
            public <M extends Message> Optional<M> next(M type) {
                Optional<M> request = asked
                        ? Optional.empty()
                        : Optional.of(
                                (M) LeaderRequest.newBuilder().setName(NAME).build());
                asked = true;
                return request;
            }

            @Override
            public void send(Message message) {
                values.add(((LeaderResponse) message).getKv().getValue().toStringUtf8());
                if (values.size() == 1) {
                    put("m/1", "changed");
                    ask(
                            "etcdserverpb.KV/Compact",
                            CompactionRequest.newBuilder()
                                    .setRevision(put("other", ""))
                                    .build());
                }
            }

            @Override
            public void end(EtcdFailure why) {}

            @Override
            public CallScope scope() {
                return new CallScope(Caller.ANYBODY, Optional.empty(), HeapShare.UNBOUNDED, () -> values.size() == 2);
            }
        };
        if (api.byRpc("v3electionpb.Election/Observe").orElseThrow().serving()
                instanceof EtcdCall.Serving.Stream stream) {
            assertEquals("etcdserver: server stopped", failure(callers.submit(() -> stream.serve()
                    .accept(exchange))));
        }
        assertEquals(List.of("", "changed"), values);
    }
}
