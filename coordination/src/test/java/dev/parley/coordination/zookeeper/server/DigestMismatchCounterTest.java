package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class DigestMismatchCounterTest {
    /** The consistency suite looks for this text. */
    private static final String WARNING = "WARN ZooKeeper digest mismatch while serving";

    @Test
    void mismatchesCountOnlyWhileServingAndAreLoggedEverMoreRarely() {
        var serving = new AtomicBoolean();
        var mismatches = new DigestMismatchCounter(serving::get);
        try (var log = new CapturedLog(DigestMismatchCounter.class)) {
            mismatches.process(1);
            assertEquals(0, mismatches.count());

            serving.set(true);
            mismatches.process(2);
            assertEquals(Collections.nCopies(1, WARNING), log.lines());

            for (long zxid = 3; zxid <= 1_001; zxid++) {
                mismatches.process(zxid);
            }
            assertEquals(Collections.nCopies(10, WARNING), log.lines());
            assertEquals(1_000, mismatches.count());
        }
    }
}
