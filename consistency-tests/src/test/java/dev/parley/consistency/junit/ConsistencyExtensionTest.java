package dev.parley.consistency.junit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.run.StubStore;
import dev.parley.consistency.run.StubStore.Bug;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class ConsistencyExtensionTest {
    /** Of a hundred, a store that loses writes loses two. */
    private static final int WRITES = 200;

    @Test
    void aTestPassesWhenEveryAnswerWasPossible() {
        judgeAfterATest(Bug.NONE);
    }

    @Test
    void aTestFailsWhenAWriteWasLost() {
        AssertionError lost = assertThrows(AssertionError.class, () -> judgeAfterATest(Bug.LOST_WRITES));

        assertTrue(
                String.valueOf(lost.getMessage()).startsWith("the verdict is invalid for the workload set: "),
                lost::getMessage);
    }

    private static void judgeAfterATest(Bug bug) {
        try (StubStore store = new StubStore(3, bug)) {
            String[] urls = store.urls().stream().map(URI::toString).toArray(String[]::new);
            ConsistencyExtension clients = ConsistencyExtension.on(urls).workload("set");
            clients.begin();
            await().atMost(Duration.ofSeconds(30)).until(() -> store.newest() > WRITES);
            clients.judge();
        }
    }
}
