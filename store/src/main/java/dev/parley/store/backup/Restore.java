package dev.parley.store.backup;

import dev.parley.store.backup.Archive.Contents;
import dev.parley.store.backup.Archive.Verdict;
import dev.parley.store.state.RestoreCleanup;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.TableMigration;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The way back: an archive becomes the tables of the first node of a new cluster, see {@link RestoreCleanup}. They begin the
 * log they are bound to, which nobody has founded yet.
 */
public final class Restore {
    private Restore() {}

    /** How it went. */
    public sealed interface Result {
        /**
         * @param position of the new state; its log begins behind it
         * @param hasTokens whether the state contains access tokens, which are valid only under the id of the cluster that issued them
         */
        record Restored(Contents contents, Position position, boolean hasTokens) implements Result {}

        /** Nothing was written. */
        record Refused(Verdict.Damaged damage) implements Result {}
    }

    /**
     * Verifies the archive and only then writes. The directory appears as the very last thing, complete and durable.
     *
     * @param tables must not exist, but the directory it is to be in must
     * @param store names the new tables
     * @param log the new log
     * @throws StoreFailure when the disk fails; {@code tables} is not there then
     */
    public static Result into(ArchiveFile archive, Path tables, UUID store, UUID log) {
        return into(archive, tables, store, log, extracted -> {});
    }

    /** As the other, but {@code replay} may bring the extracted tables forward before they begin the new cluster. */
    public static Result into(ArchiveFile archive, Path tables, UUID store, UUID log, Consumer<Path> replay) {
        return switch (Archive.verify(archive)) {
            case Verdict.Damaged damaged -> new Result.Refused(damaged);
            case Verdict.Sound(Contents contents) -> write(archive, contents, tables, store, log, replay);
        };
    }

    private static Result write(
            ArchiveFile archive, Contents contents, Path tables, UUID store, UUID log, Consumer<Path> replay) {
        Path aside = tables.resolveSibling(tables.getFileName() + ".restoring");
        try {
            Files.createDirectory(aside);
            try {
                if (Archive.extract(archive, aside) instanceof Verdict.Damaged damaged) {
                    throw new StoreFailure(archive + " changed while it was read: " + damaged);
                }
                replay.accept(aside);
                var hasTokens = new AtomicBoolean();
                Position position = TableMigration.toCluster(aside, store, log, state -> {
                    hasTokens.set(!Access.all(state, Access.Family.TOKEN, ClusterState.revision(state))
                            .isEmpty());
                    return RestoreCleanup.begin(state);
                });
                Files.move(aside, tables, StandardCopyOption.ATOMIC_MOVE);
                Archive.sync(tables.toAbsolutePath().getParent());
                return new Result.Restored(contents, position, hasTokens.get());
            } catch (IOException | RuntimeException failure) {
                delete(aside);
                throw failure;
            }
        } catch (IOException failure) {
            throw new StoreFailure("cannot write " + tables, failure);
        }
    }

    private static void delete(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
