package dev.parley.coordination.zookeeper.server;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.jmx.MBeanRegistry;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * ZooKeeper's settings that hold for the whole JVM. It reads most of them once, when its classes are loaded, so {@link
 * #apply()} comes before the first use of any of its classes, server or client.
 */
public final class JvmSettings {
    /** Largest packet of either side. Far above a batch; an oversized request would cut the connection. */
    public static final int PACKET_BYTES_MAX = 8 << 20;

    /** What path, ACL and envelope of an append may add to its content, generously. */
    public static final int PACKET_OVERHEAD_BYTES = 16 << 10;

    private static final String SNAPSHOT_LIMIT = "zookeeper.snapSizeLimitInKb";

    /** Ten of the largest batches. */
    private static final long SNAPSHOT_LIMIT_KB_MIN = 1_024;

    /**
     * Without these, acknowledged writes can be lost; a -D on the command line does not change them. {@link DurableSnapLog} pads the logs
     * itself, and must know when a new one begins. A member that once copied a snapshot has a gap in its logs, so no follower gets them
     * (ZOOKEEPER-2846).
     */
    private static final Map<String, String> SAFETY = Map.of(
            "jute.maxbuffer", Integer.toString(PACKET_BYTES_MAX),
            "zookeeper.db.autocreate", "false",
            "zookeeper.snapshot.trust.empty", "false",
            "zookeeper.forceSync", "yes",
            "zookeeper.preAllocSize", "0",
            "zookeeper.txnLogSizeLimitInKb", "-1",
            "zookeeper.snapshotSizeFactor", "-1",
            "zookeeper.admin.enableServer", "false",
            "zookeeper.4lw.commands.whitelist", "");

    /** What keeps heap, disk and start small. A -D on the command line wins. */
    private static final Map<String, String> TUNING = Map.ofEntries(
            Map.entry("zookeeper.snapCount", "50000"),
            Map.entry(SNAPSHOT_LIMIT, "32768"),
            // Every entry is read once by each node through its own server: nothing to gain from caching answers.
            Map.entry("zookeeper.maxResponseCacheSize", "0"),
            Map.entry("zookeeper.maxGetChildrenResponseCacheSize", "0"),
            // A handful of clients: every hand-over between threads costs more than it gives. A fifth less CPU an
            // append.
            Map.entry("zookeeper.nio.numSelectorThreads", "1"),
            Map.entry("zookeeper.nio.numWorkerThreads", "0"),
            Map.entry("zookeeper.commitProcessor.numWorkerThreads", "0"),
            Map.entry("zookeeper.fastleader.maxNotificationInterval", "1000"),
            // A member whose host is gone answers nothing at all, and an election waits for that one after the other.
            Map.entry("zookeeper.cnxTimeout", "1000"),
            // Closing a TLS socket waits for a blocked write, which lasts for as long as the peer is silent. The
            // threads that notice the silence and then vote must therefore neither write to that socket nor close it.
            Map.entry("zookeeper.learner.asyncSending", "true"),
            Map.entry("zookeeper.learner.closeSocketAsync", "true"),
            Map.entry("zookeeper.leader.closeSocketAsync", "true"),
            // One thread accepts all election connections, and waits this long for the first bytes of each.
            Map.entry("zookeeper.ssl.quorum.handshakeDetectionTimeoutMillis", "2000"),
            // A vote that reaches a server just before that server notices the leader's silence has to be sent again.
            Map.entry("zookeeper.fastleader.minNotificationInterval", "50"),
            // Without end: the name of a new pod comes to DNS some time after the pod.
            Map.entry("zookeeper.electionPortBindRetry", "0"),
            Map.entry("zookeeper.jmx.log4j.disable", "true"));

    private static final List<IntConsumer> EXIT_LISTENERS = new CopyOnWriteArrayList<>();

    private JvmSettings() {}

    /**
     * Has a thread of its own begin what takes ZooKeeper long at its first use: it asks for Java's TLS, and so for every certificate
     * authority, and for the management beans of the JVM. Returns at once.
     */
    public static void preload() {
        Thread.ofPlatform().daemon().name("preload").start(() -> {
            apply();
            new ZKClientConfig();
            MBeanRegistry.getInstance();
        });
    }

    /**
     * Sets them. May be called any number of times.
     *
     * @throws IllegalStateException when somebody else loaded ZooKeeper's classes before, with other settings
     */
    public static void apply() {
        TUNING.forEach((name, value) -> {
            if (System.getProperty(name) == null) {
                System.setProperty(name, value);
            }
        });
        System.setProperty(
                SNAPSHOT_LIMIT, Long.toString(snapshotLimitKb(Long.getLong(SNAPSHOT_LIMIT, SNAPSHOT_LIMIT_KB_MIN))));
        SAFETY.forEach(System::setProperty);
        if (BinaryInputArchive.maxBuffer != PACKET_BYTES_MAX) {
            throw new IllegalStateException("ZooKeeper's classes were loaded with jute.maxbuffer="
                    + BinaryInputArchive.maxBuffer + " before Parley could set " + PACKET_BYTES_MAX);
        }
        // ZooKeeper leaves the process by System.exit when its disk fails; the node decides that, not a library.
        ServiceUtils.setSystemExitProcedure(code -> EXIT_LISTENERS.forEach(listener -> listener.accept(code)));
    }

    /**
     * A snapshot is due when the log has grown by half the limit or more. With a tiny limit that would be after every transaction.
     *
     * @param limitKb log size at which a snapshot is made at the latest; ZooKeeper takes 0 and less for none, but fails with 0
     */
    static long snapshotLimitKb(long limitKb) {
        return limitKb <= 0 ? -1 : Math.max(limitKb, SNAPSHOT_LIMIT_KB_MIN);
    }

    static void onExitRequested(IntConsumer listener) {
        EXIT_LISTENERS.add(listener);
    }

    static void forgetExitListener(IntConsumer listener) {
        EXIT_LISTENERS.remove(listener);
    }
}
