package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The node of these tests is ready, but does not lead and therefore has not raised the format level. */
final class LevelWaitTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private final SingleNode node = SingleNode.start();

    private Optional<Refusal> awaitNewestLevel(Duration timeout) {
        return LevelWait.await(node.replica(), EntryCodec.FORMAT_LEVEL, timeout);
    }

    @Test
    void aRequestToANewClusterWaitsUntilTheLeaderRaisesTheLevel() {
        var waiting = CompletableFuture.supplyAsync(() -> awaitNewestLevel(PATIENCE));
        assertThrows(TimeoutException.class, () -> waiting.get(200, TimeUnit.MILLISECONDS));

        node.useNewestFormat();

        assertEquals(Optional.empty(), waiting.join());
    }

    @Test
    void theWaitEndsWithTheTimeout() {
        assertEquals(Optional.of(Refusal.TIMED_OUT), awaitNewestLevel(Duration.ofMillis(50)));
    }

    @Test
    void anOlderMemberMeansThatTheUpgradeIsUnfinished() {
        var older = new MemberCommand.RegisterMember("n2", UUID.randomUUID(), "http://n2", EntryCodec.FORMAT_LEVEL - 1);
        node.replica().submit(Submission.of(older), PATIENCE);

        assertEquals(Optional.of(Refusal.UPGRADE_UNFINISHED), awaitNewestLevel(PATIENCE));
    }
}
