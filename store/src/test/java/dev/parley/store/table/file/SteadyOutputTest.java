package dev.parley.store.table.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SteadyOutputTest {
    private static final int HALF = SteadyOutput.UNSYNCED_BYTES_MAX / 2;

    private final List<String> calls = new ArrayList<>();

    private final class Recorder implements Disk.Output {
        @Override
        public void write(long offset, ByteBuffer content) {
            content.position(content.limit());
            calls.add("write");
        }

        @Override
        public void sync() {
            calls.add("sync");
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    @Test
    void aLargeFileReachesTheDiskInParts() {
        try (var out = new SteadyOutput(new Recorder())) {
            for (long part = 0; part < 5; part++) {
                out.write(part * HALF, ByteBuffer.allocate(HALF));
            }
            out.sync();
        }

        assertEquals(List.of("write", "write", "sync", "write", "write", "sync", "write", "sync", "close"), calls);
    }
}
