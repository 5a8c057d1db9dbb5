package dev.parley.store.turns;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.FreshJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
final class ReservedCarrierTest {
    @Test
    void withOneProcessorAVirtualThreadRunsBesideOneThatNeverYields(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, List.of("-XX:ActiveProcessorCount=1"), ReservedCarrierTest.class);
    }

    public static void main(String[] arguments) throws InterruptedException {
        Turns.reserveCarrier();
        var bothRun = new CountDownLatch(2);
        Runnable keepCarrier = () -> {
            bothRun.countDown();
            while (bothRun.getCount() > 0) {
                Thread.onSpinWait();
            }
        };

        Thread first = Thread.startVirtualThread(keepCarrier);
        Thread.startVirtualThread(keepCarrier);

        assertTrue(first.join(Duration.ofMinutes(1)), "the JVM has only one carrier");
    }
}
