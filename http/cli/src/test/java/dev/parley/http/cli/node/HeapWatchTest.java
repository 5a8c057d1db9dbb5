package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.parley.store.FreshJvm;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The figures of the heap are those of a real JVM. Only the times are made up, so that the test need not wait. */
final class HeapWatchTest {
    private static final List<byte[]> LIVE = new ArrayList<>(100_000);

    @Test
    void onlyAHeapThatCollectionsCannotFreeHaltsTheNode(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, List.of("-Xmx48m"), HeapWatchTest.class);
    }

    public static void main(String[] arguments) {
        var watch = new HeapWatch();
        System.gc();
        assertFalse(isExhaustedAfterCollecting(watch, 0));

        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = threads.getCurrentThreadAllocatedBytes();
        isExhaustedAfterCollecting(watch, 1);
        assertEquals(allocated, threads.getCurrentThreadAllocatedBytes(), "the watch allocates");

        boolean isExhausted;
        try {
            while (true) {
                LIVE.add(new byte[16 << 10]);
            }
        } catch (OutOfMemoryError full) {
            isExhausted = isExhaustedAfterCollecting(watch, 2);
        }
        LIVE.clear();
        assertTrue(isExhausted);
        assertTrue(watch.collectingNanos() > 0);
    }

    private static boolean isExhaustedAfterCollecting(HeapWatch watch, int minute) {
        for (long second = 60L * minute; second < 60L * (minute + 1); second++) {
            watch.collectingNanos();
            if (watch.isExhausted(second * 1_000_000_000, second * 1_000_000_000)) {
                return true;
            }
        }
        return false;
    }
}
