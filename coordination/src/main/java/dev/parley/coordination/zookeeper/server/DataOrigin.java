package dev.parley.coordination.zookeeper.server;

import java.nio.file.Path;

/** What kind of server wrote the transactions in a ZooKeeper directory. */
public enum DataOrigin {
    /** The directory holds no transaction. */
    NONE,
    STANDALONE,
    ENSEMBLE;

    /** Looks at file names only, and changes nothing. */
    public static DataOrigin of(Path dataDir) {
        var directory = new ZooKeeperDirectory(dataDir);
        if (directory.holdsNoTransaction()) {
            return NONE;
        }
        return directory.wasInQuorum() ? ENSEMBLE : STANDALONE;
    }
}
