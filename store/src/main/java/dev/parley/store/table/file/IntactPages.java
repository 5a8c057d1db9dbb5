package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.storage.StoreFailure;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads what still verifies in a damaged table. Each page has its own checksum and can be read without the others. */
public final class IntactPages {

    /** Receives the entries of a table in their order. */
    public interface Visitor {

        default void version(Key key, Version version) {}

        default void removedCell(Bytes name) {}

        default void cell(Bytes name, Bytes content) {}
    }

    private IntactPages() {}

    /**
     * @return how many pages and spilled values were skipped
     * @throws StoreFailure if a file is missing, or the footer with the checksums is damaged
     */
    public static int read(Disk disk, TableInfo info, Visitor visitor) {
        try (Disk.Input file = disk.open(info.file());
                var values = new ValueReader(disk, info)) {
            var pages = new VerifiedFile(file);
            int skipped = 0;
            for (int page = 0; page < pages.footer().pages(); page++) {
                skipped += readPage(pages, page, values, visitor);
            }
            return skipped;
        }
    }

    private static int readPage(VerifiedFile pages, int page, ValueReader values, Visitor visitor) {
        List<PageSearch.Found> entries;
        try {
            entries = PageSearch.entriesOf(pages.readPage(page, ByteBuffer.allocate(PageVolume.PAGE_BYTES)), page);
        } catch (StoreFailure damaged) {
            return 1;
        }
        int skipped = 0;
        for (PageSearch.Found entry : entries) {
            byte[] key = entry.key();
            if (key[0] == EncodedKeys.CELL && entry.stored().kind() == StoredValue.REMOVED) {
                visitor.removedCell(EncodedKeys.cellName(key));
            }
            if (key[0] == EncodedKeys.REVISION || entry.stored().kind() == StoredValue.REMOVED) {
                continue;
            }
            Bytes content;
            try {
                content = Bytes.wrap(values.uncachedContent(entry.stored()));
            } catch (StoreFailure damaged) {
                skipped++;
                continue;
            }
            if (key[0] == EncodedKeys.CELL) {
                visitor.cell(EncodedKeys.cellName(key), content);
            } else {
                visitor.version(EncodedKeys.keyOf(key), VersionCodec.decode(EncodedKeys.revisionOf(key), content));
            }
        }
        return skipped;
    }
}
