package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.DiskDelays;
import dev.parley.consistency.cluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Adds 300 ms to every fsync of every node, as throttled cloud volumes do. */
public final class SlowDisks implements Fault {
    private static final Duration DELAY = Duration.ofMillis(300);

    private List<DiskDelays> slowed = List.of();

    @Override
    public Ability needs() {
        return Ability.DISK_DELAYS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        slowed = cluster.machines().stream().map(Machine::diskDelays).toList();
        slowed.forEach(disk -> disk.slowFsyncs(DELAY));
        return "all nodes";
    }

    @Override
    public String evidence(Cluster cluster) {
        List<Integer> counts =
                slowed.stream().map(disk -> disk.delayedCalls().size()).toList();
        return counts.contains(0)
                ? ""
                : counts.stream().mapToInt(Integer::intValue).sum() + " fsyncs were delayed by " + DELAY.toMillis()
                        + " ms";
    }

    @Override
    public void end(Cluster cluster) {
        slowed.forEach(DiskDelays::heal);
        slowed = List.of();
    }
}
