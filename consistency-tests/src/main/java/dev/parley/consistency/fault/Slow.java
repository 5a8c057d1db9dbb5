package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.SlowNetwork;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Delays what nodes say to each other by 10 to 200 ms each way, and lets 64 to 1,024 KiB a second through. */
final class Slow implements Fault {
    private static final int DELAY_MILLIS_MIN = 10;
    private static final int DELAY_MILLIS_MAX = 200;
    private static final int KIBIBYTES_MIN = 64;
    private static final int KIBIBYTES_MAX = 1024;

    private Optional<SlowNetwork> network = Optional.empty();

    @Override
    public Ability needs() {
        return Ability.SLOW_NETWORK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        int delay = random.nextInt(DELAY_MILLIS_MIN, DELAY_MILLIS_MAX);
        int kibibytes = random.nextInt(KIBIBYTES_MIN, KIBIBYTES_MAX);
        network = Optional.of(cluster.slow(Duration.ofMillis(delay), kibibytes * 1024L));
        return delay + " ms each way, " + kibibytes + " KiB/s";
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
