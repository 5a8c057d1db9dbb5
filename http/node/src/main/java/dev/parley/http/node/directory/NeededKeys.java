package dev.parley.http.node.directory;

import dev.parley.coordination.secret.PendingSecret;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.coordination.secret.StoredSecret;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.data.KeyRange;
import dev.parley.store.storage.StateView;
import dev.parley.store.storage.StoreFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the keys with which the secrets in the directory of a stopped node were sealed. */
public final class NeededKeys {
    private NeededKeys() {}

    /**
     * Returns the ids of the keys, and none if no node has used the directory.
     *
     * @throws StartFailure if the directory is in use, or an {@link OfflineTool} was interrupted in it
     * @throws StoreFailure if the tables cannot be read
     */
    public static SortedSet<String> in(Path data) {
        if (!Files.isDirectory(data.resolve("identity"))) {
            return new TreeSet<>();
        }
        try (NodeDirectory directory = NodeDirectory.open(data)) {
            return Files.isDirectory(directory.tables())
                    ? OfflineTables.read(directory.tables(), NeededKeys::of)
                    : new TreeSet<>();
        }
    }

    private static SortedSet<String> of(StateView view) {
        SortedSet<String> ids = new TreeSet<>();
        StoredSecret.forEach(view, KeyRange.ALL, secret -> ids.addAll(secret.keyIds()));
        PendingSecret.forEach(view, secret -> ids.addAll(secret.keyIds()));
        StoredCredential.all(view).forEach(credential -> credential.keyId().ifPresent(ids::add));
        return ids;
    }
}
