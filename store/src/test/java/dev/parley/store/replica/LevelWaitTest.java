package dev.parley.store.replica;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Refusal;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The node of these tests is ready, but does not lead and therefore has not raised the format level. */
final class LevelWaitTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private final SingleNode node = SingleNode.start();

    private Duration awaitNewestLevel(Duration timeout) {
        return LevelWait.await(
                node.replica(), EntryCodec.FORMAT_LEVEL, timeout, why -> new IllegalStateException(why.name()));
    }

    private Refusal refusalAfter(Duration timeout) {
        return Refusal.valueOf(assertThrows(IllegalStateException.class, () -> awaitNewestLevel(timeout))
                .getMessage());
    }

    @Test
    void aRequestToANewClusterWaitsUntilTheLeaderRaisesTheLevel() throws Exception {
        var waiting = new FutureTask<>(() -> awaitNewestLevel(PATIENCE));
        Thread thread = Thread.ofPlatform().start(waiting);
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);

        node.useNewestFormat();

        assertTrue(waiting.get().compareTo(PATIENCE) < 0, "the wait counts toward the request's timeout");
        assertEquals(PATIENCE, awaitNewestLevel(PATIENCE));
    }

    @Test
    void theWaitEndsWithTheTimeout() {
        assertEquals(Refusal.TIMED_OUT, refusalAfter(Duration.ofMillis(50)));
    }

    @Test
    void anOlderMemberMeansThatTheUpgradeIsUnfinished() {
        var older = new MemberCommand.RegisterMember("n2", UUID.randomUUID(), "http://n2", EntryCodec.FORMAT_LEVEL - 1);
        node.replica().submit(Submission.of(older), PATIENCE);

        assertEquals(Refusal.UPGRADE_UNFINISHED, refusalAfter(PATIENCE));
    }
}
