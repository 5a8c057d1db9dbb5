package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.state.CommandTour.Step;
import dev.parley.store.state.CostMeter.Amount;
import dev.parley.store.view.Access;
import dev.parley.store.view.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts what each kind of command reads, writes and answers, once beside the state of one other user and once beside that of many.
 * The one user is there because some checks begin only with the first guard, schema or roll-out. */
@Tag("slow")
final class CommandCostTest {
    private static final Amount ORDINARY_MAX = new Amount(2_500, 256 << 10);
    private static final Amount BULK_MAX = new Amount(250_000, 64 << 20);

    private static final int OTHERS = 40;

    private static final String ADD_EVENTS = """
            AcceptUntried ApproveReview ClaimLeadership ConfirmRecovery DeleteProcess Enter Expire FinishRun Freeze Leave NoteRedistribution
            OpenReview OpenReviewOfEffect ProposeRollout Protect PutProcess RejectReview ReportInstance Resign SteerRollout Unfreeze Unprotect
            """;
    private static final String PROPOSE =
            " CastVote Propose ProposeChecked ProposeIfUnchanged ProposeRollback ProposeRollout ";
    private static final String REVIEW = " ApproveReview OpenReview OpenReviewOfEffect ";
    private static final String ADD_OR_DELETE_USERS = " DeleteIssuer DeleteUser PutBoundUser PutUser SignIn ";

    /**
     * The lists that a command may walk, by keyspace or family of cells. Their entries are small, and all but the locks have a
     * {@link CountedLimit}. Before you add a command here, look for a way to read only what concerns it.
     */
    private static final Map<String, String> WALKS = Map.ofEntries(
            Map.entry("ACCESS", "DeleteIssuer DeleteRole PutBoundUser PutIssuer SetMode SignIn"),
            Map.entry(
                    "CONFIG_PROTECTION",
                    PROPOSE + REVIEW + ADD_OR_DELETE_USERS
                            + "AcceptUntried DeleteRole DeleteSchema Freeze Protect PutRole PutSchema RejectReview SteerRollout"),
            Map.entry("CONFIG_REVIEW", ADD_OR_DELETE_USERS + "OpenReview OpenReviewOfEffect"),
            Map.entry("CONFIG_ROLLOUT", "DeleteIssuer DeleteUser Freeze Protect ReportConfig Tick"),
            Map.entry("CONFIG_SCHEMA", REVIEW + "PutSchema"),
            Map.entry("GUARD", "DeleteGuard PutGuard"),
            Map.entry("HOOK", ADD_EVENTS + PROPOSE),
            Map.entry("age", "Tick"),
            Map.entry("hook-told", ADD_EVENTS),
            Map.entry("lock", "DeleteUser"),
            Map.entry("owner", "DeleteIssuer DeleteUser"),
            // The first two follow the opening of a writer, which empties the cache of quotas.
            Map.entry("quotas", "CastVote CloseWriter CountQuotas DeleteQuota PutQuota"),
            Map.entry("rollout-author", "ProposeRollout"),
            Map.entry("rollout-outage", "Tick"),
            Map.entry("rollout-restart", "Tick"),
            Map.entry("rollouts-under-way", PROPOSE + REVIEW),
            Map.entry("share", "ReportConfig Tick"),
            // A tick forgets the responses that have expired, whoever holds them.
            Map.entry("share-item", "Tick"));

    private static List<Step> alone;
    private static List<Step> beside;

    @BeforeAll
    static void measure() {
        alone = CommandTour.through(clusterWith(1));
        beside = CommandTour.through(clusterWith(OTHERS));
    }

    @Test
    void everyKindOfCommandIsMeasured() {
        Set<Class<?>> missing = RandomRecords.kinds(Command.class).collect(Collectors.toCollection(HashSet::new));
        alone.forEach(step -> step.kinds().forEach(missing::remove));
        assertEquals(Set.of(), missing, "add these commands to CommandTour");
    }

    @Test
    void everyCommandStaysWithinItsBounds() {
        List<String> excesses = new ArrayList<>();
        for (Step step : Stream.concat(alone.stream(), beside.stream()).toList()) {
            Amount max = step.isBulk() ? BULK_MAX : ORDINARY_MAX;
            if (CostMeter.total(step.cost().reads).exceeds(max)) {
                excesses.add(step.name() + " reads " + step.cost().reads);
            }
            if (CostMeter.total(step.cost().writes).exceeds(max)) {
                excesses.add(step.name() + " writes " + step.cost().writes);
            }
            if (step.answerBytes() > (step.isBulk() ? Limits.TRANSACTION_ANSWER_BYTES_MAX : ORDINARY_MAX.bytes())) {
                excesses.add(step.name() + " answers with " + step.answerBytes() + " bytes");
            }
        }
        assertEquals("", String.join("\n", excesses));
    }

