package dev.parley.store.backup.continuous;

import dev.parley.store.data.Bytes;
import dev.parley.store.log.LogPage;
import dev.parley.store.log.LogPage.AppliedEntry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The form in which a page of the log is sent and stored. Numbers are big-endian.
 *
 * <pre>
 *   version (1 byte), log id (16), after (8), complete until (8)
 *   for each entry: revision (8), time (8), length (4), content
 *   CRC-32C of all bytes before it (4)
 * </pre>
 */
public final class LogPageCodec {
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + 4 * Long.BYTES;
    private static final int ENTRY_HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private LogPageCodec() {}

    public static byte[] encode(LogPage page) {
        int entryBytes = page.entries().stream()
                .mapToInt(entry -> ENTRY_HEADER_BYTES + entry.content().size())
                .sum();
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + entryBytes + Integer.BYTES)
                .put(VERSION)
                .putLong(page.log().getMostSignificantBits())
                .putLong(page.log().getLeastSignificantBits())
                .putLong(page.after())
                .putLong(page.completeUntilMillis());
        for (AppliedEntry entry : page.entries()) {
            out.putLong(entry.revision())
                    .putLong(entry.atMillis())
                    .putInt(entry.content().size())
                    .put(entry.content().unsafeArray());
        }
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /** Empty if the bytes are damaged, incomplete or of another version. */
    public static Optional<LogPage> decode(byte[] encoded) {
        int length = encoded.length - Integer.BYTES;
        if (length < HEADER_BYTES
                || encoded[0] != VERSION
                || ByteBuffer.wrap(encoded).getInt(length) != checksum(encoded, length)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(encoded, 1, length - 1);
        UUID log = new UUID(in.getLong(), in.getLong());
        long after = in.getLong();
        long completeUntil = in.getLong();
        List<AppliedEntry> entries = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                long revision = in.getLong();
                long atMillis = in.getLong();
                int size = in.getInt();
                if (size < 0 || size > in.remaining()) {
                    return Optional.empty();
                }
                byte[] content = new byte[size];
                in.get(content);
                entries.add(new AppliedEntry(revision, atMillis, Bytes.wrap(content)));
            }
        } catch (BufferUnderflowException incomplete) {
            return Optional.empty();
        }
        return Optional.of(new LogPage(log, after, completeUntil, entries));
    }

    static int checksum(byte[] content, int length) {
        var crc = new CRC32C();
        crc.update(content, 0, length);
        return (int) crc.getValue();
    }
}
