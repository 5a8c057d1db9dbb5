package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.store.backup.continuous.BackupCatalog;
import dev.parley.store.storage.DurableDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** {@code status.json}, from which monitoring learns how much a restore would lose. It describes only what can be restored. */
final class BackupStatusFile {
    private BackupStatusFile() {}

    static void write(
            Path directory,
            BackupCatalog catalog,
            ChatFollower chat,
            NodeUrl node,
            List<String> problems,
            long nowMillis)
            throws IOException {
        ObjectNode status = Endpoint.JSON
                .createObjectNode()
                .put("updated_at", Instant.ofEpochMilli(nowMillis).toString())
                .put("node", node.toString());
        catalog.newestChain().ifPresent(chain -> {
            long log = chain.segments().isEmpty() ? chain.full().takenAtMillis() : chain.completeUntilMillis();
            long until = Math.min(log, chat.completeUntilMillis(catalog, chain.full()));
            status.put("revision", chain.lastRevision());
            if (until != 0) {
                status.put("complete_until", Instant.ofEpochMilli(until).toString())
                        .put("lag_seconds", Math.max(0, nowMillis - until) / 1000.0);
            }
        });
        problems.forEach(status.putArray("problems")::add);
        Path partial = Files.writeString(directory.resolve("status.json.partial"), status + "\n");
        DurableDirectories.renameWithoutSync(partial, directory.resolve("status.json"));
    }
}
