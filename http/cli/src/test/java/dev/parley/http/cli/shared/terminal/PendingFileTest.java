package dev.parley.http.cli.shared.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PendingFileTest {
    @TempDir
    Path directory;

    @Test
    void ofTwoCommandsWithOneTargetTheFirstToFinishKeepsItsFile() throws IOException {
        Path target = directory.resolve("backup");
        Files.writeString(directory.resolve("backup.partial"), "somebody else's");

        try (var slow = PendingFile.create(target);
                var fast = PendingFile.create(target)) {
            Files.writeString(fast.path(), "fast");
            Files.writeString(slow.path(), "slow");
            fast.publish();
            assertThrows(CommandFailure.class, slow::publish);
        }

        assertEquals("fast", Files.readString(target));
        assertEquals(
                Set.of("backup", "backup.partial"), Set.of(directory.toFile().list()));
    }
}
