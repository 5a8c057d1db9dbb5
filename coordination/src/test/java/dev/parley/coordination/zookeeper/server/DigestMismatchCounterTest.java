package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class DigestMismatchCounterTest {
    /** The consistency suite looks for this text. */
    private static final String WARNING = "WARN ZooKeeper digest mismatch while serving";

    @Test
    void mismatchesCountOnlyWhileServingAndAreLoggedOncePerInterval() {
        var serving = new AtomicBoolean();
        var nanos = new AtomicLong();
        var mismatches = new DigestMismatchCounter(serving::get, nanos::get);
        try (var log = new CapturedLog(DigestMismatchCounter.class)) {
            mismatches.process(1);
            assertEquals(0, mismatches.count());

            serving.set(true);
            mismatches.process(2);
            mismatches.process(3);
            assertEquals(Collections.nCopies(1, WARNING), log.lines());

            nanos.set(DigestMismatchCounter.WARNING_INTERVAL.toNanos());
            mismatches.process(4);
            assertEquals(Collections.nCopies(2, WARNING), log.lines());
            assertEquals(3, mismatches.count());
        }
    }
}
