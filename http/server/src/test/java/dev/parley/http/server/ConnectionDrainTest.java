package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Test;

final class ConnectionDrainTest {
    /** Whenever in the pause the stop begins, the close must neither meet the next request nor delay the stop for long. */
    private static void assertAvoids(long pause, long lastPause) {
        for (long idle = 0; idle <= pause; idle++) {
            long close = Math.max(idle, ConnectionDrain.closeAfterMillis(idle, lastPause));
            long gone = Math.min(close, pause); // a request is answered with Connection: close
            long stopAt = idle;
            assertTrue(
                    Math.abs(close - pause) >= 100 && gone - idle <= 1_500,
                    () -> "a stop " + stopAt + " ms into a pause of " + pause + " ms closes after " + close + " ms");
        }
    }

    @Test
    void noConnectionClosesNearTheEndOfACommonPause() {
        for (long pause :
                new long[] {100, 250, 500, 750, 1_000, 1_200, 1_500, 2_000, 2_500, 3_000, 5_000, 10_000, 60_000}) {
            assertAvoids(pause, 0);
            assertAvoids(pause, pause);
        }
    }

    @Test
    void noConnectionClosesNearTheEndOfAPauseThatItsClientRepeats() {
        new Random(1).longs(200, 500, 6_000).forEach(pause -> assertAvoids(pause, pause));
    }
}
