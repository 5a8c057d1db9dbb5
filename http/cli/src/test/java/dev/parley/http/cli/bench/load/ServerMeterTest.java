package dev.parley.http.cli.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerMeterTest {
    private final List<ProcessHandle> self = List.of(ProcessHandle.current());

    @Test
    void itCountsOnlyTheTimeBetweenStartAndStop() {
        var meter = new ServerMeter(self);

        Duration before = ServerMeter.processorTime(self);
        meter.start();
        Duration started = ServerMeter.processorTime(self);
        while (ServerMeter.processorTime(self).equals(started)) {
            Thread.onSpinWait();
        }
        meter.stop();
        Duration atMost = ServerMeter.processorTime(self).minus(before);

        assertTrue(meter.usage().processorTime().isPositive());
        assertTrue(meter.usage().processorTime().compareTo(atMost) <= 0, meter.usage()::toString);
    }

    @Test
    void itReportsMemoryWhereTheSystemDoes() {
        var meter = new ServerMeter(self);

        meter.start();
        meter.stop();

        assertEquals(
                Files.exists(Path.of("/proc/self/status")),
                meter.usage().privateBytes().orElse(0) > 1 << 20);
    }
}
