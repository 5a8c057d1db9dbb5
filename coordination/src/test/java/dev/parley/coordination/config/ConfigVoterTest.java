package dev.parley.coordination.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.MemoryCluster;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import dev.parley.store.view.ConfigProposals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members that vote by themselves, on one log in memory. The proposer here is one that proposes and is never heard of again. */
@Execution(ExecutionMode.CONCURRENT)
final class ConfigVoterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long TIMEOUT_MILLIS = 1_000;

    private final MemoryCluster cluster = new MemoryCluster("n1", "n2", "n3");
    private final List<AutoCloseable> voters = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong nanosPerLook = new AtomicLong();
    private final AtomicLong looks = new AtomicLong();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable voter : voters.reversed()) {
            voter.close();
        }
        cluster.close();
    }

    private void register(String... nodes) {
        for (String node : nodes) {
            submit(
                    "n1",
                    new MemberCommand.RegisterMember(
                            node, new UUID(1, node.hashCode()), "http://" + node, EntryCodec.FORMAT_LEVEL));
        }
    }

    private Outcome submit(String node, Command command) {
        Result result = cluster.replica(node).submit(Submission.of(command), PATIENCE);
        return assertInstanceOf(Result.Decided.class, result).outcome();
    }

    private void votes(String node, ConfigValidator... validators) {
        Mesh alone = new Mesh(
                MeshConfig.of(
                        "test", new PeerIdentity(node, UUID.randomUUID()), System::nanoTime, new SplittableRandom(7)),
                (peer, lane, receiver) -> {
                    throw new Transport.LinkFailure("there is nobody else");
                });
        Channels channels = Channels.open(
                alone, () -> true, System::nanoTime, System::currentTimeMillis, Thread::startVirtualThread);
        voters.add(channels);
        voters.add(ConfigVoter.start(
                cluster.replica(node),
                node,
                ConfigChecker.with(List.of(validators), SealingKeys.NONE),
                () -> {
                    looks.incrementAndGet();
                    nanos.addAndGet(nanosPerLook.get());
                    return nanos.get();
                },
                new ConfigNotifier(channels)));
    }

    private long propose(Quorum quorum) {
        var change = new ConfigChange(Key.of("a"), Optional.of(Bytes.utf8("1")));
        Outcome outcome =
                submit("n1", new Propose(List.of(change), quorum, Command.Precondition.NONE, "", TIMEOUT_MILLIS));
        return assertInstanceOf(Outcome.Proposed.class, outcome).proposal();
    }

    private ConfigProposal proposal(long id) {
        try (StateView view = cluster.replica("n1").view().orElseThrow()) {
            return ConfigProposals.find(view, id).orElseThrow();
        }
    }

    private static void await(BooleanSupplier condition) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    @Test
    @DisplayName("every member judges by what is installed on it, and says why it votes against")
    void everyMemberJudgesForItself() {
        register("n1", "n2", "n3");
        votes("n2");
        votes("n3", (path, json) -> Optional.of("n3 wants no " + path));
        long all = propose(new Quorum.All());
        await(() -> !proposal(all).isPending());
        assertInstanceOf(Verdict.Rejected.class, proposal(all).verdict());
        assertTrue(proposal(all).votes().stream().anyMatch(vote -> vote.reason().equals("a: n3 wants no a")));
        long majority = propose(new Quorum.Majority());
        await(() -> !proposal(majority).isPending());
        assertInstanceOf(Verdict.Committed.class, proposal(majority).verdict());
    }

    @Test
    void aSmallProposalWaitsForOneLargeProposalAtMost() {
        register("n1", "n2", "n3");
        for (String path : List.of("large1", "large2")) {
            var change = new ConfigChange(Key.of(path), Optional.of(Bytes.utf8("\"" + "x".repeat(70_000) + "\"")));
            submit("n2", new Propose(List.of(change), new Quorum.All(), Command.Precondition.NONE, "", TIMEOUT_MILLIS));
        }
        propose(new Quorum.All());
        cluster.replica("n3").readLinearizable(0, PATIENCE).close();
        List<String> checked = new CopyOnWriteArrayList<>();
        votes("n3", (path, json) -> {
            checked.add(path);
            return Optional.empty();
        });
        await(() -> checked.contains("large2") && checked.contains("a"));
        assertTrue(checked.indexOf("a") < checked.indexOf("large2"), checked::toString);
    }

    @Test
    void aLongCheckOfASchemaDelaysNoOtherVote() {
        register("n1", "n2", "n3");
        submit("n1", new ConfigCommand.PutSchema(Key.of("long"), Bytes.utf8("{\"items\":{\"minimum\":0}}"), 0));
        var change = new ConfigChange(Key.of("long"), Optional.of(Bytes.utf8("[" + "1,".repeat(20_000) + "1]")));
        var propose =
                new Propose(List.of(change), new Quorum.Majority(), Command.Precondition.NONE, "", TIMEOUT_MILLIS);
        long checkedAt;
        try (StateView view = cluster.replica("n1").view().orElseThrow()) {
            checkedAt = view.position().revision();
        }
        var checked = new ConfigCommand.ProposeChecked(propose, Optional.empty(), Optional.empty(), checkedAt);
        long slow =
                assertInstanceOf(Outcome.Proposed.class, submit("n1", checked)).proposal();
        nanosPerLook.set(Duration.ofMillis(60).toNanos());
        var quickIsDone = new CompletableFuture<Void>();
        votes("n2", (path, json) -> {
            if (path.equals("long")) {
                quickIsDone.join();
            }
            return Optional.empty();
        });
        try {
            long quick = propose(new Quorum.Majority());
            await(() -> !proposal(quick).isPending());
            assertTrue(proposal(slow).isPending());
        } finally {
            quickIsDone.complete(null);
        }
        await(() -> !proposal(slow).isPending());
        assertInstanceOf(Verdict.Committed.class, proposal(slow).verdict());
    }

    @Test
    void theValuesOfAReviewAreCheckedAgainstItsNewSchemas() {
        for (String node : List.of("n1", "n2", "n3")) {
            submit(
                    "n1",
                    new MemberCommand.RegisterMember(
                            node, new UUID(1, node.hashCode()), "http://" + node, EntryCodec.FORMAT_LEVEL));
        }
        cluster.replica("n1").seekLeadership(true);
        await(() -> {
            try (StateView view = cluster.replica("n1").view().orElseThrow()) {
                return ClusterState.formatLevel(view) == EntryCodec.FORMAT_LEVEL;
            }
        });
        votes("n2");
        submit("n1", new ConfigCommand.PutSchema(Key.of("a"), Bytes.utf8("false"), 0));
        List.of("dora", "lea").forEach(user -> submit("n1", new AccessCommand.PutUser(user, List.of("root"), "")));
        submit("n1", new AccessCommand.PutToken("t", "dora", Bytes.wrap(new byte[32]), 0));
        as("dora", new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));

        var change = new ConfigChange(Key.of("a"), Optional.of(Bytes.utf8("1")));
        var entries = new Propose(List.of(change), new Quorum.Majority(), Command.Precondition.NONE, "", 0);
        var reviewed = new ReviewedChange(
                Optional.of(new ConfigCommand.ProposeChecked(entries, Optional.empty(), Optional.empty(), 0)),
                List.of(new SchemaEdit(Key.of("a"), Optional.of(Bytes.utf8("true")), false)),
                "",
                Optional.of(new ReviewedChange.Effect(Bytes.EMPTY, 0)));
        long review = assertInstanceOf(
                        Outcome.ReviewStored.class, as("dora", new ReviewCommand.OpenReviewOfEffect(reviewed, 0)))
                .review();
        long id = assertInstanceOf(
                        Outcome.Proposed.class,
                        as("lea", new ReviewCommand.ApproveReview(review, review, TIMEOUT_MILLIS)))
                .proposal();

        await(() -> proposal(id).votes().size() == 2);
        assertInstanceOf(Verdict.Committed.class, proposal(id).verdict());
    }

    private Outcome as(String user, Command command) {
        Result result = cluster.replica("n1").submit(Submission.of(command).by(user), PATIENCE);
        return assertInstanceOf(Result.Decided.class, result).outcome();
    }

    @Test
    void aNodeWhoseValidatorBreaksVotesAgainstAndGoesOnVoting() {
        register("n1", "n2");
        votes("n2", (path, json) -> {
            throw new NoClassDefFoundError("gone");
        });
        for (int change = 0; change < 2; change++) {
            long id = propose(new Quorum.All());
            await(() -> !proposal(id).isPending());
            assertInstanceOf(Verdict.Rejected.class, proposal(id).verdict());
        }
    }

    @Test
    @DisplayName("the leader ends what a proposer left behind, once that had its time")
    @Tag("slow")
    void theLeaderEndsWhatAProposerLeft() {
        register("n1", "n2", "n3");
        cluster.replica("n2").seekLeadership(true);
        await(() -> cluster.replica("n2").status().leader());
        votes("n2", (path, json) -> Optional.of("no"));
        long id = propose(new Quorum.Majority());
        await(() -> proposal(id).votes().size() == 2);
        long seen = looks.get();
        await(() -> looks.get() > seen + 10);
        assertEquals(new Verdict.Pending(), proposal(id).verdict(), "its proposer may still end it");
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        await(() -> !proposal(id).isPending());
        assertEquals(new Verdict.Aborted(), proposal(id).verdict());
    }
}
