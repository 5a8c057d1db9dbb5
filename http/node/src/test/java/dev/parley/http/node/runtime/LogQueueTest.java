package dev.parley.http.node.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class LogQueueTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Semaphore writesAllowed = new Semaphore(0);
    private final List<String> written = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final LogQueue queue = LogQueue.start(
            100,
            line -> {
                writesAllowed.acquireUninterruptibly();
                written.add(new String(line, UTF_8).strip());
            },
            count -> ("gap " + count).getBytes(UTF_8),
            () -> ended.complete(true));

    private void add(int number, int length) {
        queue.add(("%" + length + "d").formatted(number).getBytes(UTF_8));
    }

    private void drain() {
        writesAllowed.release(1_000_000);
        queue.close();
        assertTimeoutPreemptively(LIMIT, () -> assertTrue(ended.get()));
    }

    @Test
    void aStalledOutputBlocksNeitherALineNorAFlush() {
        assertTimeoutPreemptively(LIMIT, () -> {
            for (int line = 0; line < 1_000; line++) {
                add(line, 40);
            }
            queue.flush(Duration.ofMillis(10));
        });
        assertEquals(998, queue.dropped());
        drain();
        assertEquals(List.of("0", "1", "gap 998"), written);
    }

    @Test
    void aFlushWaitsForTheLastLineEvenIfItExceedsTheLimit() {
        writesAllowed.release();
        add(7, 500);
        queue.flush(LIMIT);
        assertEquals(List.of("7"), written);
        drain();
    }

    @Test
    void everyLineIsWrittenInOrderOrCountedWhereItIsMissing() {
        var random = new SplittableRandom(60);
        int lines = 3_000;
        for (int line = 0; line < lines; line++) {
            add(line, random.nextInt(5, 60));
            if (random.nextInt(10) == 0) {
                writesAllowed.release(random.nextInt(8));
                Thread.yield();
            }
        }
        drain();

        long next = 0;
        long missing = 0;
        for (String line : written) {
            if (line.startsWith("gap ")) {
                long count = Long.parseLong(line.substring(4));
                next += count;
                missing += count;
            } else {
                assertEquals(next++, Long.parseLong(line));
            }
        }
        assertEquals(lines, next);
        assertEquals(missing, queue.dropped());
        assertTrue(missing > 0);
    }
}
