package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.run.StubStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
final class GuestRunTest {
    private static final int EXIT_SIGTERM = 143;

    @Test
    void aSignalRemovesTheSingletonsAndKeepsTheHistory(@TempDir Path directory) throws Exception {
        try (var store = new StubStore(1, StubStore.Bug.NONE)) {
            Path log = directory.resolve("log");
            Process suite = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Main.class.getName(),
                            "run",
                            "--endpoints=" + store.urls().getFirst(),
                            "--workload=singleton",
                            "--time=10m",
                            "--output=" + directory)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                Polling.require(() -> store.newest() > 200, Duration.ofMinutes(2), "the clients did not work");
                assertTrue(store.hasSingletons());

                suite.destroy();

                assertEquals(EXIT_SIGTERM, suite.waitFor());
            } finally {
                suite.destroyForcibly();
            }
            String said = Files.readString(log);
            assertFalse(store.hasSingletons(), said);
            assertTrue(said.contains("parley kv del --prefix c"), said);
            try (Stream<Path> files = Files.walk(directory)) {
                assertTrue(files.anyMatch(file -> file.endsWith("history.jsonl")), said);
            }
        }
    }
}
