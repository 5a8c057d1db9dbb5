package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDigests;
import dev.parley.store.table.file.TableInfo;
import dev.parley.store.table.file.VerifiedFile;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/**
 * Reads every byte of a checkpoint's files, while the store goes on, and compares whole files with the hashes of the
 * manifest. Any thread.
 */
public final class Scrub {
    private final Disk disk;
    private final LongConsumer read;
    private final IntConsumer pace;
    private final List<Damage> damage = new ArrayList<>();

    private Scrub(Disk disk, LongConsumer read, IntConsumer pace) {
        this.disk = disk;
        this.read = read;
        this.pace = pace;
    }

    /**
     * One thing that is wrong.
     *
     * @param file its name, without a directory
     * @param page of a table, where that is to blame
     * @param what in words
     */
    public record Damage(String file, Optional<Integer> page, String what) {
        public String describe() {
            return file + ": " + what;
        }
    }

    /**
     * @param checkpoint held until this returns
     * @param read called with the size in bytes of each file that was read
     * @return empty when all is as written, or when the store has left these files meanwhile: nothing uses them any more
     */
    public static List<Damage> of(Checkpoint checkpoint, LongConsumer read) {
        return of(checkpoint, read, bytes -> {});
    }

    /** @param pace receives the size of each part of a file that was read; it may pause the scrub, or throw to end it */
    public static List<Damage> of(Checkpoint checkpoint, LongConsumer read, IntConsumer pace) {
        Scrub scrub = new Scrub(checkpoint.disk(), read, pace);
        scrub.checkManifest();
        for (TableInfo table : checkpoint.tables()) {
            scrub.checkFile(table.file(), table.sizeBytes(), table.sha256(), true);
            if (table.hasValues()) {
                scrub.checkFile(table.valuesFile(), table.valuesBytes(), table.valuesSha256(), false);
            }
        }
        return checkpoint.disk().isClosed() ? List.of() : List.copyOf(scrub.damage);
    }

    /** The one that is there now, which may be a newer one. */
    private void checkManifest() {
        try {
            byte[] manifest = disk.readAll(Manifest.FILE);
            Manifest.decode(manifest);
            read.accept(manifest.length);
        } catch (StoreFailure damaged) {
            rethrowUnlessDamage(damaged);
            add(Manifest.FILE, Optional.empty(), String.valueOf(damaged.getMessage()));
        }
    }

    private void checkFile(String name, long sizeBytes, String sha256, boolean paged) {
        try (Disk.Input file = disk.open(name)) {
            if (file.sizeBytes() != sizeBytes) {
                add(name, Optional.empty(), "is " + file.sizeBytes() + " bytes long, expected " + sizeBytes);
            } else if (!FileDigests.sha256Of(file, pace).equals(sha256)) {
                List<Integer> pages = paged ? damagedPages(file) : List.of();
                pages.forEach(page -> add(name, Optional.of(page), "the page's checksum does not match"));
                if (pages.isEmpty()) {
                    add(name, Optional.empty(), "does not match the checksum in " + Manifest.FILE);
                }
            }
            read.accept(file.sizeBytes());
        } catch (StoreFailure unreadable) {
            rethrowUnlessDamage(unreadable);
            add(name, Optional.empty(), "cannot be read: " + unreadable.getMessage());
        }
    }

    /** Empty when it is not a page that is to blame, but what stands behind them. */
    static List<Integer> damagedPages(Disk.Input file) {
        try {
            return new VerifiedFile(file).damagedPages();
        } catch (StoreFailure footerDamaged) {
            return List.of();
        }
    }

    /** A lack of descriptors says nothing about a file. The JDK reports a missing or forbidden file with a subclass. */
    private static void rethrowUnlessDamage(StoreFailure failure) {
        if (failure.getCause() instanceof FileSystemException cause && cause.getClass() == FileSystemException.class) {
            throw failure;
        }
    }

    private void add(String file, Optional<Integer> page, String what) {
        damage.add(new Damage(file, page, what));
    }
}
