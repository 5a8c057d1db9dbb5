package dev.parley.http.api.kv;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.memory.MemoryAccount;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BulkBacklogTest {
    @Test
    void aLoadWhoseClientReadsNoAnswersPausesWhenItsMemoryIsUsedUp() throws InterruptedException {
        BulkAnswers answers = new BulkAnswers(new BulkRoom(), MemoryAccount.limitedTo(80_000));
        AtomicInteger lines = new AtomicInteger();
        Thread reader = Thread.ofPlatform().start(() -> {
            while (!answers.isGivenUp()) {
                answers.next(1).pass();
                lines.incrementAndGet();
            }
        });

        await().until(() -> lines.get() > 10_000 && reader.getState() == Thread.State.TIMED_WAITING);
        answers.giveUp();
        reader.join();

        assertTrue(lines.get() < 25_000, () -> lines + " lines were read");
    }
}
