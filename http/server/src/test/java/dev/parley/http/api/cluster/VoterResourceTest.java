package dev.parley.http.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class VoterResourceTest {
    private final JoiningNode facts = new JoiningNode();

    /** The node n2 has a session in ZooKeeper, and every change of the voters succeeds. */
    private static class JoiningNode extends TestFacts implements Voters {
        private final AtomicInteger polls = new AtomicInteger();

        @Override
        public Set<String> alive() {
            polls.incrementAndGet();
            return Set.of("n1", "n2");
        }

        @Override
        public Voters voters() {
            return this;
        }

        @Override
        public Optional<VoterCount> count() {
            return Optional.empty();
        }

        @Override
        public ChangeResult change(VoterChange change, Duration timeout) {
            return new ChangeResult.Committed();
        }
    }

    @Test
    void aPromotionWaitsForANodeThatIsAboutToRegister() {
        try (TestServer server = TestServer.start(facts)) {
            var promotion = CompletableFuture.supplyAsync(
                    () -> server.post("/v1/members/n2:promote?timeout=30s", ""), Thread::startVirtualThread);
            Awaitility.await().until(() -> facts.polls.get() > 2 || promotion.isDone());

            var member = new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL);
            server.node().replica().submit(Submission.of(member), Duration.ofSeconds(10));

            assertEquals(204, promotion.join().status());
        }
    }

    @Test
    void aFencedRemovalTakesNoVote() {
        var demotions = new AtomicInteger();
        var withStoppedVoter = new JoiningNode() {
            @Override
            public Optional<VoterCount> count() {
                return Optional.of(new VoterCount(List.of(new VoterCount.Seat(3, "n3", false))));
            }

            @Override
            public boolean haveChanged() {
                return true;
            }

            @Override
            public ChangeResult change(VoterChange change, Duration timeout) {
                demotions.incrementAndGet();
                return super.change(change, timeout);
            }
        };
        try (TestServer server = TestServer.start(withStoppedVoter)) {
            var member = new MemberCommand.RegisterMember("n3", new UUID(3, 3), "http://n3", EntryCodec.FORMAT_LEVEL);
            server.node().replica().submit(Submission.of(member), Duration.ofSeconds(10));

            assertEquals(
                    400,
                    server.send("DELETE", "/v1/members/n3", "", "Parley-Fence: nobodys:1")
                            .status());
            assertEquals(0, demotions.get());

            assertEquals(204, server.send("DELETE", "/v1/members/n3", "").status());
            assertEquals(1, demotions.get());
        }
    }

    @Test
    void aMistypedNameIsRefusedWithoutWaiting() {
        try (TestServer server = TestServer.start(facts)) {
            assertEquals(
                    "no-such-member", server.post("/v1/members/n3:promote", "").problem());
            assertEquals(1, facts.polls.get());
        }
    }

    @Test
    void aNodeThatNeverRegistersIsRefused() {
        try (TestServer server = TestServer.start(facts)) {
            assertEquals(
                    "no-such-member", server.post("/v1/members/n2:promote", "").problem());
        }
    }
}
