package dev.parley.store.replica;

import dev.parley.store.data.MemoryBudget;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * The identity of a replica, its bounds and its periods.
 *
 * @param node name of this node, unique in the cluster
 * @param url where other nodes and clients reach this node
 * @param pipeline bounds of what is in flight to the log
 * @param waiting bounds of what waits inside the node
 * @param logBytesMax untrimmed bytes at which the log is full; commands of clients are refused from four fifths of it on,
 *     so that there is room for the commands that trim it
 * @param timing periods and timeouts
 * @param history how much of it the leader keeps
 * @param expectedNodes how many nodes the cluster is meant to begin with, from 1
 * @param formatLevelMax the level at which the operator holds the cluster, so that an upgrade can be reverted
 */
public record ReplicaConfig(
        String node,
        String url,
        Pipelining pipeline,
        Waiting waiting,
        long logBytesMax,
        Timing timing,
        History history,
        int expectedNodes,
        OptionalInt formatLevelMax) {

    /**
     * Bounds of what is in flight to the log. Small batches for a distant log may exceed the first two, see {@link
     * Pipeline#hasRoomForOverdueBatch}.
     *
     * @param batchesInFlightMax batches that were sent and that the log has not answered, from 1
     * @param batchesUnresolvedMax batches that have a number and are not applied here yet, from 1
     * @param barriersUnresolvedMax of those, the empty ones that only reads wait for, from 1
     * @param batchBytesMax bytes of a batch; a single command may be larger
     */
    public record Pipelining(
            int batchesInFlightMax, int batchesUnresolvedMax, int barriersUnresolvedMax, int batchBytesMax) {
        /** Up to 356 entries count as untrimmed however fast the tables are written. Larger ones would have a bulk load wait for the log. */
        public static final Pipelining DEFAULT = new Pipelining(4, 16, 1, 96 << 10);
    }

    /**
     * Bounds of what waits inside the node; one more is refused.
     *
     * @param submissionsMax commands that wait to be proposed
     * @param submissionBytesMax their bytes together
     * @param readsMax reads that wait for a barrier or a revision
     * @param interestsMax waits for a change
     */
    public record Waiting(int submissionsMax, long submissionBytesMax, int readsMax, int interestsMax) {
        public static final Waiting DEFAULT = new Waiting(16_384, MemoryBudget.WRITE_QUEUE.bytes(), 16_384, 65_536);
    }

    /**
     * Periods and timeouts.
     *
     * @param pollEvery how often the log is asked for new entries when no hint says that there are any
     * @param dutiesEvery how often a busy node checks the agreed state for duties, such as claiming the leadership. Each duty has a longer
     *     period of its own.
     * @param absenceGrace how long requests keep waiting once the log is out of reach, before they are refused
     * @param lagMax how old the state of a leader may be, and how long the owner thread may be silent before the node counts as
     *     not ready
     * @param staleWithoutLogAfter how long a starting node tries to reach the log before it serves stale reads without it
     */
    public record Timing(
            Duration pollEvery,
            Duration dutiesEvery,
            Duration absenceGrace,
            Duration lagMax,
            Duration staleWithoutLogAfter) {
        public static final Timing DEFAULT = new Timing(
                Duration.ofMillis(250),
                Duration.ofMillis(100),
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                Duration.ofSeconds(3));
    }

    /**
     * The leader compacts history that is older than {@code age} or more than {@code revisions} back. All nodes should have the
     * same values, because any of them may lead.
     *
     * @param age by the agreed clock, which stands still while there is no leader; zero keeps history of any age
     * @param revisions zero keeps any number of them
     */
    public record History(Duration age, long revisions) {
        public static final History ALL = new History(Duration.ZERO, 0);
    }

    public ReplicaConfig {
        if (node.isEmpty()) {
            throw new IllegalArgumentException("a node needs a name");
        }
    }

    public static ReplicaConfig of(String node, String url) {
        return new ReplicaConfig(
                node,
                url,
                Pipelining.DEFAULT,
                Waiting.DEFAULT,
                64L << 20,
                Timing.DEFAULT,
                History.ALL,
                1,
                OptionalInt.empty());
    }

    /** Whether commands of clients are refused while so many bytes of the log are untrimmed. */
    public static boolean isNearlyFull(long logBytes, long logBytesMax) {
        return logBytes >= logBytesMax / 5 * 4;
    }

    public ReplicaConfig withTiming(Timing changed) {
        return new ReplicaConfig(
                node, url, pipeline, waiting, logBytesMax, changed, history, expectedNodes, formatLevelMax);
    }

    public ReplicaConfig withWaiting(Waiting changed) {
        return new ReplicaConfig(
                node, url, pipeline, changed, logBytesMax, timing, history, expectedNodes, formatLevelMax);
    }

    public ReplicaConfig withLogBytesMax(long changed) {
        return new ReplicaConfig(node, url, pipeline, waiting, changed, timing, history, expectedNodes, formatLevelMax);
    }

    public ReplicaConfig withHistory(History changed) {
        return new ReplicaConfig(
                node, url, pipeline, waiting, logBytesMax, timing, changed, expectedNodes, formatLevelMax);
    }

    public ReplicaConfig withExpectedNodes(int changed) {
        return new ReplicaConfig(node, url, pipeline, waiting, logBytesMax, timing, history, changed, formatLevelMax);
    }

    public ReplicaConfig withFormatLevelMax(OptionalInt changed) {
        return new ReplicaConfig(node, url, pipeline, waiting, logBytesMax, timing, history, expectedNodes, changed);
    }
}
