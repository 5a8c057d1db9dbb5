package dev.parley.coordination.zookeeper.server;

import java.util.Optional;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;

/**
 * The znodes of the server in this process, read without a connection. Shows only what its clients may see, and so only
 * what the ensemble has agreed on. A transaction of several operations may be seen half done.
 *
 * <p>A server that stops serving adds to the same tree what is in its log, agreed on or not. ZooKeeper parts it from its
 * clients before that, which ends this object for good. So what was read counts only if the end had not come by then.
 */
public final class CommittedTree {
    private final DataTree tree;
    private volatile boolean ended;

    /** @param tree of a server that serves clients from now on */
    CommittedTree(DataTree tree) {
        this.tree = tree;
    }

    /** The server may apply from now on what was not agreed on. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** What there is at a path. */
    public sealed interface Look {
        /** @param data not to be changed */
        record Found(byte[] data, Stat stat) implements Look {}

        record Absent() implements Look {}

        /** The server does not serve any more, nor will this object. */
        record Ended() implements Look {}
    }

    public Look look(String path) {
        Stat stat = new Stat();
        Look seen;
        try {
            byte[] data = tree.getData(path, stat, null);
            seen = new Look.Found(Optional.ofNullable(data).orElseGet(() -> new byte[0]), stat);
        } catch (NoNodeException absent) {
            seen = new Look.Absent();
        }
        return ended ? new Look.Ended() : seen; // asked after the reading, see above
    }

    /**
     * Has the watcher told of each znode below the path that is created, changed or deleted, on the thread that applies
     * transactions: it must not block. What it is told may not have been agreed on when the server stops serving.
     */
    public void watch(String path, Watcher watcher) {
        tree.addWatch(path, watcher, ZooDefs.AddWatchModes.persistentRecursive);
    }

    /** Forgets a watcher and all that it watches. */
    public void unwatch(Watcher watcher) {
        tree.removeCnxn(watcher);
    }
}
