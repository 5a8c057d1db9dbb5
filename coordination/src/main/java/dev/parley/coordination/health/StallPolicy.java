package dev.parley.coordination.health;

import dev.parley.store.disk.FileKind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides whether this node's disk has stalled, and whether the node steps aside. It does no I/O and reads no clock. One thread uses it.
 *
 * <p>A disk has stalled when a call to an essential file exceeds the timeout, when ZooKeeper's unwritten transactions exceed their limit,
 * or when the replica's thread has been blocked for several timeouts. The last signal covers what no timer sees, such as a query of the
 * free space.
 *
 * <p>A node steps aside by cutting itself off from ZooKeeper. To the other nodes, and to its own components, that looks like a network
 * partition. The code that handles partitions therefore stops the node's processes, moves them, and elects other leaders.
 *
 * <p>Stepping aside only helps if other nodes can take over. The decision is made anew from each observation, so a node that has stepped
 * aside resumes trying as soon as the others need it.
 */
public final class StallPolicy {
    /** The replica also waits for merges on a healthy disk, so it gets this many timeouts. */
    static final int REPLICA_TIMEOUTS = 5;

    /** A former leader stays away at least this long, so that it cannot win the election that replaces it. */
    static final Duration ASIDE_MIN = Duration.ofSeconds(1);

    /** A longer gap between two observations means that the whole process was paused, which is not the disk's fault. */
    static final Duration PAUSE_MIN = Duration.ofMillis(500);

    /**
     * @param oldestCalls the age of the oldest unfinished call of each kind
     * @param replicaSilence how long the replica's thread has made no progress
     * @param unwrittenBytes the committed transactions that this node's ZooKeeper server has not written yet
     */
    public record Observation(Map<FileKind, Duration> oldestCalls, Duration replicaSilence, long unwrittenBytes) {}

    /**
     * @param healthy the other nodes that have been ready recently and whose disks work
     * @param voters the nodes whose ZooKeeper servers vote; empty with an external ZooKeeper
     */
    public record Cluster(String self, Set<String> healthy, Set<String> voters) {
        boolean hasMajorityWithoutSelf() {
            return !voters.contains(self)
                    || 2 * voters.stream().filter(healthy::contains).count() > voters.size();
        }
    }

    /**
     * @param stalledFiles includes the kinds that are not essential
     * @param leavesQuorum whether the node's ZooKeeper server must neither lead nor follow
     */
    public record Decision(DiskStatus.State state, Set<FileKind> stalledFiles, boolean leavesQuorum) {
        /** Whether the node must not be connected to ZooKeeper. */
        public boolean disconnects() {
            return state == DiskStatus.State.STEPPED_ASIDE;
        }
    }

    private final long timeoutNanos;
    private final long unwrittenBytesMax;
    private long observedNanos;
    private long runningSinceNanos;
    private long asideSinceNanos;
    private boolean backlogExceeded;
    private Decision last = new Decision(DiskStatus.State.WORKING, Set.of(), false);

    public StallPolicy(Duration timeout, long unwrittenBytesMax, long nowNanos) {
        this.timeoutNanos = timeout.toNanos();
        this.unwrittenBytesMax = unwrittenBytesMax;
        this.observedNanos = nowNanos;
        this.runningSinceNanos = nowNanos;
    }

    /** @param cluster is asked only during a stall */
    public Decision decide(Observation seen, Supplier<Cluster> cluster, long nowNanos) {
        boolean wasPaused = nowNanos - observedNanos > PAUSE_MIN.toNanos();
        observedNanos = nowNanos;
        if (wasPaused) {
            runningSinceNanos = nowNanos;
        }
        // The server cannot rejoin before it has written its whole backlog.
        backlogExceeded = seen.unwrittenBytes() > (backlogExceeded ? 0 : unwrittenBytesMax);
        Decision next = decide(seen, cluster);
        if (next.disconnects() && !last.disconnects()) {
            asideSinceNanos = nowNanos;
        }
        boolean staysAside =
                last.disconnects() && !next.disconnects() && nowNanos - asideSinceNanos < ASIDE_MIN.toNanos();
        if (!staysAside) {
            last = next;
        }
        return last;
    }

    private Decision decide(Observation seen, Supplier<Cluster> currentCluster) {
        Set<FileKind> stalled = exceeding(timeoutNanos, seen);
        if (backlogExceeded) {
            // Only a majority without this server can have committed the backlog, whatever the reports say.
            stalled.add(FileKind.ZOOKEEPER);
            return new Decision(DiskStatus.State.STEPPED_ASIDE, stalled, true);
        }
        if (!hasEssential(stalled)) {
            boolean slow = hasEssential(exceeding(timeoutNanos / 2, seen));
            return new Decision(slow ? DiskStatus.State.SLOW : DiskStatus.State.WORKING, stalled, false);
        }
        Cluster cluster = currentCluster.get();
        boolean serverCanLeave = cluster.hasMajorityWithoutSelf();
        // A server that the majority needs keeps voting. If its own files work, another node can still take over the
        // rest.
        boolean stepsAside = !cluster.healthy().isEmpty() && (serverCanLeave || !stalled.contains(FileKind.ZOOKEEPER));
        return new Decision(
                stepsAside ? DiskStatus.State.STEPPED_ASIDE : DiskStatus.State.STALLED,
                stalled,
                stepsAside && serverCanLeave);
    }

    private Set<FileKind> exceeding(long limitNanos, Observation seen) {
        Set<FileKind> kinds = EnumSet.noneOf(FileKind.class);
        seen.oldestCalls().forEach((kind, age) -> {
            if (blamedNanos(kind, age) >= limitNanos) {
                kinds.add(kind);
            }
        });
        if (blamedNanos(FileKind.TABLES, seen.replicaSilence()) >= REPLICA_TIMEOUTS * limitNanos) {
            kinds.add(FileKind.TABLES);
        }
        return kinds;
    }

    /** A pause of the process does not count toward a stall, but does not end a known stall either. */
    private long blamedNanos(FileKind kind, Duration age) {
        return last.stalledFiles().contains(kind)
                ? age.toNanos()
                : Math.min(age.toNanos(), observedNanos - runningSinceNanos);
    }

    private static boolean hasEssential(Set<FileKind> kinds) {
        return !kinds.isEmpty() && kinds.stream().anyMatch(FileKind::isEssential);
    }
}
