package dev.parley.coordination.gossip.chat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.chat.ChatHistory;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryWriterTest {
    @TempDir
    Path directory;

    /** A read of a closed table would be taken for damage. */
    @Test
    void theFilesStayOpenForAsLongAsTheirOwnerIsBusyWithThem() throws InterruptedException {
        ChatHistory history = ChatHistory.open(directory, ChatConfig.DEFAULT.tables(), UUID::randomUUID);
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        HistoryWriter writer = new HistoryWriter(history, new ChatClock(1, history.clock()), () -> {
            busy.countDown();
            awaitUninterruptibly(done);
        });
        writer.start();
        busy.await();

        Thread.currentThread().interrupt(); // whoever closes has no time to wait
        writer.close();

        assertTrue(Thread.interrupted());
        history.view().close();
        done.countDown();
        await().untilAsserted(() -> assertThrows(IllegalStateException.class, history::view));
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }
}
