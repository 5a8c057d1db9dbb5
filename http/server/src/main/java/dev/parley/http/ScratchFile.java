package dev.parley.http;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files for what takes more than the heap. */
public final class ScratchFile {
    private ScratchFile() {}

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
