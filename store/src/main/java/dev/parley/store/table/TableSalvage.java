package dev.parley.store.table;

import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.file.Disk;
import dev.parley.store.table.file.FileDisk;
import dev.parley.store.table.file.IntactPages;
import dev.parley.store.table.file.TableInfo;
import java.nio.file.Path;

/**
 * Reads what still verifies in a table directory that was set aside. This suits only data whose entries are independent of each other,
 * such as chat messages: in the replicated state, a lost version would uncover an older one.
 */
public final class TableSalvage {

    private TableSalvage() {}

    /**
     * Visits the tables, newest first, and changes nothing.
     *
     * @return how many pages, values and whole files were skipped
     */
    public static int read(Path directory, IntactPages.Visitor visitor) {
        try (Disk disk = FileDisk.open(directory)) {
            Manifest manifest;
            try {
                manifest = Manifest.decode(disk.readAll(Manifest.FILE));
            } catch (StoreFailure damaged) {
                return 1;
            }
            int skipped = 0;
            for (TableInfo table : manifest.tables()) {
                try {
                    skipped += IntactPages.read(disk, table, visitor);
                } catch (StoreFailure damaged) {
                    skipped++;
                }
            }
            return skipped;
        }
    }
}
