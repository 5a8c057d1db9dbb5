package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartSpaceTest {
    @TempDir
    Path directory;

    private String told(Queue<Long> freeBytes) {
        var err = new StringWriter();
        StartSpace.await(
                directory.resolve("not/there/yet"), place -> freeBytes.remove(), () -> true, new PrintWriter(err));
        return err.toString();
    }

    @Test
    void aNodeWaitsForSpaceAndSaysSoOnce() {
        Queue<Long> free = new ArrayDeque<>(List.of(3L << 20, 3L << 20, 64L << 20));
        assertEquals(
                "parley: waiting for disk space: 3 MiB free in " + directory + ", but a node needs 32 MiB to start\n",
                told(free));
        assertEquals(0, free.size());
    }

    @Test
    void withSpaceItStartsAtOnce() {
        assertEquals("", told(new ArrayDeque<>(List.of(StartSpace.BYTES_MIN))));
    }
}
