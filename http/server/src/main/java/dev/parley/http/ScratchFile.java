package dev.parley.http;

import dev.parley.store.disk.DiskCalls;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files for what takes more than the heap. */
public final class ScratchFile {
    private ScratchFile() {}

    /** Writes at the file's position. Requests run on virtual threads, which must not block in a file call. */
    public static OutputStream outputOf(FileChannel file) {
        OutputStream direct = Channels.newOutputStream(file);
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                DiskCalls.UNMONITORED.write(() -> direct.write(bytes, from, length));
            }
        };
    }

    /** An empty file, which is gone once it is closed or the process ends, however that happens. */
    public static FileChannel in(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "etcd-snapshot-", ".partial");
        try {
            return FileChannel.open(
                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException failure) {
            Files.deleteIfExists(file);
            throw failure;
        }
    }
}
