package dev.parley.coordination.config;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose.Quorum;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.command.Submission;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.state.ConfigConditions;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The proposer's side of a change of the configuration: checks it, proposes it, waits for the votes, and asks the members who has
 * applied it. What it answers comes from the agreed state. When the time is over it says so in the log, and whatever comes first
 * there, the last vote or the end of the time, counts on every node.
 */
public final class ConfigProposer {
    /** What ending a proposal may take beyond the time the client gave. */
    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(5);

    /** Membership makes no revision that could be waited for, and a new node has to wait for it only once. */
    private static final long MEMBERSHIP_CHECK_NANOS = Duration.ofMillis(20).toNanos();

    /** Votes make no revision, and a voter can disappear at any time. */
    private static final Duration VOTE_CHECK = Duration.ofMillis(250);

    private final Replica replica;
    private final ConfigChecker checker;
    private final LongSupplier nanos;
    private final MemberRevisions members;
    private final String node;
    private final ConfigNotifier notifier;
    private final List<SchemaEdit> assumedSchemas;

    public ConfigProposer(
            Replica replica,
            ConfigChecker checker,
            LongSupplier nanos,
            MemberRevisions members,
            String node,
            ConfigNotifier notifier) {
        this(replica, checker, nanos, members, node, notifier, List.of());
    }

    private ConfigProposer(
            Replica replica,
            ConfigChecker checker,
            LongSupplier nanos,
            MemberRevisions members,
            String node,
            ConfigNotifier notifier,
            List<SchemaEdit> assumedSchemas) {
        this.assumedSchemas = assumedSchemas;
        this.replica = replica;
        this.checker = checker;
        this.nanos = nanos;
        this.members = members;
        this.node = node;
        this.notifier = notifier;
    }

    /** The same proposer, submitting through another view of the replica, such as that of one user. */
    public ConfigProposer on(Replica other) {
        return new ConfigProposer(other, checker, nanos, members, node, notifier, assumedSchemas);
    }

    /** The same proposer, checking values against the schemas as they will be after these changes. */
    public ConfigProposer assuming(List<SchemaEdit> schemas) {
        return new ConfigProposer(replica, checker, nanos, members, node, notifier, schemas);
    }

    /** Whether a member has applied a revision, by asking that member. */
    @FunctionalInterface
    public interface MemberRevisions {
        /** @return completes within about the time given; whoever does not want to know any more cancels it */
        CompletableFuture<Boolean> hasApplied(String url, long revision, Duration timeout);
    }

    /** Which members shall have applied a change before the client is answered. */
    public enum AppliedBy {
        NONE,
        MAJORITY,
        ALL;

        int count(int members) {
            return switch (this) {
                case NONE -> 0;
                case MAJORITY -> members / 2 + 1;
                case ALL -> members;
            };
        }
    }

    /**
     * What a client asks for.
     *
     * @param timeout for the votes and for applying together
     * @param plan by which the changes reach the clients; empty for all of them at once
     * @param restores the revision whose values the changes claim to restore
     */
    public record Request(
            List<ConfigChange> changes,
            Quorum quorum,
            AppliedBy appliedBy,
            Precondition precondition,
            String comment,
            Duration timeout,
            Optional<RolloutPlan> plan,
            Optional<UnchangedSince> unchanged,
            OptionalLong restores) {
        public Request(
                List<ConfigChange> changes,
                Quorum quorum,
                AppliedBy appliedBy,
                Precondition precondition,
                String comment,
                Duration timeout,
                Optional<RolloutPlan> plan,
                Optional<UnchangedSince> unchanged) {
            this(changes, quorum, appliedBy, precondition, comment, timeout, plan, unchanged, OptionalLong.empty());
        }

        /** The request for a change that was stored in a review. */
        public static Request of(ConfigCommand.ProposeChecked change, Duration timeout) {
            ConfigCommand.Propose stored = change.proposal();
            return new Request(
                    stored.changes(),
                    stored.quorum(),
                    AppliedBy.NONE,
                    stored.precondition(),
                    stored.comment(),
                    timeout,
                    change.plan(),
                    change.unchanged());
        }

        public List<Key> paths() {
            return changes.stream().map(ConfigChange::path).toList();
        }

        public Request inStages(RolloutPlan stages) {
            return new Request(
                    changes, quorum, appliedBy, precondition, comment, timeout, Optional.of(stages), unchanged);
        }

        public Request onlyIf(Optional<UnchangedSince> condition) {
            return new Request(changes, quorum, appliedBy, precondition, comment, timeout, plan, condition, restores);
        }

        public Request restoring(OptionalLong revision) {
            return new Request(changes, quorum, appliedBy, precondition, comment, timeout, plan, unchanged, revision);
        }

        /** Why the state machine would refuse the request in this state; empty if it would let the members vote. */
        public Optional<Outcome> refusal(MapView view, long revision, String author) {
            int voters = Members.all(view).size();
            if (voters > 0 && quorum.of(voters) > voters) { // a proposal would wait until this node has registered
                return Optional.of(new Outcome.QuorumImpossible(quorum.of(voters), voters));
            }
            return new ConfigConditions(changes, precondition, unchanged, plan.isPresent())
                    .refusal(view, revision, author, ClusterState.formatLevel(view));
        }

        private ConfigCommand.Propose proposal() {
            return new ConfigCommand.Propose(changes, quorum, precondition, comment, timeout.toMillis());
        }

        /** The command for changes that passed this node's checks at a revision. */
        public ConfigCommand.ProposeChecked commandCheckedAt(long revision) {
            return new ConfigCommand.ProposeChecked(proposal(), plan, unchanged, revision);
        }

        public Command command() {
            ConfigCommand.Propose proposal = proposal();
            if (unchanged.isPresent()) {
                return new ConfigCommand.ProposeIfUnchanged(proposal, plan, unchanged.get());
            }
            return plan.<Command>map(stages -> new RolloutCommand.ProposeRollout(proposal, stages))
                    .orElse(proposal);
        }
    }

