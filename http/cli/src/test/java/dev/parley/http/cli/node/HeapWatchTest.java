package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
        System.gc();
        assertEquals(List.of(), faultsAfterCollectingForAMinute(new HeapWatch((message, cause) -> {}).sample()));

        HeapExhaustion.Sample full = sampleOfFullHeap();

        assertTrue(full.collectingNanos() > 0);
        List<String> faults = faultsAfterCollectingForAMinute(full);
        assertFalse(faults.isEmpty(), full::toString);
        assertTrue(
                faults.getFirst().contains("garbage collection; start the node with a larger heap"), faults::toString);
    }

    private static HeapExhaustion.Sample sampleOfFullHeap() {
        var watch = new HeapWatch((message, cause) -> {});
        try {
            while (true) {
                LIVE.add(new byte[16 << 10]);
            }
        } catch (OutOfMemoryError full) {
            // Taking a sample needs some memory.
            for (int freed = 0; freed < 64; freed++) {
                LIVE.removeLast();
            }
        }
        HeapExhaustion.Sample sample = watch.sample();
        LIVE.clear();
        return sample;
    }

    private static List<String> faultsAfterCollectingForAMinute(HeapExhaustion.Sample heap) {
        List<String> faults = new ArrayList<>();
        var watch = new HeapWatch((message, cause) -> faults.add(message));
        for (int second = 0; second < 60; second++) {
            long nanos = TimeUnit.SECONDS.toNanos(second);
            watch.check(new HeapExhaustion.Sample(nanos, nanos, heap.roomBytes(), heap.heapBytesMax()));
        }
        return faults;
    }
}