    @Test
    void unrelatedStateAddsOnlyTheKnownWalks() {
        SortedMap<String, SortedSet<String>> grown = new TreeMap<>();
        for (int i = 0; i < alone.size(); i++) {
            Step step = beside.get(i);
            Stream.concat(
                            grown(alone.get(i).cost().reads, step.cost().reads),
                            grown(alone.get(i).cost().writes, step.cost().writes))
                    .filter(family -> !mayWalk(step, family))
                    .forEach(family -> grown.computeIfAbsent(family, missing -> new TreeSet<>())
                            .add(step.name()));
        }
        assertEquals(Map.of(), grown);
    }

    private static boolean mayWalk(Step step, String family) {
        return List.of(WALKS.getOrDefault(family, "").split("\\s+", -1)).contains(step.name());
    }

    private static Stream<String> grown(Map<String, Amount> before, Map<String, Amount> after) {
        return after.keySet().stream()
                .filter(family -> after.get(family).exceeds(withSlack(before.getOrDefault(family, Amount.NONE))));
    }

    /** Numbers and Merkle peaks take more bytes in a larger state, and a bulk command reads a few entries twice once its buffer is full. */
    private static Amount withSlack(Amount amount) {
        return amount.plus(new Amount(8 + amount.items() / 100, 512 + amount.bytes() / 100));
    }

    /** Large items take 100 kB each, so that a command which reads a few of them also exceeds its bounds. */
    private static TeamCluster clusterWith(int others) {
        var cluster = new TeamCluster(EntryCodec.FORMAT_LEVEL, EntryCodec.FORMAT_LEVEL);
        Bytes large = Bytes.utf8("1".repeat(100_000));
        var lease = new Command.LeaseChoice.Own(Duration.ofHours(1));
        var month = new RolloutPlan.Stage(new Audience(50, List.of()), Limits.STAGE_MAX);
        var plan = new RolloutPlan(List.of(month), RolloutPlan.Threshold.NONE, RolloutPlan.Threshold.NONE);
        for (int i = 0; i < others; i++) {
            String name = "other" + i;
            var scope = new ProtectedScope.Selection(List.of(ProtectedScope.prefix(name + "/")));
            String folder = name + "/prod/" + "f".repeat(1_000) + "/";
            var changes = IntStream.range(0, 100).mapToObj(path -> put(folder + path, "1"));
            cluster.operate(TeamCluster.role(name));
            cluster.operate(new AccessCommand.PutUser(name, List.of(Access.ROOT), ""));
            cluster.done(name, new AccessCommand.PutToken(name, name, Bytes.EMPTY, Long.MAX_VALUE));
            cluster.done(name, StateScript.put(name, large.utf8(), lease));
            cluster.done(
                    name,
                    new LockCommand.Acquire(
                            new LockName(LockName.Kind.LOCK, name), name, lease, 1, 1, Bytes.EMPTY, false));
            cluster.done(name, new LockCommand.PutGuard(name, "guard", Bytes.utf8(name + "/guarded/")));
            cluster.done(name, new QuotaCommand.PutQuota(Bytes.utf8(name + "/limited/"), 10, 1_000));
            cluster.done(name, new LedgerCommand.AppendEntry(name, Key.of("k"), large, "", Optional.empty()));
            cluster.done(name, new ProcessCommand.PutProcess(name, ProcessHandlerTest.specification(1)));
            cluster.done(name, new HookCommand.PutHook(name, "redistribution_begun", "http://receiver", 0));
            cluster.done(name, new ConfigCommand.PutSchema(Key.of(name + "/test/"), large, 0));
            cluster.done(name, release(put(name + "/base/text", large.utf8())));
            cluster.done(name, TeamCluster.review(name + "/base/reviewed"));
            var proposal = release(changes.toArray(ConfigCommand.ConfigChange[]::new));
            long id = ((Outcome.Proposed) cluster.done(name, new RolloutCommand.ProposeRollout(proposal, plan)))
                    .proposal();
            cluster.done(name, new RolloutCommand.NoteReaders(id, cluster.script.revision(), List.of(name)));
            cluster.done(name, new ConfigCommand.ReportConfig(name, ConfigScope.prefix(Bytes.utf8(name)), 1, true, ""));
            cluster.done(
                    name,
                    new ProtectionCommand.Protect(scope, new ProtectionPolicy(1, List.of(), List.of(), Duration.ZERO)));
            cluster.done(name, new ProtectionCommand.Freeze(scope, ""));
            cluster.script.run(TeamCluster.once(name, "once", StateScript.put(name + "/once", "x")));
        }
        long epoch = Leadership.in(cluster.script.map).orElseThrow().epoch();
        // The first events end up in the backlogs of the hooks.
        for (int i = 0; i < 100 + Limits.CLUSTER_EVENTS_MAX; i++) {
            cluster.operate(new PlacementCommand.NoteRedistribution(epoch, i < 100, 1));
        }
        return cluster;
    }
}
