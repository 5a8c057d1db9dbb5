package dev.parley.http.node.directory;

import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Refuses a restore that does not say whether the new cluster replaces the old one, if that makes a difference. A replacement needs the old
 * tokens, whereas a copy must not repeat the original's hooks and jobs. A replacement on a machine whose clock is behind also needs
 * {@code --above}.
 */
final class RestoreChoice {
    static final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Missing(String message) {
            super(message);
        }
    }

    private RestoreChoice() {}

    /** @throws Missing if the operator has yet to decide something about this backup */
    static void require(Restore.Summary backup, String cluster, OfflineMaintenance.Target target) {
        if (!target.hasChoice()) {
            requireNoneNeeded(backup, cluster);
        }
        if (!target.isCopy()) {
            backup.jump().objection().ifPresent(objection -> {
                throw new Missing("nothing was restored, because " + objection);
            });
        }
    }

    /** @throws Missing if the backup has hooks, running processes or tokens */
    static void requireNoneNeeded(Restore.Summary backup, String cluster) {
        List<String> found = new ArrayList<>();
        if (!backup.hooks().isEmpty()) {
            found.add("hooks");
        }
        if (!backup.processes().isEmpty()) {
            found.add("processes");
        }
        if (backup.hasTokens()) {
            found.add("tokens");
        }
        if (!found.isEmpty()) {
            throw new Missing("nothing was restored, because the backup has " + String.join(" and ", found)
                    + ". To replace the original cluster, add --cluster.id " + cluster
                    + ", which keeps its tokens valid,"
                    + " or a new id, which does not. To run beside the original, add --copy, which deletes the hooks"
                    + " and stops the processes");
        }
    }

    /**
     * Removes what the refused restore has written. Only the unpacked tables tell what a backup has, and they are unpacked in the data
     * directory, because no other place is known to be large and private enough.
     *
     * @param existed whether the directory was there before the restore
     */
    static void undo(Path data, boolean existed) {
        try {
            try (NodeDirectory directory = NodeDirectory.open(data, Set.of(OfflineTool.RESTORE))) {
                // Another restore may have finished here since the lock was released.
                if (!OfflineTool.RESTORE.isUnfinishedIn(data)) {
                    return;
                }
                OfflineTables.delete(directory.gossip());
                OfflineTool.RESTORE.abandon(directory);
            }
            Files.delete(data.resolve("identity"));
            Files.delete(data.resolve("lock"));
            if (!existed) {
                Files.delete(data);
            }
        } catch (IOException failure) {
            throw OfflineTool.RESTORE.failure(data, failure);
        }
    }
}
