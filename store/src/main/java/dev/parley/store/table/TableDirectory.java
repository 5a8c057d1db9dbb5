package dev.parley.store.table;

import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.StateStore;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The place of a table directory, and of what may stand beside it.
 *
 * <pre>
 *   tables             in use
 *   tables.incoming    a snapshot that is being fetched; whole once there is a manifest in it
 *   tables.former      what a snapshot has replaced; on its way out
 *   tables.damaged-1   what did not verify; kept unless the store's owner deletes it
 *   tables.unverified-1  what a snapshot replaced without proof that it continues the same history; never deleted
 * </pre>
 */
final class TableDirectory {
    private final Mutex lock = new Mutex();
    private final Path path;

    TableDirectory(Path path) {
        this.path = path.toAbsolutePath();
    }

    Path path() {
        return path;
    }

    Path incoming() {
        return beside("incoming");
    }

    private Path former() {
        return beside("former");
    }

    private Path beside(String suffix) {
        return path.resolveSibling(path.getFileName() + "." + suffix);
    }

    /** Finishes what a crash interrupted. @throws StoreFailure when the file system refuses */
    void recover() {
        if (!Files.exists(path) && Files.exists(incoming().resolve(Manifest.FILE))) {
            move(incoming(), path);
        }
        deleteFormer();
    }

    /**
     * Puts the incoming directory in the place of this one.
     */
    void replace(StateStore.Replaced replaced) {
        lock.run(() -> {
            deleteFormer();
            move(
                    path,
                    switch (replaced) {
                        case OUTDATED -> former();
                        case DAMAGED -> aside("damaged-");
                        case UNVERIFIED -> aside("unverified-");
                    });
            move(incoming(), path);
        });
    }

    /** Renames it, so that the next open makes a new one. @return its new name */
    Path setAside() {
        Path aside = aside("damaged-");
        move(path, aside);
        return aside;
    }

    List<Path> damaged() {
        String prefix = beside("damaged-").toString();
        try (Stream<Path> siblings = Files.list(Objects.requireNonNull(path.getParent()))) {
            return siblings.filter(sibling -> sibling.toString().startsWith(prefix))
                    .toList();
        } catch (IOException e) {
            throw new StoreFailure("cannot list the directories beside " + path, e);
        }
    }

    private Path aside(String prefix) {
        int number = 1;
        while (Files.exists(beside(prefix + number))) {
            number++;
        }
        return beside(prefix + number);
    }

    /** What the last installation left may still be on its way out when the next one comes: one at a time. */
    void deleteFormer() {
        lock.run(() -> deleteAll(former()));
    }

    static void deleteAll(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new StoreFailure("cannot delete " + directory, e);
        }
    }

    private void move(Path from, Path to) {
        try {
            DurableDirectories.rename(from, to);
        } catch (IOException e) {
            throw new StoreFailure("cannot rename " + from + " to " + to, e);
        }
    }
}
