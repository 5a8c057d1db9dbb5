package dev.parley.http.cli.shared.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StreamKindTest {
    @Test
    void withoutProcAPipeIsRecognizedByItsFileType(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());

        assertEquals(StreamKind.PIPE, StreamKind.ofFile(pipe));
        assertEquals(StreamKind.OTHER, StreamKind.ofFile(Files.createFile(directory.resolve("file"))));
    }
}
