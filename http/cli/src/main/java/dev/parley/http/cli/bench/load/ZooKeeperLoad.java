package dev.parley.http.cli.bench.load;

import dev.parley.coordination.zookeeper.connection.PlainClient;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** The same puts and gets by a client of ZooKeeper itself, with several requests under way in each session. */
public final class ZooKeeperLoad {
    private static final int REQUESTS_PER_SESSION = 16;
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(20);
    private static final String ROOT = "/bench";

    private final BenchPlan plan;
    private final LongSupplier nanos;
    private final long endNanos;
    private final AtomicInteger filled = new AtomicInteger();
    private final Semaphore ended = new Semaphore(0);

    private ZooKeeperLoad(BenchPlan plan, LongSupplier nanos, long startNanos) {
        this.plan = plan;
        this.nanos = nanos;
        this.endNanos = startNanos + plan.warmup().plus(plan.duration()).toNanos();
    }

    /** A session, whose answers come on one thread. */
    private final class Session {
        private final PlainClient client;
        private final byte[] value = new byte[plan.valueBytes()];
        private final Tally tally;

        Session(PlainClient client, Tally tally) {
            this.client = client;
            this.tally = tally;
        }

        void next() {
            long now = nanos.getAsLong();
            if (now >= endNanos || plan.workload() == Workload.FILL && filled.get() >= plan.keys()) {
                ended.release();
                return;
            }
            PlainClient.Answer answer = succeeded -> {
                if (succeeded) {
                    tally.succeeded(now, nanos.getAsLong(), 1);
                } else {
                    tally.failed("request", 1);
                }
                next();
            };
            switch (plan.workload()) {
                case FILL -> client.create(path(filled.getAndIncrement() % plan.keys()), value, answer);
                case PUT -> client.set(path(ThreadLocalRandom.current().nextInt(plan.keys())), value, answer);
                case GET -> client.syncAndGet(path(ThreadLocalRandom.current().nextInt(plan.keys())), answer);
                default ->
                    throw new IllegalArgumentException(
                            "the comparison with ZooKeeper does not support the workload " + plan.workload());
            }
        }

        private static String path(int key) {
            return ROOT + "/" + key;
        }
    }

    /**
     * @param plan a put, a get, or the fill before them; all sessions are with its first target
     * @param secret of the cluster that the servers belong to
     */
    public static BenchReport run(BenchPlan plan, String secret, LongSupplier nanos) {
        String server = plan.targets().getFirst().getHostString() + ":"
                + plan.targets().getFirst().getPort();
        List<PlainClient> clients = new ArrayList<>();
        List<Tally> tallies = new ArrayList<>();
        try {
            for (int first = 0; first < plan.connections(); first += REQUESTS_PER_SESSION) {
                clients.add(PlainClient.connect(server, secret, CONNECTED_WITHIN));
            }
            var made = new Semaphore(0);
            clients.getFirst().create(ROOT, new byte[0], succeeded -> made.release());
            made.acquire();
            long start = nanos.getAsLong();
            var load = new ZooKeeperLoad(plan, nanos, start);
            for (PlainClient client : clients) {
                tallies.add(new Tally(start + plan.warmup().toNanos()));
                Session session = load.new Session(client, tallies.getLast());
                for (int i = 0; i < load.requests(clients.size()); i++) {
                    session.next();
                }
            }
            load.ended.acquire(load.requests(clients.size()) * clients.size());
            return Bench.report(plan, tallies, nanos.getAsLong() - start);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped", stopped);
        } finally {
            clients.forEach(PlainClient::close);
        }
    }

    private int requests(int sessions) {
        return Math.max(1, plan.connections() / sessions);
    }
}
