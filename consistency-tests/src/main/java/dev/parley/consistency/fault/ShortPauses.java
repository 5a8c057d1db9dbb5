package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses one node many times for up to 40 ms, as a garbage collector or a busy host does. No timeout ends during such a pause, so the
 * node resumes in the middle of its work, and gets old responses together with new requests.
 *
 * <p>A request between nodes takes less than a millisecond, so few pauses would interrupt one by chance. Each pause therefore begins while
 * ZooKeeper's leader stands still for a moment, when the node is certain to be waiting for responses.
 */
final class ShortPauses implements Fault {
    private static final int MILLIS_MIN = 5;
    private static final int MILLIS_MAX = 40;

    /** Fewer pauses say little about a race. */
    private static final int PAUSES_MIN = 3;

    private CompletableFuture<Integer> pauses = CompletableFuture.completedFuture(0);
    private volatile boolean isActive;

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Machine> running =
                cluster.machines().stream().filter(ShortPauses::isRunning).toList();
        if (running.isEmpty()) {
            throw new ClusterException("no node is running");
        }
        Optional<Machine> leader =
                running.stream().filter(Machine::leadsZooKeeper).findFirst();
        List<Machine> followers = running.stream()
                .filter(node -> !leader.equals(Optional.of(node)))
                .toList();
        // Nothing is committed while the leader is paused, so the leader never falls behind and is the less promising
        // victim.
        List<Machine> candidates = random.nextInt(3) == 0 || followers.isEmpty() ? running : followers;
        Machine node = candidates.get(random.nextInt(candidates.size()));
        // The number of pauses depends on timing, and must not change the choices of later faults.
        var lengths = new Random(random.nextLong());
        isActive = true;
        pauses = CompletableFuture.supplyAsync(
                () -> pauseRepeatedly(node, leader.filter(other -> !other.equals(node)), lengths),
                Thread.ofPlatform().daemon().name("short-pauses")::start);
        return node.name();
    }

    private static boolean isRunning(Machine machine) {
        return machine.state() == Machine.State.RUNNING;
    }

    private int pauseRepeatedly(Machine node, Optional<Machine> leader, Random lengths) {
        int count = 0;
        // A fault that was joined to this one may take a node away.
        while ((isActive || count < PAUSES_MIN) && isRunning(node)) {
            Optional<Machine> peer = leader.filter(ShortPauses::isRunning);
            peer.ifPresent(Machine::pause);
            try {
                node.pause();
            } finally {
                peer.ifPresent(Machine::resume);
            }
            sleep(lengths);
            node.resume();
            count++;
            sleep(lengths);
        }
        return count;
    }

    private static void sleep(Random lengths) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(lengths.nextInt(MILLIS_MIN, MILLIS_MAX + 1)));
    }

    @Override
    public String evidence(Cluster cluster) {
        int count = finish();
        return count < PAUSES_MIN ? "" : count + " pauses";
    }

    @Override
    public void end(Cluster cluster) {
        finish();
    }

    private int finish() {
        isActive = false;
        return pauses.exceptionally(failed -> 0).join();
    }
}
