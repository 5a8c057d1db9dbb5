package dev.parley.http.api.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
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
    private static final class JoiningNode extends TestFacts implements Voters {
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
            server.node().replica().seekLeadership(true);
            Awaitility.await().until(() -> formatLevel(server) >= Voters.FORMAT_LEVEL_MIN);
            var promotion = CompletableFuture.supplyAsync(
                    () -> server.post("/v1/members/n2:promote?timeout=30s", ""), Thread::startVirtualThread);
            Awaitility.await().until(() -> facts.polls.get() > 2 || promotion.isDone());

            var member = new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", EntryCodec.FORMAT_LEVEL);
            server.node().replica().submit(Submission.of(member), Duration.ofSeconds(10));

            assertEquals(204, promotion.join().status());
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

    @Test
    void noVoterChangesBeforeAllMembersAreUpgraded() {
        try (TestServer server = TestServer.start(facts)) {
            var older =
                    new MemberCommand.RegisterMember("n2", new UUID(2, 2), "http://n2", Voters.FORMAT_LEVEL_MIN - 1);
            server.node().replica().submit(Submission.of(older), Duration.ofMinutes(1));

            assertEquals("not-ready", server.post("/v1/members/n2:promote", "").problem());
        }
    }

    private static int formatLevel(TestServer server) {
        try (var view = server.node().replica().view().orElseThrow()) {
            return ClusterState.formatLevel(view);
        }
    }
}
