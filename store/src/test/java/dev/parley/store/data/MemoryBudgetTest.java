package dev.parley.store.data;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.replica.ReplicaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    /** By default, a survivor space is a tenth of the young generation. One of the two is always empty. */
    private static final int SURVIVOR_FRACTION = 10;

    @Test
    void allLimitsTogetherFitIntoTheLaunchersDefaultHeap() throws IOException {
        Matcher flags = Pattern.compile("(?m)^heap=\\(.*-Xmx(\\d+)m.*-XX:MaxNewSize=(\\d+)m")
                .matcher(Files.readString(Path.of("../parley")));
        assertTrue(flags.find(), "the launcher sets the default heap");
        long heap = (Long.parseLong(flags.group(1)) << 20) - (Long.parseLong(flags.group(2)) << 20) / SURVIVOR_FRACTION;

        assertAllLimitsFit(heap);
    }

    @Test
    void allLimitsTogetherFitIntoEverySupportedHeap() {
        for (long heap = MemoryBudget.SMALL_HEAP; heap <= 32L << 30; heap += 1 << 20) {
            assertAllLimitsFit(heap);
        }
    }

    private static void assertAllLimitsFit(long heap) {
        long sum = Arrays.stream(MemoryBudget.values())
                .mapToLong(limit -> limit.bytes(heap))
                .sum();
        assertTrue(sum < heap, () -> "the limits add up to " + (sum >> 20) + " MiB, but the heap has " + (heap >> 20));
    }

    @Test
    void clientsCannotFillTheDefaultLogBeyondItsBudget() {
        long logBytesMax = ReplicaConfig.of("n1", "http://n1").logBytesMax();

        assertTrue(ReplicaConfig.isNearlyFull(MemoryBudget.LOG.bytes(), logBytesMax));
    }
}
