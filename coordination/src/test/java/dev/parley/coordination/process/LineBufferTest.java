package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.store.memory.MemoryAccount;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineBufferTest {
    private static LogLine line(long number) {
        return new LogLine(number, 42, "out", "line " + number);
    }

    private static LogLine gap(long number, String what) {
        return new LogLine(number, 42, "parley", what + " missing here because the process wrote output too quickly");
    }

    @Test
    void aFullBufferKeepsTheNewestLinesAndNamesTheGap() {
        LineBuffer buffer = new LineBuffer(2, 1_000, MemoryAccount.limitedTo(1 << 20));
        buffer.add(line(7));
        assertEquals(List.of(line(7)), buffer.take());
        for (long number = 8; number <= 12; number++) {
            buffer.add(line(number));
        }
        assertEquals(List.of(gap(10, "3 lines are"), line(11), line(12)), buffer.take());
        assertEquals(List.of(), buffer.take());
        buffer.add(line(13));
        assertEquals(List.of(line(13)), buffer.take());
    }

    @Test
    void longLinesTakeMoreRoomAndTheNewestOneAlwaysHasSome() {
        LineBuffer buffer = new LineBuffer(100, 10, MemoryAccount.limitedTo(1 << 20));
        buffer.add(line(1));
        buffer.add(line(2));
        assertEquals(List.of(gap(1, "1 line is"), line(2)), buffer.take());
        LogLine large = new LogLine(3, 42, "out", "x".repeat(50));
        buffer.add(large);
        assertEquals(List.of(large), buffer.take());
    }

    @Test
    void aReaderThatWaitsGetsTheNextLineOrNoneInTime() throws InterruptedException {
        LineBuffer buffer = new LineBuffer(2, 1_000, MemoryAccount.limitedTo(1 << 20));
        assertEquals(List.of(), buffer.take(Duration.ofMillis(1)));
        Thread.ofVirtual().start(() -> buffer.add(line(1)));
        assertEquals(List.of(line(1)), buffer.take(Duration.ofSeconds(60)));
    }

    @Test
    void buffersShareOneLimit() {
        MemoryAccount shared = MemoryAccount.limitedTo(10_000);
        LineBuffer first = new LineBuffer(100, 100_000, shared);
        LineBuffer second = new LineBuffer(100, 100_000, shared);
        for (LineBuffer buffer : List.of(first, second)) {
            for (int number = 1; number <= 4; number++) {
                buffer.add(new LogLine(number, 0, "out", "x".repeat(1_000)));
            }
        }

        assertEquals(
                List.of(1L, 2L, 3L, 4L),
                first.take().stream().map(LogLine::number).toList());
        assertEquals(
                List.of("parley", "out"),
                second.take().stream().map(LogLine::stream).toList());
        assertTrue(shared.take(10_000), "taking the lines releases their memory");
    }
}
