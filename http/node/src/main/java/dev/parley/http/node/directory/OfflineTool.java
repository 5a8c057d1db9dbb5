package dev.parley.http.node.directory;

import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command that changes several files in the directory of a stopped node. The command creates a marker file before its first change, and
 * deletes the marker after its last. Only the same command can open a marked directory, so no node ever starts from half of the changes.
 */
enum OfflineTool {
    RESTORE("unfinished-restore", "the restore into %s was not finished; run parley restore again"),
    RECOVER(
            "unfinished-recover",
            "the recovery of %s was not finished; run parley recover --new-log again with the same options"
                    + " or, if the cluster still has a majority, start this node with an empty data directory");

    private final String markerName;
    private final String remedy;

    OfflineTool(String markerName, String remedy) {
        this.markerName = markerName;
        this.remedy = remedy;
    }

    static Optional<OfflineTool> unfinishedIn(Path data) {
        return Stream.of(values()).filter(tool -> tool.isUnfinishedIn(data)).findFirst();
    }

    boolean isUnfinishedIn(Path data) {
        return Files.exists(marker(data));
    }

    String remedy(Path data) {
        return remedy.formatted(data);
    }

    void begin(NodeDirectory directory) throws IOException {
        DurableDirectories.forceNameOf(Files.write(marker(directory.path()), new byte[0]));
    }

    void finish(NodeDirectory directory) throws IOException {
        Files.delete(marker(directory.path()));
        DurableDirectories.forceNameOf(marker(directory.path()));
    }

    /** Empties the identity of a directory that has no other data. The marker goes last, so an interruption leaves it unfinished. */
    void abandon(NodeDirectory directory) throws IOException {
        Path marker = marker(directory.path());
        try (Stream<Path> files = Files.list(directory.path().resolve("identity"))) {
            for (Path file : files.filter(each -> !each.equals(marker)).toList()) {
                Files.delete(file);
            }
        }
        DurableDirectories.forceNameOf(marker);
        finish(directory);
    }

    /** Explains a failure of the disk or the data, and says how to continue if the command had begun its changes. */
    StartFailure failure(Path data, Exception failure) {
        String reason = failure instanceof StoreFailure
                ? failure.getMessage()
                        + (failure.getCause() instanceof IOException disk ? " (" + disk.getMessage() + ")" : "")
                : "cannot write to " + data + " (" + failure.getMessage() + ")";
        return new StartFailure(isUnfinishedIn(data) ? reason + "; " + remedy(data) : reason, failure);
    }

    private Path marker(Path data) {
        return data.resolve("identity").resolve(markerName);
    }
}
