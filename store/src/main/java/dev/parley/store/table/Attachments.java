package dev.parley.store.table;

import dev.parley.store.merkle.Sha256;
import dev.parley.store.table.file.TableInfo;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists further files in the manifest of a backup, as tables whose numbers no store ever reaches. The {@code parley backup} of earlier
 * releases discards a download with any other kind of file, and must keep working when its cluster is upgraded.
 */
public final class Attachments {
    private static final long FIRST_NUMBER = 900_000_000_000_000_000L;

    private Attachments() {}

    /** The name under which the manifest lists the attachment with this index. */
    public static String name(int index) {
        return (FIRST_NUMBER + index) + ".table";
    }

    /** Appends the sizes and hashes of the files. Their own names are not recorded. */
    public static byte[] addTo(byte[] encoded, List<Checkpoint.File> files) {
        Manifest manifest = Manifest.decode(encoded);
        List<TableInfo> tables = new ArrayList<>(manifest.tables());
        String noValues = Sha256.hex(Sha256.begin());
        long number = FIRST_NUMBER;
        for (Checkpoint.File file : files) {
            tables.add(new TableInfo(number++, file.sizeBytes(), file.sha256(), 0, noValues, 0, 0, 0, 0));
        }
        return encode(manifest, tables);
    }

    /** @throws dev.parley.store.storage.StoreFailure if the bytes are not a manifest */
    public static byte[] removeFrom(byte[] encoded) {
        Manifest manifest = Manifest.decode(encoded);
        return encode(
                manifest,
                manifest.tables().stream()
                        .filter(table -> table.number() < FIRST_NUMBER)
                        .toList());
    }

    private static byte[] encode(Manifest manifest, List<TableInfo> tables) {
        return new Manifest(manifest.store(), manifest.log(), manifest.position(), tables).encode();
    }
}
