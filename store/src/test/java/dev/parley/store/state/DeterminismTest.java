package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.Tier;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.proof.RevisionTree;
import dev.parley.store.state.RandomLog.Enforcement;
import dev.parley.store.state.RandomLog.Setup;
import dev.parley.store.state.RandomLog.Step;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Applies {@linkplain RandomLog random logs}. No entry may throw, and every node must reach the same state with the same answers. */
final class DeterminismTest {
    private static final int NEWEST = EntryCodec.FORMAT_LEVEL;
    private static final int ROUNDS = 400;
    private static final int SEEDS_MAX = 40;

    /** The search goes on until every kind has succeeded, so a change of the rules cannot make it fail by chance. */
    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"NEVER", "ALWAYS"})
    void everyKindOfCommandSucceedsAndHasTheSameOutcomeOnEveryNode(Enforcement enforcement) {
        Set<Class<?>> missing = RandomRecords.kinds(Command.class).collect(Collectors.toCollection(LinkedHashSet::new));
        if (enforcement == Enforcement.NEVER) {
            missing.removeIf(DeterminismTest::needsEnforcement);
        }
        for (int seed = 0; seed < SEEDS_MAX && !missing.isEmpty(); seed++) {
            // Only an upgrade lets RaiseFormatLevel succeed while access control is enforced.
            RandomLog log = check(
                    new Setup(seed, seed % 4 == 1 ? NEWEST - 1 : NEWEST, NEWEST, enforcement, List.copyOf(missing)));
            log.steps.stream()
                    .filter(step -> step.level() == NEWEST && step.wasEnforced() == (enforcement == Enforcement.ALWAYS))
                    .forEach(step -> succeeded(step).forEach(missing::remove));
        }
        assertEquals(Set.of(), missing, "these commands never succeeded; see LikelyValues");
    }

    @Test
    void theSameLogGivesTheSameStateAndTheSameAnswersEverywhere() {
        check(new Setup(80, NEWEST, NEWEST, Enforcement.SWITCHED));
    }

    /** A node must be able to replay the entries of every level. */
    @Test
    void olderLevelsAndUpgradesHaveTheSameOutcomesOnEveryNode() {
        check(new Setup(0, EntryCodec.LOWEST_LEVEL, NEWEST, Enforcement.SWITCHED));
        check(new Setup(1, EntryCodec.LEVEL_OF_OWNERS, EntryCodec.LEVEL_OF_WORKERS, Enforcement.ALWAYS));
    }

    @Test
    @Tag("extended")
    void noCommandIsSoOddThatApplyThrows() {
        for (int seed = 0; seed < Tier.seeds(80); seed++) {
            check(setup(100 + seed));
        }
    }

    /** Half of the clusters are at the newest level throughout. */
    static Setup setup(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int first = seed % 2 == 0 ? NEWEST : random.nextInt(EntryCodec.LOWEST_LEVEL, NEWEST);
        int last = random.nextBoolean() ? NEWEST : random.nextInt(first, NEWEST + 1);
        return new Setup(seed, first, last, Enforcement.values()[seed % Enforcement.values().length]);
    }

    private static boolean needsEnforcement(Class<?> kind) {
        return ReviewCommand.class.isAssignableFrom(kind)
                || kind == ProtectionCommand.Protect.class
                || kind == ProtectionCommand.Unprotect.class;
    }

    static List<Class<?>> succeeded(Step step) {
        List<Class<?>> kinds = new ArrayList<>();
        if (step.entry() instanceof LogEntry.Batch batch && step.applied() instanceof Applied.Batch applied) {
            for (int i = 0; i < applied.answers().size(); i++) {
                Outcome outcome = applied.answers().get(i).outcome();
                if (outcome instanceof Outcome.Done && !(outcome instanceof Outcome.Replayed)) {
                    kinds.add(batch.submissions().get(i).command().getClass());
                }
            }
        }
        return kinds;
    }

    static RandomLog check(Setup setup) {
        RandomLog log = new RandomLog(setup, ROUNDS);
        assertEquals(setup.lastLevel(), ClusterState.formatLevel(log.map), setup::toString);
        assertAnswersAreSound(setup, log);
        assertAnotherNodeAgrees(setup, log);
        long revision = ClusterState.revision(log.map);
        assertEquals(
                RevisionTree.recompute(log.map, revision), new RevisionTree(log.map).digest(revision), setup::toString);
        return log;
    }

    /** A refusal makes no revision, and every outcome can be remembered for an Idempotency-Key. */
    private static void assertAnswersAreSound(Setup setup, RandomLog log) {
        long revision = 0;
        for (Step step : log.steps) {
            if (step.applied() instanceof Applied.Batch batch) {
                for (Answer answer : batch.answers()) {
                    Outcome outcome = answer.outcome();
                    assertTrue(
                            outcome instanceof Outcome.Done || answer.revision() == revision,
                            () -> setup + ": " + answer);
                    assertEquals(outcome, OutcomeCodec.decode(OutcomeCodec.encode(outcome)), setup::toString);
                    revision = answer.revision();
                }
            }
        }
    }

    /**
     * The other node has only a copy of the map: it begins every entry with an empty cache, as after a restart. Its merges also drop the
     * compacted history at times of their own.
     */
    private static void assertAnotherNodeAgrees(Setup setup, RandomLog log) {
        TreeStateMap map = new TreeStateMap();
        for (int index = 1; index <= log.steps.size(); index++) {
            Step step = log.steps.get(index - 1);
            if (index % 40 == 0) {
                map = map.withoutRecordsBelow(ClusterState.compactionRevision(map));
            }
            Applied applied = StateMachine.apply(map, index, step.encoded().size(), step.entry(), new ApplyCache());
            assertEquals(step.applied(), applied, setup + ", entry " + index);
        }
        assertIterableEquals(contentOf(log.map), contentOf(map), setup::toString);
    }

    private static List<Object> contentOf(TreeStateMap map) {
        List<Object> content = new ArrayList<>();
        map.cells(Bytes.EMPTY, (name, value) -> content.add(List.of(name, value)));
        for (Keyspace keyspace : Keyspace.values()) {
            map.scan(
                    keyspace,
                    KeyRange.ALL,
                    map.newest(),
                    false,
                    (key, live) -> content.add(List.of(keyspace, key, live)));
        }
        return content;
    }
}
