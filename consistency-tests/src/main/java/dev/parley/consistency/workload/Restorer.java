package dev.parley.consistency.workload;

import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.NodeClient;
import java.nio.file.Path;

/** Restores an archive of a backup and reads what is in it. */
@FunctionalInterface
public interface Restorer {

    /** The result. */
    sealed interface Restored {
        /** The archive was restored; {@code contents} is what the restored store holds. */
        record Found(Contents contents) implements Restored {}

        /** The archive was found to be damaged. */
        record Refused(String why) implements Restored {}
    }

    /**
     * Restores an archive.
     *
     * @param prefix of the keys that are read
     * @param source a node of the original cluster, whose id and credentials the restored one keeps
     * @throws dev.parley.consistency.cluster.ClusterException when nothing is known about the archive
     */
    Restored restore(Path archive, String prefix, NodeClient source);
}
