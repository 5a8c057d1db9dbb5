package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.parley.http.cli.bench.load.GrpcClient.Connection;
import dev.parley.http.etcd.message.CompactionRequest;
import dev.parley.http.etcd.message.Compare;
import dev.parley.http.etcd.message.HeaderResponse;
import dev.parley.http.etcd.message.LeaseGrantRequest;
import dev.parley.http.etcd.message.LeaseGrantResponse;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.LeaseKeepAliveResponse;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.etcd.message.RequestOp;
import dev.parley.http.etcd.message.TxnRequest;
import dev.parley.http.etcd.message.TxnResponse;
import dev.parley.http.etcd.message.WatchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * The calls that a Kubernetes API server makes, by gRPC. Each client is a closed loop. Of 100 operations,
 *
 * <ul>
 *   <li>40 update a pod of 2 to 10 kB with a guarded transaction: compare the mod revision, then put, else get,
 *   <li>30 renew a node's Lease object of 500 bytes with the same transaction,
 *   <li>25 get a pod, and
 *   <li>5 renew an etcd lease.
 * </ul>
 *
 * <p>With 10,000 pods, every 5,000th operation lists all pods at one revision in pages of 500, and every 10,000th compacts the history up
 * to the time of the previous compaction. These intervals count operations instead of seconds, so a faster store does not get a lighter mix.
 * Clients pause while the {@linkplain KubernetesWatches watches} are far behind, so a store gains nothing by postponing events.
 */
final class KubernetesLoad {
    private static final int PAGE_KEYS = 500;
    private static final int PENDING_EVENTS_MAX = 2_000;
    private static final int INTERVAL_MIN = 100;
    private static final long LEASE_TTL_SECONDS = 60;

    /** What is timed separately. An event is timed from the start of its write, and is not an operation. */
    private enum Kind {
        UPDATE,
        RENEW,
        GET,
        KEEP_ALIVE,
        LIST,
        COMPACT,
        EVENT
    }

    private final BenchPlan plan;
    private final LongSupplier nanos;
    private final GrpcClient client;
    private final SplittableRandom random;
    private final KubernetesObjects objects;
    private final KubernetesWatches watches;
    private final ArrayDeque<Connection> idleClients = new ArrayDeque<>();
    private final Map<Kind, Histogram> latencyByKind = new EnumMap<>(Kind.class);
    private final int compactionInterval;

    private Tally tally = new Tally(Long.MAX_VALUE);
    private long measureFrom = Long.MAX_VALUE;
    private long measureUntil = Long.MAX_VALUE;
    private boolean isWatching;
    private long lastResponseAt;
    private long started;
    private int nextToCreate;
    private long leaseId;
    private long newestRevision;
    private long nextCompactionRevision;
    private int listsInFlight;
    private boolean isCompactionDue;
    private boolean isCompacting;

    private KubernetesLoad(BenchPlan plan, long seed, LongSupplier nanos, GrpcClient client) {
        this.plan = plan;
        this.nanos = nanos;
        this.client = client;
        random = new SplittableRandom(seed);
        objects = new KubernetesObjects(plan.keys(), random.split());
        watches = new KubernetesWatches(this::fail, sentAt -> time(Kind.EVENT, sentAt, nanos.getAsLong()));
        compactionInterval = Math.max(INTERVAL_MIN, plan.keys());
    }

