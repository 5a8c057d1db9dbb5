package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.backup.Archive;
import dev.parley.store.backup.ArchiveFile;
import dev.parley.store.backup.Restore;
import dev.parley.store.backup.continuous.LogReplay;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableVerification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What is done to the data directory of a node that does not run. */
public final class OfflineMaintenance {
    private static final int CLUSTER_SUFFIX_BYTES = 4;
    private static final int CLUSTER_PREFIX_CHARS_MAX = 100;

    private final NodeEnvironment ambient;

    public OfflineMaintenance(NodeEnvironment ambient) {
        this.ambient = ambient;
    }

    private static StartFailure refusal(StoreFailure failure) {
        return new StartFailure(String.valueOf(failure.getMessage()), failure);
    }

    // -- restore ----------------------------------------------------------------------------------------------------

    /** @param revision the newest one of the state in the directory */
    public record Restored(String cluster, UUID log, Archive.Contents contents, long revision, boolean hasTokens) {
        /** A token's hash includes the cluster's id, so a cluster with another id refuses the tokens of the backup. */
        public boolean invalidatesTokens() {
            return hasTokens && !cluster.equals(contents.cluster());
        }

        /** The revision of the old cluster whose state was restored. */
        public long sourceRevision() {
            return revision - RevisionGap.SIZE;
        }
    }

    /**
     * Makes an archive the first node of a new cluster.
     *
     * @param data must be empty or not there
     * @param cluster the new cluster's id; empty: one is made up from the old
     * @throws StartFailure when it cannot be done; nothing was written then, unless the disk failed
     */
    public Restored restore(ArchiveFile archive, Path data, Optional<String> cluster) {
        return restore(archive, extracted -> {}, data, cluster);
    }

    /** As the other, for a point in a continuous backup. */
    public Restored restore(LogReplay replay, Path data, Optional<String> cluster) {
        return restore(replay.base(), extracted -> replay.applyTo(extracted, ambient.nanos()), data, cluster);
    }

    private Restored restore(ArchiveFile archive, Consumer<Path> replay, Path data, Optional<String> cluster) {
        requireUnused(data);
        var contents = verified(archive);
        var log = ambient.ids().get();
        var name = cluster.orElseGet(() -> anotherThan(contents.cluster()));
        try (NodeDirectory directory = NodeDirectory.open(data)) {
            NodeIdentity identity = directory.identity();
            identity.cluster(Optional.of(name), name);
            // Before the tables: without it they would be taken for those of a log that is gone.
            new UnfoundedLog(log, false).writeTo(identity);
            return switch (Restore.into(
                    archive, directory.tables(), ambient.ids().get(), log, replay)) {
                case Restore.Result.Restored(var read, Position position, boolean hasTokens) ->
                    new Restored(name, log, read, position.revision(), hasTokens);
                case Restore.Result.Refused(var damage) ->
                    throw new StartFailure(archive + " changed while it was read: " + damage);
            };
        } catch (StoreFailure failure) {
            throw refusal(failure);
        }
    }

    private static void requireUnused(Path data) {
        if (!Files.exists(data)) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            if (files.findAny().isPresent()) {
                throw new StartFailure(
                        data + " is in use: a backup is restored only into an empty directory; nothing was written");
            }
        } catch (IOException failure) {
            throw new StartFailure(data + " cannot be used (" + failure + ")", failure);
        }
    }

    private static Archive.Contents verified(ArchiveFile archive) {
        try {
            requireBackup(archive);
            return switch (Archive.verify(archive)) {
                case Archive.Verdict.Sound(var contents) -> contents;
                case Archive.Verdict.Damaged damaged ->
                    throw new StartFailure(archive + " is damaged, " + damaged + "; nothing was written");
            };
        } catch (StoreFailure failure) {
            throw refusal(failure);
        }
    }

    private String anotherThan(String cluster) {
        byte[] suffix = new byte[CLUSTER_SUFFIX_BYTES];
        ambient.secrets().nextBytes(suffix);
        return cluster.substring(0, Math.min(cluster.length(), CLUSTER_PREFIX_CHARS_MAX)) + "-"
                + HexFormat.of().formatHex(suffix);
    }

    // -- verify -----------------------------------------------------------------------------------------------------

    /** @param findings one sentence for each thing that is wrong; empty when every byte is the one that was written */
    public record Verified(String what, List<String> findings) {}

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

    private static void requireBackup(ArchiveFile file) {
        if (!file.isArchive()) {
            throw new StartFailure(file + " is no backup");
        }
    }

    private static Verified archive(ArchiveFile archive) {
        requireBackup(archive);
        return switch (Archive.verify(archive)) {
            case Archive.Verdict.Sound(var contents) -> new Verified(described(contents), List.of());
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
        boolean ofNode = Files.isDirectory(path.resolve("tables"));
        var report = TableVerification.of(ofNode ? path.resolve("tables") : path);
        List<String> findings = new ArrayList<>();
        report.damage().forEach(damage -> findings.add(damage.file() + " " + damage.what()));
        if (ofNode) {
            findings.addAll(EmbeddedZooKeeper.damage(path.resolve("zookeeper")));
            findings.addAll(ChatHistory.verify(path.resolve("gossip").resolve("chat")));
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
