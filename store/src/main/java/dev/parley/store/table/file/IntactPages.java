package dev.parley.store.table.file;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.storage.StoreFailure;
import java.util.List;
import java.util.Optional;

/** Reads what still verifies in a damaged table. Each page has its own checksum and can be read without the others. */
public final class IntactPages {

    /** Receives the entries of a table in their order. */
    public interface Visitor {

        default void version(Version version) {}

        default void cell(Bytes name, Bytes content) {}
    }

    private IntactPages() {}

    /**
     * @return how many pages and spilled values were skipped
     * @throws StoreFailure if a file is missing, or the footer with the checksums is damaged
     */
    public static int read(Disk disk, TableInfo info, Visitor visitor) {
        try (MappedFile file = disk.map(info.file())) {
            int[] checksums = TableFooter.of(file).pageCrcs(file);
            var volume = new CheckedVolume(file, checksums);
            volume.opened();
            Optional<MappedFile> values = Table.mapValues(disk, info);
            try {
                int skipped = 0;
                for (int page = 0; page < checksums.length; page++) {
                    skipped += readPage(volume, page, info, values, visitor);
                }
                return skipped;
            } finally {
                values.ifPresent(MappedFile::close);
            }
        }
    }

    private static int readPage(
            CheckedVolume volume, int page, TableInfo info, Optional<MappedFile> values, Visitor visitor) {
        List<PageSearch.Found> entries;
        try {
            entries = PageSearch.entriesOf(volume, page);
        } catch (StoreFailure damaged) {
            return 1;
        }
        int skipped = 0;
        for (PageSearch.Found entry : entries) {
            byte[] key = entry.key();
            if (key[0] == EncodedKeys.REVISION || entry.stored().kind() == StoredValue.REMOVED) {
                continue;
            }
            Bytes content;
            try {
                content = Bytes.wrap(Table.content(info, values, entry.stored()));
            } catch (StoreFailure damaged) {
                skipped++;
                continue;
            }
            if (key[0] == EncodedKeys.CELL) {
                visitor.cell(EncodedKeys.cellName(key), content);
            } else {
                visitor.version(VersionCodec.decode(EncodedKeys.revisionOf(key), content));
            }
        }
        return skipped;
    }
}