    static BenchReport run(BenchPlan plan, long seed, LongSupplier nanos, ServerMeter meter) {
        try (var client = new GrpcClient()) {
            var load = new KubernetesLoad(plan, seed, nanos, client);
            load.prepare();
            meter.start();
            load.measure();
            meter.stop();
            return Bench.report(plan, List.of(load.tally), 0).with(load.latencyByKind);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private void prepare() throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (InetSocketAddress target : plan.targets()) {
            connections.add(client.connect(target));
        }
        for (int i = 0; i < plan.connections(); i++) {
            idleClients.add(connections.get(i % connections.size()));
        }
        // An object that an earlier run has left fails the comparison, and the response then tells its revision.
        require("create the objects", () -> {
            while (nextToCreate < objects.count() && !idleClients.isEmpty()) {
                update(new Operation(Kind.UPDATE), nextToCreate++);
            }
            return areAllIdle();
        });
        var grant = new Operation(Kind.KEEP_ALIVE);
        var request = LeaseGrantRequest.newBuilder().setTTL(LEASE_TTL_SECONDS).build();
        grant.call(GrpcClient.LEASE_GRANT, request, LeaseGrantResponse.parser(), response -> {
            leaseId = response.getID();
            grant.end(leaseId != 0);
        });
        require("grant a lease", this::areAllIdle);
        client.connect(plan.targets().getFirst()).stream(
                GrpcClient.WATCH,
                KubernetesWatches.requests(newestRevision + 1),
                WatchResponse.parser(),
                watches::receive,
                () -> fail("watch stream ended"));
        require("create the watches", watches::areCreated);
        isWatching = true;
        nextCompactionRevision = newestRevision;
    }

    private void require(String step, BooleanSupplier isDone) throws IOException {
        await(() -> !tally.failures().isEmpty() || isDone.getAsBoolean());
        if (!tally.failures().isEmpty()) {
            throw new IOException("the store did not " + step + ": " + tally.failures());
        }
    }

    /** Counts a failure and returns early if the store stops responding. */
    private void await(BooleanSupplier isDone) throws IOException {
        while (!isDone.getAsBoolean()) {
            if (client.isStalled()) {
                fail("no response");
                return;
            }
            client.poll();
        }
    }

    private boolean areAllIdle() {
        return idleClients.size() == plan.connections();
    }

    private void measure() throws IOException {
        measureFrom = nanos.getAsLong() + plan.warmup().toNanos();
        measureUntil = measureFrom + plan.duration().toNanos();
        tally = new Tally(measureFrom);
        while (nanos.getAsLong() < measureUntil) {
            while (!idleClients.isEmpty() && watches.pendingEvents() < PENDING_EVENTS_MAX) {
                startNext();
            }
            client.poll();
        }
        await(() -> areAllIdle() && watches.pendingEvents() <= 0);
        watches.verify();
    }

    private void startNext() {
        started++;
        isCompactionDue |= started % compactionInterval == 0;
        // A list in flight may read at a revision that the compaction would remove.
        if (isCompactionDue && !isCompacting && listsInFlight == 0) {
            compact(new Operation(Kind.COMPACT));
            return;
        }
        if (started % (compactionInterval / 2) == compactionInterval / 4 && !isCompactionDue) {
            listsInFlight++;
            list(new Operation(Kind.LIST), ByteString.copyFromUtf8(KubernetesObjects.PODS), 0, 0);
            return;
        }
        int percentile = random.nextInt(100);
        if (percentile < 40) {
            update(new Operation(Kind.UPDATE), objects.randomPod());
        } else if (percentile < 70) {
            update(new Operation(Kind.RENEW), objects.randomLease());
        } else if (percentile < 95) {
            get(new Operation(Kind.GET), objects.randomPod());
        } else {
            keepAlive(new Operation(Kind.KEEP_ALIVE));
        }
    }

    private void update(Operation operation, int object) {
        ByteString key = objects.key(object);
        long expected = objects.revision(object);
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(expected))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(key).setValue(objects.value(object, operation.sentAt))))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        operation.call(GrpcClient.TXN, request, TxnResponse.parser(), response -> {
            long revision = response.getHeader().getRevision();
            newestRevision = Math.max(newestRevision, revision);
            if (response.getSucceeded()) {
                expectEvents(object, revision);
            } else if (response.getResponsesCount() == 1) {
                revision = modRevision(response.getResponses(0).getResponseRange());
            }
            objects.seenAt(object, revision);
            operation.end(response.getResponsesCount() == 1 && revision > expected);
        });
    }

    private void expectEvents(int object, long revision) {
        if (isWatching && objects.isPod(object)) {
            watches.podWritten(object, revision);
        } else if (isWatching) {
            watches.leaseWritten(revision);
        }
    }

    private static long modRevision(RangeResponse response) {
        return response.getKvsCount() == 1 ? response.getKvs(0).getModRevision() : 0;
    }

    private void get(Operation operation, int pod) {
        long known = objects.revision(pod);
        operation.call(
                GrpcClient.RANGE,
                RangeRequest.newBuilder().setKey(objects.key(pod)).build(),
                RangeResponse.parser(),
                response -> operation.end(modRevision(response) >= known));
    }

    private void keepAlive(Operation operation) {
        operation.call(
                GrpcClient.LEASE_KEEP_ALIVE,
                LeaseKeepAliveRequest.newBuilder().setID(leaseId).build(),
                LeaseKeepAliveResponse.parser(),
                response -> operation.end(response.getTTL() > 0));
    }

    /** @param revision zero for the first page */
    private void list(Operation operation, ByteString from, long revision, int listed) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(KubernetesObjects.endOf(KubernetesObjects.PODS))
                .setRevision(revision)
                .setLimit(PAGE_KEYS)
                .build();
        operation.call(GrpcClient.RANGE, request, RangeResponse.parser(), page -> {
            int total = listed + page.getKvsCount();
            if (page.getMore() && page.getKvsCount() > 0) {
                ByteString next = page.getKvsList().getLast().getKey().concat(ByteString.copyFrom(new byte[1]));
                list(operation, next, revision == 0 ? page.getHeader().getRevision() : revision, total);
            } else {
                // An earlier run may have left more pods than this one uses.
                operation.end(total >= objects.pods());
            }
        });
    }

    private void compact(Operation operation) {
        var request = CompactionRequest.newBuilder().setRevision(nextCompactionRevision);
        nextCompactionRevision = newestRevision;
        isCompactionDue = false;
        isCompacting = true;
        operation.call(GrpcClient.COMPACT, request.build(), HeaderResponse.parser(), response -> operation.end(true));
    }

    private void fail(String what) {
        tally.failed(what, 1);
    }

    private void time(Kind kind, long sentAt, long now) {
        if (now >= measureFrom && now <= measureUntil) {
            latencyByKind.computeIfAbsent(kind, first -> new Histogram(3)).recordValue((now - sentAt) / 1000);
        }
    }

    /** Occupies an idle client until it ends. */
    private final class Operation {
        private final Kind kind;
        private final Connection connection = idleClients.remove();
        private final long sentAt = nanos.getAsLong();

        Operation(Kind kind) {
            this.kind = kind;
        }

        <T> void call(String path, MessageLite request, Parser<T> parser, Consumer<T> succeeded) {
            connection.call(path, request, parser, response -> {
                lastResponseAt = nanos.getAsLong();
                if (response.isPresent()) {
                    succeeded.accept(response.get());
                } else {
                    fail(BenchReport.name(kind) + " failed");
                    release();
                }
            });
        }

        void end(boolean isCorrect) {
            if (!isCorrect) {
                fail(BenchReport.name(kind) + " had a wrong response");
            } else if (lastResponseAt <= measureUntil) {
                tally.succeeded(sentAt, lastResponseAt, 1);
                time(kind, sentAt, lastResponseAt);
            }
            release();
        }

        private void release() {
            idleClients.add(connection);
            if (kind == Kind.LIST) {
                listsInFlight--;
            } else if (kind == Kind.COMPACT) {
                isCompacting = false;
            }
        }
    }
}
