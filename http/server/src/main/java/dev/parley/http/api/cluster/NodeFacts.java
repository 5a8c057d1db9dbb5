package dev.parley.http.api.cluster;

import dev.parley.coordination.failure.FailedConnection;
import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.plugin.Plugins;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.ReplicaConfig;
import dev.parley.store.storage.DiskShortage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** What the API shows of a node beyond its replica. Any thread; answers at once. */
public interface NodeFacts {
    Duration uptime();

    ZooKeeper zookeeper();

    default Voters voters() {
        return Voters.NONE;
    }

    /** Ids of the nodes that are members of the cluster right now, as far as this node sees. */
    Set<String> alive();

    /** Ids of the nodes that do not answer this node's probes, long before they cease to be {@link #alive}. */
    Set<String> suspected();

    /** The suspected nodes, the nodes whose reports have expired, and the nodes whose disks have stalled, which may include this node. */
    default Set<String> unavailable() {
        return suspected();
    }

    /** Empty until the node has checked its disk for the first time. */
    default Optional<DiskStatus> ownDisk() {
        return Optional.empty();
    }

    default boolean isDiskStalled() {
        return ownDisk().filter(disk -> disk.state().isStalled()).isPresent();
    }

    /** Empty for a server that has no data directory. */
    default Optional<DiskMonitor> diskMonitor() {
        return Optional.empty();
    }

    /** The size of the committed transactions that this node's ZooKeeper server has not written yet. */
    default long unwrittenBytes() {
        return 0;
    }

    default long droppedLogLines() {
        return 0;
    }

    /** What this node does to get the tables of another one; empty when it needs none. */
    default Optional<Rebuild> rebuild() {
        return Optional.empty();
    }

    /** What keeps this node from joining its cluster, in words; empty once it has joined. */
    default String waitingFor() {
        return "";
    }

    default List<FailedConnection> connectionFailures() {
        return List.of();
    }

    /** Empty for a server without a node. */
    default Optional<RecentRefusals> recentRefusals() {
        return Optional.empty();
    }

    /** This node's values of the settings that should agree between nodes. None of them is secret. */
    default Map<String, String> sharedSettings() {
        return Map.of();
    }

    default List<HistoryConflict> historyConflicts() {
        return List.of();
    }

    /** Where damaged tables were renamed to, as far as this process knows. */
    default List<String> setAside() {
        return List.of();
    }

    /** Why this node refuses writes that take space; empty while its disk has enough. */
    default Optional<DiskShortage> diskShortage() {
        return Optional.empty();
    }

    /** The disk that holds the state; empty while there is none. */
    default Optional<DiskSpace> diskSpace() {
        return Optional.empty();
    }

    /** Whether the node refuses clients on other machines, because it lacks TLS or enforced access control. */
    default boolean isExposed() {
        return false;
    }

    /** See {@code PublishedSecret}. */
    default boolean acceptsPublishedSecret() {
        return false;
    }

    /** Size of the files in which this node keeps the state; 0 when it has none. */
    default long tableBytes() {
        return 0;
    }

    /** Damage that a scrub or a merge has found in the tables that this node still uses. */
    default Optional<String> tableDamage() {
        return Optional.empty();
    }

    /** How many digest mismatches this node's ZooKeeper server has found while it served; 0 if the node has no server. */
    default long zookeeperDigestMismatches() {
        return 0;
    }

    /** The format level at which the operator holds this node with {@code cluster.format-level-max}, if any. */
    default OptionalInt formatLevelMax() {
        return OptionalInt.empty();
    }

    /** The largest log entry that ZooKeeper accepts; empty until the node has found that out. */
    default OptionalInt entryBytesMax() {
        return OptionalInt.empty();
    }

    /** Untrimmed bytes at which the log is full, see {@link ReplicaConfig#isNearlyFull}. */
    default long logBytesMax() {
        return Long.MAX_VALUE;
    }

    /** Whether the log has grown so far that it has no room for the writes of clients. */
    default boolean isLogFull(Replica.Status status) {
        return ReplicaConfig.isNearlyFull(status.logBytesLive(), logBytesMax());
    }

    /**
     * The way to another node's tables.
     *
     * @param state {@code waiting} or {@code fetching}
     * @param why for people
     * @param from the other node's URL; empty while it waits
     * @param bytes that came in this round
     * @param bytesTotal of the whole snapshot, of which some may be here already
     */
    record Rebuild(String state, String why, String from, long bytes, long bytesTotal) {
        public static Rebuild waiting(String why) {
            return new Rebuild("waiting", why, "", 0, 0);
        }
    }

    record DiskSpace(long freeBytes, long totalBytes) {}

    /**
     * @param state {@code connected}, {@code suspended} or {@code lost}
     * @param mode {@code embedded} or {@code external}
     */
    record ZooKeeper(String state, String mode) {}

    default Plugins plugins() {
        return Plugins.NONE;
    }
}