    /** @param replayed whether an earlier copy of the same request had made the proposal */
    public record Proposed(Agreement agreement, boolean replayed) {
        /** What the state machine has decided in place of a commit, if anything. */
        public Optional<Outcome> refusal() {
            return switch (agreement) {
                case Agreement.NotCommitted(ConfigProposal ended)
                when ended.verdict() instanceof Verdict.Refused(Outcome why) -> Optional.of(why);
                case Agreement.NotProposed(Result.Decided(Outcome.Replayed(long at, Outcome first), long now)) ->
                    Optional.of(first);
                case Agreement.NotProposed(Result.Decided(Outcome outcome, long now)) -> Optional.of(outcome);
                default -> Optional.empty();
            };
        }
    }

    /** What became of a proposal. */
    public sealed interface Agreement {
        /**
         * The change is in force.
         *
         * @param appliedMillis after how many milliseconds each member was known to have applied it
         * @param pending members that were waited for in vain
         */
        record Committed(ConfigProposal proposal, long revision, Map<String, Long> appliedMillis, List<String> pending)
                implements Agreement {}

        /** The proposal was not accepted, or nobody knows whether it was. @param result never {@link Outcome.Proposed} */
        record NotProposed(Result result) implements Agreement {}

        /** The change will never be in force: rejected, refused, or not voted on in time. */
        record NotCommitted(ConfigProposal proposal) implements Agreement {}

        /** The change may still come into force: too few members voted in time, and the proposal could not be ended. */
        record Undecided(long proposal) implements Agreement {}

        /** The proposal ended, and is not remembered any more. */
        record Forgotten(long proposal) implements Agreement {}
    }

