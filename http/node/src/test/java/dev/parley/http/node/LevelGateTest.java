package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LevelGateTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Submission WRITE = Submission.of(new LeaseCommand.GrantLease(Duration.ofMinutes(1)));

    @ParameterizedTest
    @ValueSource(ints = {EntryCodec.LOWEST_LEVEL, EntryCodec.LOWEST_SERVED_LEVEL - 1})
    void nothingIsServedUntilTheOlderMemberIsRemoved(int level) {
        try (SingleNode node = SingleNode.atLevel(level)) {
            var older = new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", level);
            node.replica().submit(Submission.of(older), TIMEOUT);
            node.replica().seekLeadership(true);
            await().atMost(TIMEOUT).until(() -> node.replica().status().leader());
            var gate = new LevelGate(node.replica());

            assertTrue(gate.isCaughtUp());
            assertFalse(gate.status().ready()
                    || gate.status().staleReady()
                    || gate.status().leader());
            assertEquals(new Result.NotApplied(Refusal.NOT_READY), gate.submit(WRITE, TIMEOUT));
            assertEquals(new Reading.Unavailable(Refusal.NOT_READY), gate.readLinearizable(0, TIMEOUT));
            assertEquals(new Reading.Unavailable(Refusal.NOT_READY), gate.readStale(0, TIMEOUT));
            assertTrue(gate.obstacle().orElseThrow().contains("without n2;"), gate.obstacle()::toString);

            Submission removal = Submission.of(new MemberCommand.RemoveMember("n2"))
                    .causedBy("a trace")
                    .by("ann")
                    .withComment("its disk has failed");
            assertEquals(
                    new Outcome.Acknowledged(),
                    assertInstanceOf(Result.Decided.class, gate.submit(removal, TIMEOUT))
                            .outcome());

            await().atMost(TIMEOUT).until(() -> gate.status().ready());
            assertInstanceOf(Result.Decided.class, gate.submit(WRITE, TIMEOUT));
            assertEquals(Optional.empty(), gate.obstacle());
        }
    }
}
