package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.backup.Restore;
import dev.parley.store.backup.RevisionFloor;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.chat.ChatExtent;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableVerification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What is done to the data directory of a node that does not run. */
public final class OfflineMaintenance {
    private final NodeEnvironment ambient;

    public OfflineMaintenance(NodeEnvironment ambient) {
        this.ambient = ambient;
    }

    private static StartFailure refusal(StoreFailure failure) {
        return new StartFailure(String.valueOf(failure.getMessage()), failure);
    }

    private static Path chatIn(Path data) {
        return data.resolve("gossip").resolve("chat");
    }

    // -- restore ----------------------------------------------------------------------------------------------------

    /**
     * @param data must be empty, not exist, or hold an unfinished restore
     * @param cluster the new cluster's id; if empty, the id is derived from the old one
     * @param isCopy whether the new cluster must call no hook and start no process
     */
    public record Target(Path data, Optional<String> cluster, RevisionFloor floor, boolean isCopy) {
        /** Whether the operator has said if the new cluster replaces the old one or runs beside it. */
        boolean hasChoice() {
            return isCopy || cluster.isPresent();
        }
    }

    public record Restored(String cluster, Archive.Contents contents, Restore.Summary summary) {
        /** A token's hash includes the cluster's id, so a cluster with another id refuses the tokens of the backup. */
        public boolean invalidatesTokens() {
            return summary.hasTokens() && !cluster.equals(contents.cluster());
        }
    }

    /**
     * Makes an archive the first node of a new cluster.
     *
     * @throws StartFailure when it cannot be done; nothing was written then, unless the message says that the restore is unfinished
     */
    public Restored restore(ArchiveFile archive, Target target) {
        return restore(archive, extracted -> {}, Optional.empty(), target);
    }

    /** As the other, for a point in a continuous backup. */
    public Restored restore(LogReplay replay, Target target) {
        return restore(
                replay.base(),
                extracted -> replay.applyTo(extracted, ambient.nanos()),
                replay.chat().map(chat -> chat::applyTo),
                target);
    }

    private Restored restore(
            ArchiveFile archive, Consumer<Path> replay, Optional<Consumer<ChatHistory>> chatReplay, Target target) {
        Path data = target.data();
        requireUnused(data);
        var contents = verified(archive);
        var restore = new Restore(ambient.ids().get(), ambient.ids().get(), target.floor(), target.isCopy());
        var name = target.cluster().orElseGet(() -> ClusterIds.derivedFrom(contents.cluster(), ambient.secrets()));
        boolean existed = Files.exists(data);
        try (NodeDirectory directory = NodeDirectory.open(data, Set.of(OfflineTool.RESTORE))) {
            // Another process may have used the directory while the archive was being verified.
            requireUnused(data);
            OfflineTool.RESTORE.begin(directory);
            OfflineTables.delete(directory.tables());
            OfflineTables.delete(chatIn(data));
            directory.identity().adoptCluster(name);
            var backup = new NodeIdentity.RestoredBackup(contents.cluster(), contents.takenAtMillis());
            directory.identity().rememberRestoredBackup(target.isCopy() ? Optional.empty() : Optional.of(backup));
            new UnfoundedLog(restore.log(), false).writeTo(directory.identity());
            Restore.Summary summary = restore.write(
                    archive,
                    directory.tables(),
                    chatIn(data),
                    replay.andThen(
                            tables -> RestoreChoice.require(restore.summary(tables), contents.cluster(), target)),
                    chatReplay);
            OfflineTool.RESTORE.finish(directory);
            return new Restored(name, contents, summary);
        } catch (RestoreChoice.Missing refusal) {
            RestoreChoice.undo(data, existed);
            throw new StartFailure(String.valueOf(refusal.getMessage()), refusal);
        } catch (IOException | UncheckedIOException | StoreFailure failure) {
            throw OfflineTool.RESTORE.failure(data, failure);
        }
    }

    /** A restore that was killed before it could mark the directory has left at most the lock file and an empty directory. */
    private static void requireUnused(Path data) {
        if (!OfflineTool.RESTORE.isUnfinishedIn(data)
                && !(holdsOnly(data, "lock", "identity", "lost+found") && holdsOnly(data.resolve("identity")))) {
            throw new StartFailure(
                    data + " is not empty, and a backup can only be restored into an empty directory; nothing"
                            + " was written");
        }
    }

    private static boolean holdsOnly(Path directory, String... names) {
        if (!Files.exists(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> Stream.of(names).anyMatch(file::endsWith));
        } catch (IOException failure) {
            throw new StartFailure(directory + " cannot be used (" + failure + ")", failure);
        }
    }

    private static Archive.Contents verified(ArchiveFile archive) {
        try {
            requireBackup(archive);
            return switch (Archive.verify(archive)) {
                case Archive.Verdict.Sound(var contents) -> contents;
                case Archive.Verdict.Damaged damaged ->
                    throw new StartFailure(archive + " failed verification: " + damaged + "; nothing was written");
            };
        } catch (StoreFailure failure) {
            throw refusal(failure);
        }
    }

    // -- verify -----------------------------------------------------------------------------------------------------

    /**
     * @param findings one sentence for each thing that is wrong; empty when every byte is the one that was written
     * @param chat present for a sound archive
     */
    public record Verified(String what, List<String> findings, Optional<ChatExtent> chat) {
        public Verified(String what, List<String> findings) {
            this(what, findings, Optional.empty());
        }
    }

    /**
     * Reads every byte of an archive, or of the directory of a node, or of tables alone.
     *
     * @throws StartFailure when it is none of them, or a node has it open
     */
    public static Verified verify(ArchiveFile file) {
        try {
            return Files.isDirectory(file.path()) ? directory(file.path()) : archive(file);
        } catch (StoreFailure failure) {
            throw refusal(failure);
        }
    }

    static void requireBackup(ArchiveFile file) {
        if (!file.isArchive()) {
            throw new StartFailure(file + " is not a backup");
        }
    }

    private static Verified archive(ArchiveFile archive) {
        requireBackup(archive);
        return switch (Archive.verify(archive)) {
            case Archive.Verdict.Sound(var contents) ->
                new Verified(described(contents), List.of(), Optional.of(contents.chat()));
            case Archive.Verdict.Damaged damaged ->
                new Verified("archive " + archive, List.of(damaged.where() + " " + damaged.what()));
        };
    }

    private static String described(Archive.Contents contents) {
        return "archive of cluster " + contents.cluster() + ", revision "
                + contents.tables().position().revision() + ", "
                + contents.tables().files().size() + " files, " + contents.bytes() + " bytes";
    }

    private static Verified directory(Path path) {
        OfflineTool.unfinishedIn(path).ifPresent(tool -> {
            throw new StartFailure(tool.remedy(path));
        });
        boolean ofNode = Files.isDirectory(path.resolve("tables"));
        var report = TableVerification.of(ofNode ? path.resolve("tables") : path);
        List<String> findings = new ArrayList<>();
        report.damage().forEach(damage -> findings.add(damage.file() + " " + damage.what()));
        if (ofNode) {
            findings.addAll(EmbeddedZooKeeper.damage(path.resolve("zookeeper")));
            findings.addAll(ChatHistory.verify(chatIn(path)));
        }
        String what = "tables of revision "
                + report.tables()
                        .map(tables -> Long.toString(tables.position().revision()))
                        .orElse("unknown")
                + ", applied "
                + report.tables()
                        .map(tables -> Long.toString(tables.position().applied().value()))
                        .orElse("unknown")
                + ", " + report.files() + " files, " + report.bytes() + " bytes";
        return new Verified(what, List.copyOf(findings));
    }
}