    /** What this node has against the changes, before anybody is asked to vote; empty when it would vote for them. */
    public List<ConfigChecker.Fault> check(List<ConfigChange> changes, Predicate<String> mayOpen) {
        return replica.view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return checker.faults(view, view.position().revision(), changes, assumedSchemas, mayOpen);
                    }
                })
                .orElse(List.of()); // without a state nobody can vote here either
    }

    /**
     * Waits for the members' votes, if a submission has made a proposal.
     *
     * @param stillPending is called several times a second during the vote
     */
    public Proposed awaitVotes(Result result, long deadline, Consumer<ConfigProposal> stillPending) {
        return switch (result) {
            case Result.Decided(Outcome.Proposed(long id), long at) -> {
                find(id).proposal().ifPresent(notifier::proposed);
                yield new Proposed(await(id, deadline, stillPending, notifier::committed), false);
            }
            // Whoever served the first copy of the request tells the others.
            case Result.Decided(Outcome.Replayed(long at, Outcome.Proposed(long id)), long now) ->
                new Proposed(await(id, deadline, stillPending, (proposal, revision) -> {}), true);
            default -> new Proposed(new Agreement.NotProposed(result), false);
        };
    }

    /** A node that has just started is no member yet, for a moment; until then it has no vote. */
    public Result submit(Submission submission, long deadline) {
        boolean needsVotes = !(submission.command().unconditional() instanceof ConfigCommand.PutSchema);
        while (needsVotes && !isMember()) {
            if (left(deadline).isZero()) {
                return new Result.NotApplied(Replica.Refusal.NOT_READY);
            }
            LockSupport.parkNanos(this, MEMBERSHIP_CHECK_NANOS);
        }
        return replica.submit(submission, left(deadline));
    }

    private boolean isMember() {
        return replica.view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return Members.find(view, node).isPresent();
                    }
                })
                .orElse(false);
    }

    private Duration left(long deadline) {
        return Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
    }

    private Agreement await(
            long id,
            long deadline,
            Consumer<ConfigProposal> stillPending,
            BiConsumer<ConfigProposal, Long> onCommitted) {
        Optional<ConfigProposal> ended = awaitEnd(id, deadline, stillPending);
        if (ended.isEmpty()) {
            Result aborted = replica.submit(Submission.of(new ConfigCommand.AbortProposal(id)), ABORT_TIMEOUT);
            if (!(aborted instanceof Result.Decided)) {
                return new Agreement.Undecided(id);
            }
            ended = find(id).ended();
        }
        if (ended.isEmpty()) {
            return new Agreement.Forgotten(id);
        }
        ConfigProposal proposal = ended.get();
        if (!(proposal.verdict() instanceof Verdict.Committed(long revision))) {
            return new Agreement.NotCommitted(proposal);
        }
        if (proposal.plan().isEmpty()) { // otherwise the stable values are what they were
            onCommitted.accept(proposal, revision);
        }
        return new Agreement.Committed(proposal, revision, Map.of(node, 0L), List.of());
    }

    /** @return empty when the time is over and the proposal is still pending */
    private Optional<ConfigProposal> awaitEnd(long id, long deadline, Consumer<ConfigProposal> stillPending) {
        KeyRange range = KeyRange.single(ConfigProposal.keyOf(id));
        while (true) {
            Found found = find(id);
            Duration left = left(deadline);
            boolean pending = found.proposal().filter(ConfigProposal::isPending).isPresent();
            if (!pending || left.isZero()) {
                return found.ended();
            }
            found.proposal().ifPresent(stillPending);
            replica.awaitChange(
                    Keyspace.PROPOSAL, range, found.revision(), left.compareTo(VOTE_CHECK) < 0 ? left : VOTE_CHECK);
        }
    }

    /** @param revision of the state that was looked at */
    private record Found(Optional<ConfigProposal> proposal, long revision) {
        Optional<ConfigProposal> ended() {
            return proposal.filter(found -> !found.isPending());
        }
    }

    private Found find(long id) {
        return replica.view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return new Found(
                                ConfigProposals.recall(view, id),
                                view.position().revision());
                    }
                })
                .orElseGet(() -> new Found(Optional.empty(), id));
    }

    // -- who has applied it -----------------------------------------------------------------------------------------

    /** Waits until enough members have applied a change. This node has, because the commit was read from its state. */
    public Agreement.Committed awaitApplied(Agreement.Committed committed, AppliedBy wanted, long deadline) {
        ConfigProposal proposal = committed.proposal();
        long revision = committed.revision();
        long start = nanos.getAsLong();
        Map<String, Long> applied = new ConcurrentHashMap<>(committed.appliedMillis());
        int needed = wanted.count(proposal.voters().size());
        if (needed > 1) {
            CompletableFuture<Void> enough = new CompletableFuture<>();
            List<CompletableFuture<Boolean>> questions = new ArrayList<>();
            urlsOfOthers(proposal.voters()).forEach((member, url) -> {
                CompletableFuture<Boolean> question = members.hasApplied(url, revision, left(deadline));
                questions.add(question);
                question.thenAccept(has -> {
                    if (has) {
                        applied.put(member, (nanos.getAsLong() - start) / 1_000_000);
                        if (applied.size() >= needed) {
                            enough.complete(null);
                        }
                    }
                });
            });
            await(enough, left(deadline));
            questions.forEach(question -> question.cancel(false));
        }
        List<String> pending = applied.size() >= needed
                ? List.of()
                : proposal.voters().stream()
                        .filter(member -> !applied.containsKey(member))
                        .toList();
        return new Agreement.Committed(proposal, revision, new TreeMap<>(applied), pending);
    }

    private static void await(CompletableFuture<Void> enough, Duration left) {
        try {
            enough.get(left.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException notAll) {
            return; // the answer names the members that are missing
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, String> urlsOfOthers(List<String> voters) {
        Map<String, String> urls = new TreeMap<>();
        replica.view().ifPresent(newest -> {
            try (StateView view = newest) {
                Members.all(view).stream()
                        .filter(member ->
                                voters.contains(member.node()) && !member.node().equals(node))
                        .forEach(member -> urls.put(member.node(), member.url()));
            }
        });
        return urls;
    }
}
