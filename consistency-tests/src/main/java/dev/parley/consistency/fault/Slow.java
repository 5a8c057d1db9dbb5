package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.cluster.SlowNetwork;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Delays the connections between nodes. */
final class Slow implements Fault {
    enum Traffic {
        /** All connections are delayed by 10 to 200 ms each way, and let 64 to 1,024 KiB a second through. */
        ALL,
        /**
         * ZooKeeper's connections are delayed by 20 to 60 ms each way. A node then answers requests, also those of other nodes, before the
         * log has reached it, which an even delay never shows.
         */
        ZOOKEEPER
    }

    private static final int DELAY_MILLIS_MIN = 10;
    private static final int DELAY_MILLIS_MAX = 200;
    private static final int KIBIBYTES_MIN = 64;
    private static final int KIBIBYTES_MAX = 1024;
    private static final int ZOOKEEPER_DELAY_MILLIS_MIN = 20;
    private static final int ZOOKEEPER_DELAY_MILLIS_MAX = 60;
    private static final Duration READY_WITHIN = Duration.ofSeconds(6);

    private final Traffic traffic;
    private Optional<SlowNetwork> network = Optional.empty();

    Slow(Traffic traffic) {
        this.traffic = traffic;
    }

    @Override
    public Ability needs() {
        return Ability.SLOW_NETWORK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        return switch (traffic) {
            case ALL -> slowAll(cluster, random);
            case ZOOKEEPER -> slowZooKeeper(cluster, random);
        };
    }

    private String slowAll(Cluster cluster, Random random) {
        int delay = random.nextInt(DELAY_MILLIS_MIN, DELAY_MILLIS_MAX);
        int kibibytes = random.nextInt(KIBIBYTES_MIN, KIBIBYTES_MAX);
        network = Optional.of(cluster.slow(Duration.ofMillis(delay), kibibytes * 1024L));
        return delay + " ms each way, " + kibibytes + " KiB/s";
    }

    private String slowZooKeeper(Cluster cluster, Random random) {
        int delay = random.nextInt(ZOOKEEPER_DELAY_MILLIS_MIN, ZOOKEEPER_DELAY_MILLIS_MAX);
        network = Optional.of(cluster.slowZooKeeper(Duration.ofMillis(delay)));
        // The delay begins by breaking all connections, and the election would otherwise use up most of the fault's
        // time.
        Polling.await(() -> MachineProbe.areReady(cluster.machines()), READY_WITHIN);
        return delay + " ms each way";
    }

    @Override
    public String evidence(Cluster cluster) {
        long bytes = network.map(SlowNetwork::delayedBytes).orElse(0L);
        return bytes == 0 ? "" : bytes + " bytes delayed";
    }

    @Override
    public void end(Cluster cluster) {
        network.ifPresent(SlowNetwork::close);
        network = Optional.empty();
    }
}
