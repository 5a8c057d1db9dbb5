package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDigests;
import dev.parley.store.table.file.FileDisk;
import dev.parley.store.table.file.TableInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whether a table directory that no node has open holds what was written: the manifest's checksum, and the SHA-256 of
 * every file it names. Reads everything, changes nothing. Any thread.
 */
public final class TableVerification {
    private static final String NOT_AS_NAMED = "does not match the checksum in " + Manifest.FILE;

    private final Disk disk;
    private final List<Damage> damage = new ArrayList<>();

    private TableVerification(Disk disk) {
        this.disk = disk;
    }

    /**
     * One thing that is wrong.
     *
     * @param file its name, without a directory
     * @param what in words; of a table, which pages
     */
    public record Damage(String file, String what) {}

    /** @param damage empty when all is as written */
    public record Report(Optional<Checkpoint.Description> tables, int files, long bytes, List<Damage> damage) {}

    /** @throws StoreFailure when it is no table directory, or a node has it open */
    public static Report of(Path directory) {
        if (!Files.isRegularFile(directory.resolve(Manifest.FILE))) {
            throw new StoreFailure("there is no " + Manifest.FILE + " in " + directory);
        }
        try (Disk disk = FileDisk.open(directory)) {
            return new TableVerification(disk).run();
        }
    }

    /** Of a directory that is not open as a store. */
    static Report of(Disk disk) {
        return new TableVerification(disk).run();
    }

    private Report run() {
        Manifest manifest;
        try {
            manifest = Manifest.decode(disk.readAll(Manifest.FILE));
        } catch (StoreFailure damaged) {
            return new Report(
                    Optional.empty(), 1, 0, List.of(new Damage(Manifest.FILE, String.valueOf(damaged.getMessage()))));
        }
        int files = 1;
        long bytes = 0;
        Set<String> there = new TreeSet<>(disk.list());
        for (TableInfo table : manifest.tables()) {
            files++;
            bytes += table.totalBytes();
            verify(there, table, table.file(), table.sizeBytes(), table.sha256());
            if (table.hasValues()) {
                files++;
                verify(there, table, table.valuesFile(), table.valuesBytes(), table.valuesSha256());
            }
        }
        return new Report(Optional.of(Checkpoint.describe(manifest)), files, bytes, List.copyOf(damage));
    }

    private void verify(Set<String> there, TableInfo table, String name, long sizeBytes, String sha256) {
        if (!there.contains(name)) {
            damage.add(new Damage(name, "is missing"));
            return;
        }
        try (Disk.Input file = disk.open(name)) {
            if (file.sizeBytes() != sizeBytes) {
                damage.add(new Damage(name, "is " + file.sizeBytes() + " bytes long, expected " + sizeBytes));
            } else if (!FileDigests.sha256Of(file, bytes -> {}).equals(sha256)) {
                damage.add(new Damage(name, name.equals(table.file()) ? place(file) : NOT_AS_NAMED));
            }
        } catch (StoreFailure unreadable) {
            damage.add(new Damage(name, "cannot be read: " + unreadable.getMessage()));
        }
    }

    /** Which part of a table file whose hash does not fit is to blame. */
    private static String place(Disk.Input file) {
        List<Integer> pages = Scrub.damagedPages(file);
        return pages.isEmpty() ? NOT_AS_NAMED : "pages " + pages + " are damaged";
    }
}
