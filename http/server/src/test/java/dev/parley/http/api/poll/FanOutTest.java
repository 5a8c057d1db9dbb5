package dev.parley.http.api.poll;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FanOutTest {
    private final FanOut fanOut = new FanOut();

    @Test
    void onlyALargeFanOutHoldsPollsAndNotForever() {
        IntStream.range(0, 10).forEach(i -> fanOut.begin());
        assertTrue(fanOut.awaitEnd());
        IntStream.range(10, 1_000).forEach(i -> fanOut.begin());
        IntStream.range(1, 1_000).forEach(i -> fanOut.end());
        assertFalse(fanOut.awaitEnd());
        fanOut.end();
        assertTrue(fanOut.awaitEnd());
    }
}
