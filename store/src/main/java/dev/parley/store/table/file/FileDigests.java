package dev.parley.store.table.file;

import dev.parley.store.merkle.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.function.IntConsumer;

/** SHA-256 of whole files: what scrub, transfers and backups compare. */
public final class FileDigests {
    private FileDigests() {}

    public static String sha256Of(Path file) throws IOException {
        MessageDigest digest = Sha256.begin();
        ByteBuffer part = ByteBuffer.allocateDirect(1 << 20);
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
            while (in.read(part.clear()) >= 0) {
                digest.update(part.flip());
            }
        }
        return Sha256.hex(digest);
    }

    /** @param afterPart receives the size of each part that was read, and may pause the thread */
    public static String sha256Of(Disk.Input file, IntConsumer afterPart) {
        MessageDigest digest = Sha256.begin();
        ByteBuffer part = ByteBuffer.allocate(PageVolume.PAGE_BYTES);
        for (long at = 0; at < file.sizeBytes(); at += part.capacity()) {
            file.readFully(at, part.clear().limit((int) Math.min(part.capacity(), file.sizeBytes() - at)));
            digest.update(part.flip());
            afterPart.accept(part.limit());
        }
        return Sha256.hex(digest);
    }
}
