package dev.parley.http.cli.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The names of the collector, its pools and its options are no stable API, and neither is the way in which it resizes the heap. */
@Tag("extended")
final class HeapSizerTest {
    /** The launcher's options for a node. */
    private static final List<String> HEAP = List.of(
            "-Xmx1g", "-XX:MinHeapSize=80m", "-XX:InitialHeapSize=80m", "-XX:NewSize=48m", "-XX:-ShrinkHeapInSteps");

    /** The JVM derives the sizes from what is alive, so the program keeps some data, as a node does. */
    private static final List<byte[]> LIVE = new ArrayList<>();

    @Test
    void theJvmExpandsAndShrinksItsYoungGenerationOnRequest(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, HEAP, HeapSizerTest.class);
    }

    public static void main(String[] arguments) {
        HeapSizer sizer =
                HeapSizer.find(() -> 0).orElseThrow(() -> new AssertionError("the collector was not recognized"));
        LIVE.add(new byte[20 << 20]);

        sizer.perform(HeapPolicy.Action.EXPAND);
        long expandedMib = sizer.sample().youngBytes() >> 20;
        sizer.perform(HeapPolicy.Action.SHRINK);
        long shrunkMib = sizer.sample().youngBytes() >> 20;

        assertTrue(expandedMib >= 160, "expanded to " + expandedMib + " MiB");
        assertTrue(shrunkMib <= 64, "shrunk to " + shrunkMib + " MiB");
    }
}
