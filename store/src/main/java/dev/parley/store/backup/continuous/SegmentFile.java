package dev.parley.store.backup.continuous;

import dev.parley.store.backup.ArchiveKey;
import dev.parley.store.backup.continuous.BackupCatalog.Piece;
import dev.parley.store.backup.continuous.BackupCatalog.SegmentPiece;
import dev.parley.store.log.LogPage;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/** A segment on disk: a series of frames, each a length of four bytes and a page of the log or the chat. With a key, each page is encrypted. */
final class SegmentFile {
    /** Far more than a page; keeps a damaged length from exhausting the heap. */
    private static final int FRAME_BYTES_MAX = 32 << 20;

    private SegmentFile() {}

    /**
     * Writes a frame durably.
     *
     * @return the offset after the frame
     */
    static long append(Path file, long offset, byte[] frame) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + frame.length)
                .putInt(frame.length)
                .put(frame)
                .flip();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            while (buffer.hasRemaining()) {
                channel.write(buffer, offset + buffer.position());
            }
            channel.force(false);
        }
        return offset + buffer.limit();
    }

    /**
     * Passes the pages to a reader until it returns false. The file must be at least as long as the catalog says.
     *
     * @return whether the reader wants more
     * @throws BackupRefusal if the file does not hold exactly the entries that the catalog lists for it
     */
    static boolean read(
            Path directory, SegmentPiece segment, UUID log, Optional<ArchiveKey> key, Predicate<LogPage> reader)
            throws IOException {
        long[] index = {segment.after()};
        boolean wantsMore = readPages(directory, segment, key, LogPageCodec::decode, page -> {
            if (!page.log().equals(log) || page.after() != index[0]) {
                throw new BackupRefusal(segment.name() + " does not contain the entries that the catalog lists");
            }
            index[0] = page.last();
            return reader.test(page);
        });
        if (wantsMore && index[0] != segment.last()) {
            throw new BackupRefusal(segment.name() + " ends at entry " + index[0] + ", not " + segment.last());
        }
        return wantsMore;
    }

    /** As {@link #read}, for any kind of page. @param codec returns nothing for a damaged page */
    static <T> boolean readPages(
            Path directory,
            Piece piece,
            Optional<ArchiveKey> key,
            Function<byte[], Optional<T>> codec,
            Predicate<T> reader)
            throws IOException {
        try (var in =
                new DataInputStream(new BufferedInputStream(Files.newInputStream(directory.resolve(piece.name()))))) {
            long offset = 0;
            while (offset < piece.bytes()) {
                long left = piece.bytes() - offset - Integer.BYTES;
                int length = left < 0 ? -1 : in.readInt();
                Optional<T> page = length < 0 || length > Math.min(left, FRAME_BYTES_MAX)
                        ? Optional.empty()
                        : unseal(in.readNBytes(length), key).flatMap(codec);
                if (page.isEmpty()) {
                    throw new BackupRefusal(piece.name() + " is damaged in the frame at byte " + offset);
                }
                if (!reader.test(page.get())) {
                    return false;
                }
                offset += Integer.BYTES + length;
            }
            return true;
        }
    }

    private static Optional<byte[]> unseal(byte[] frame, Optional<ArchiveKey> key) {
        return key.isPresent() ? key.get().unseal(frame) : Optional.of(frame);
    }
}
