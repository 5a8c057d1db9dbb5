package dev.parley.store.backup;

import dev.parley.store.chat.ChatExtent;
import dev.parley.store.storage.StoreFailure;
import dev.parley.store.table.Checkpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** An archive in a file. */
public final class Archive {
    private Archive() {}

    /**
     * What a sound archive holds.
     *
     * @param cluster the id of the cluster it was taken of
     * @param takenAtMillis Unix ms, by the clock of the node that was asked
     * @param tables whose state it is, and of when
     * @param bytes of the archive
     */
    public record Contents(
            String cluster, long takenAtMillis, Checkpoint.Description tables, ChatExtent chat, long bytes) {}

    /** Whether every byte is the one that was written, and the last one is there. */
    public sealed interface Verdict {
        record Sound(Contents contents) implements Verdict {}

        /**
         * @param where the part that is to blame: a file's name, or which line
         * @param what in words
         */
        record Damaged(String where, String what) implements Verdict {
            @Override
            public String toString() {
                return where + ": " + what;
            }
        }
    }

    /** Reads all of it. @throws StoreFailure when the disk does not let it be read */
    public static Verdict verify(ArchiveFile archive) {
        return read(archive, (name, content) -> content.transferTo(OutputStream.nullOutputStream()));
    }

    /**
     * Writes the files into a directory, durably. What was written is of use only when the verdict is sound.
     *
     * @param directory exists and is empty
     * @param chat likewise, for the chat's tables; without it, they are only verified
     * @throws StoreFailure when the disk fails
     */
    static Verdict extract(ArchiveFile archive, Path directory, Optional<Path> chat) {
        Verdict verdict = read(archive, (name, content) -> {
            Optional<Path> target = name.startsWith(ArchiveFormat.CHAT)
                    ? chat.map(tables -> tables.resolve(name.substring(ArchiveFormat.CHAT.length())))
                    : Optional.of(directory.resolve(name));
            if (target.isEmpty()) {
                return;
            }
            try (FileChannel file =
                    FileChannel.open(target.get(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                byte[] chunk = new byte[ArchiveFormat.CHUNK_BYTES];
                for (int read = content.read(chunk); read >= 0; read = content.read(chunk)) {
                    ByteBuffer part = ByteBuffer.wrap(chunk, 0, read);
                    while (part.hasRemaining()) {
                        file.write(part);
                    }
                }
                file.force(true);
            }
        });
        sync(directory);
        chat.ifPresent(Archive::sync);
        return verdict;
    }

    static void sync(Path directory) {
        try (FileChannel channel = FileChannel.open(directory)) {
            channel.force(true);
        } catch (IOException failure) {
            throw new StoreFailure("cannot sync " + directory + " to disk", failure);
        }
    }

    private static Verdict read(ArchiveFile archive, ArchiveReader.Sink sink) {
        try (InputStream in = archive.open()) {
            return new ArchiveReader(in, sink).read();
        } catch (UnsealingStream.Damage damage) {
            return damage.verdict();
        } catch (IOException failure) {
            throw new StoreFailure("cannot read or extract " + archive, failure);
        }
    }
}
