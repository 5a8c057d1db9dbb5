package dev.parley.store.state;

import static dev.parley.store.rollout.TrialStatus.HEALTHY;
import static dev.parley.store.rollout.TrialStatus.LEFT;
import static dev.parley.store.rollout.TrialStatus.REJECTED;
import static dev.parley.store.rollout.TrialStatus.TRYING;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static dev.parley.store.view.Rollout.State.FINISHED;
import static dev.parley.store.view.Rollout.State.PAUSED;
import static dev.parley.store.view.Rollout.State.RUNNING;
import static dev.parley.store.view.Rollout.State.STOPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.WithCensus;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What lets a stage of one minute pass, pause or stop, with and without targets. Sessions are written as {@code client/session}.
 */
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class StageEvidenceTest {
    private static final QueryResult ZERO = QueryResult.failing("{zone=a} was 0");

    private static final Census CENSUS = new Census(
            List.of(new Census.Group(Target.PATHS, List.of(), 0, false, List.of(), "", List.of())), true, 0, "");

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    /** What the live sessions report every second. */
    private final Map<String, TrialStatus> live = new TreeMap<>();

    @Parameter
    private boolean hasTargets;

    private long id;
    private int recorded;

    private void begin() {
        begin(EntryCodec.FORMAT_LEVEL, 1, Optional.empty());
    }

    private void begin(int level, int rejections, Optional<String> query) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
        tickAfter(1);
        var stage = new RolloutPlan.Stage(new Audience(100, List.of("zone=a")), Duration.ofMinutes(1));
        var plan = new RolloutPlan(List.of(stage), new Threshold(rejections, false), new Threshold(1, false), query);
        var proposal = new RolloutCommand.ProposeRollout(release(put("a", "1")), plan);
        boolean hasCensus = hasTargets && level >= EntryCodec.LEVEL_OF_TARGETS;
        id = assertInstanceOf(
                        Outcome.Proposed.class,
                        script.run(hasCensus ? new WithCensus(CENSUS, List.of(), proposal) : proposal))
                .proposal();
    }

    private void beginWithCanary() {
        begin();
        live.put("web-1/a", HEALTHY);
    }

    private void beginWithQuery() {
        begin(EntryCodec.FORMAT_LEVEL, 1, Optional.of("up"));
        live.put("web-1/a", HEALTHY);
    }

    private void tickAfter(int seconds) {
        script.clockMillis += seconds * 1_000L;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
    }

    private Rollout.State after(int seconds) {
        for (int i = 0; i < seconds; i++) {
            live.forEach(this::report);
            script.run(new LeaderCommand.RecordCensus(epoch, id, CENSUS, ClusterClock.ageMillis(script.map)));
            tickAfter(1);
        }
        return rollout().state();
    }

    private RolloutCommand.ReportTrial command(String session, TrialStatus status) {
        String[] names = session.split("/", -1);
        return new RolloutCommand.ReportTrial(
                id, since(), names[0], names[1], status, "too slow", ClusterClock.ageMillis(script.map));
    }

    /** Filters as a node does. */
    private void report(String session, TrialStatus status) {
        var command = command(session, status);
        if (Rollouts.isWorthRecording(script.map, rollout(), command)) {
            script.run(command);
            recorded++;
        }
    }

    private void ack(String client, boolean applied) {
        script.run(new ConfigCommand.ReportConfig(client, ConfigScope.path(Key.of("a")), since(), applied, ""));
    }

    private void query(QueryResult result) {
        script.run(new LeaderCommand.RecordQueryResult(epoch, id, result, ClusterClock.ageMillis(script.map)));
    }

    private void restart() {
        live.remove("web-1/a");
        live.put("web-1/b", HEALTHY);
    }

    private void resume() {
        script.run(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.CONTINUE, ""));
    }

    private Rollout rollout() {
        return Rollouts.find(script.map, id).orElseThrow();
    }

    private long since() {
        return rollout().begun().getFirst().revision();
    }

    private void assertReason(String part) {
        assertTrue(rollout().reason().contains(part), rollout().reason());
    }

    @Test
    void aHealthyCanaryPassesTheStageWithTwoWrites() {
        beginWithCanary();
        assertEquals(RUNNING, after(60));
        assertEquals(FINISHED, after(1));
        assertEquals(2, recorded);
    }

    @Test
    void aCanaryThatHangsInTheLastSecondPausesTheStageUntilSomebodyContinues() {
        beginWithCanary();
        after(59);
        live.clear();
        ack("web-1", true);
        assertEquals(PAUSED, after(20));
        assertReason("web-1 stopped reporting in stage 1");
        assertEquals(new Rollouts.Tally(1, 0, 0, 0, 1), Rollouts.tally(script.map, id));
        resume();
        assertEquals(FINISHED, after(1));
    }

    @Test
    void aReportThatWasDelayedOnItsWayToTheLogIsNotFresh() {
        begin();
        var early = command("web-1/a", HEALTHY);
        report("web-1/a", TRYING);
        after(61);
        script.run(early);
        assertEquals(PAUSED, after(20));
    }

    @Test
    void aSessionThatGotTheValueAndNeverReportedPausesTheStage() {
        beginWithCanary();
        script.run(new RolloutCommand.NoteSessions(id, since(), List.of("web-2"), List.of("a"), ""));
        assertEquals(PAUSED, after(80));
        assertReason("web-2");
    }

    @ParameterizedTest
    @CsvSource({"19, PAUSED", "20, FINISHED"})
    void oneVanishedInstanceIsToleratedAmongTwenty(int instances, Rollout.State expected) {
        begin();
        IntStream.range(0, instances).forEach(i -> live.put("web-" + i + "/a", HEALTHY));
        after(5);
        live.remove("web-1/a");
        assertEquals(expected, after(80));
    }

    @Test
    void aRestartAfterAnUnannouncedEndRejectsEvenAtTheEndOfTheStage() {
        beginWithCanary();
        after(59);
        restart();
        assertEquals(STOPPED, after(10));
        assertReason("web-1 rejected it: it ended unexpectedly");
    }

    @Test
    void aCrashLoopCannotEvictItsOwnEvidence() {
        begin();
        for (int second = 0; second < 10; second++) {
            for (int start = 0; start < Limits.TRIAL_SESSIONS_MAX; start++) {
                report("web-1/" + second + "-" + start, TRYING);
            }
            after(1);
        }
        assertEquals(STOPPED, rollout().state());
    }

    @Test
    void aDeploymentStopsNothingEvenIfAnOlderReportArrivesLate() {
        beginWithCanary();
        after(20);
        report("web-1/a", LEFT);
        report("web-1/a", HEALTHY);
        restart();
        assertEquals(hasTargets ? RUNNING : FINISHED, after(59));
        assertEquals(FINISHED, after(3));
    }

    @Test
    void twoLiveProcessesWithOneNameAreNoCrash() {
        beginWithCanary();
        after(20);
        live.put("web-1/b", HEALTHY);
        assertEquals(FINISHED, after(41));
    }

    @Test
    void aStageThatEverybodyHasLeftPauses() {
        beginWithCanary();
        after(20);
        live.put("web-1/a", LEFT);
        assertEquals(PAUSED, after(41));
        assertReason(hasTargets ? "web-1 left after 20 s" : "no instance is left in stage 1");
    }

    @Test
    void anInstanceWithoutAVerdictHoldsTheStageForTenMinutes() {
        beginWithCanary();
        live.put("web-2/a", TRYING);
        assertEquals(RUNNING, after(660));
        assertEquals(PAUSED, after(20));
        resume();
        assertEquals(FINISHED, after(2));
    }

    @ParameterizedTest
    @CsvSource({"13, PAUSED", "14, RUNNING"})
    void instancesThatTakeTurnsHoldTheStageWhileTheyMakeProgress(int level, Rollout.State expected) {
        begin(level, 1, Optional.empty());
        live.putAll(Map.of("web-1/a", HEALTHY, "web-2/a", TRYING, "web-3/a", TRYING));
        after(500);
        live.put("web-2/a", HEALTHY);
        after(100);
        live.put("newcomer/a", HEALTHY);

        assertEquals(hasTargets ? expected : PAUSED, after(490));
        assertEquals(PAUSED, after(40));
        assertReason("web-3 stopped reporting");
    }

    @Test
    void aCanaryThatIsStartedForAnEmptyStageRunsForTheWholeStage() {
        begin();
        assertEquals(PAUSED, after(62));
        live.put("web-1/a", HEALTHY);
        after(10);

        resume();

        assertEquals(RUNNING, after(49));
        assertEquals(FINISHED, after(3));
    }

    @ParameterizedTest
    @CsvSource({"9, FINISHED", "10, RUNNING"})
    void aCanaryThatStartsInTheLastSecondsPassesTheStageOnlyInOlderEntries(int level, Rollout.State expected) {
        begin(level, 1, Optional.empty());
        after(58);
        live.put("web-1/a", HEALTHY);
        assertEquals(expected, after(59));
        assertEquals(FINISHED, after(3));
    }

    @Test
    void aSessionBelowLevelTenKeepsItsStoredFormAndItsTimeAcrossTheUpgrade() {
        begin(9, 1, Optional.empty());
        live.put("web-1/a", HEALTHY);
        after(50);
        var session = Rollouts.reader(script.map, id, "web-1")
                .orElseThrow()
                .sessions()
                .getFirst();
        var stored = new BinaryWriter(32);
        session.writeTo(stored);
        var released =
                new BinaryWriter(32).text("a").u8(2).i64(session.begunAge()).i64(session.heardAge());
        assertEquals(released.flag(false).flag(false).toBytes(), stored.toBytes());

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));

        assertEquals(FINISHED, after(11));
    }

    @Test
    void theTimeBeforeACanaryIsFirstHealthyDoesNotCount() {
        begin();
        live.put("web-1/a", TRYING);
        after(100);
        live.put("web-1/a", HEALTHY);
        after(30);
        report("web-1/a", TRYING); // one failed check does not restart the count
        assertEquals(RUNNING, after(29));
        assertEquals(FINISHED, after(3));
    }

    @ParameterizedTest
    @CsvSource({"5, 60", "45, 106"})
    void onlyALongGapBetweenCanariesExtendsTheStageInOlderEntries(int gapSeconds, int stageSeconds) {
        begin(15, 1, Optional.empty());
        live.put("web-1/a", HEALTHY);
        after(10);
        live.put("web-1/a", LEFT);
        after(gapSeconds);
        IntStream.range(2, 22).forEach(i -> live.put("web-" + i + "/a", HEALTHY));
        assertEquals(RUNNING, after(stageSeconds - gapSeconds - 10));
        assertEquals(FINISHED, after(1));
    }

    @Test
    void anExtendedStageNeedsAnotherConfirmation() {
        begin();
        after(58);
        live.put("web-1/a", HEALTHY);
        after(10);
        live.clear();
        assertEquals(PAUSED, after(80));
        assertReason("web-1 stopped reporting");
    }

    @ParameterizedTest
    @CsvSource({"15, FINISHED", "16, PAUSED"})
    void moreShortLivesThanAreKeptPassTheStageOnlyInOlderEntries(int level, Rollout.State expected) {
        begin(level, 1, Optional.empty());
        for (int second = 0; second <= 60; second++) {
            report("web-1/" + second, HEALTHY);
            after(1);
            report("web-1/" + second, LEFT);
        }
        assertEquals(hasTargets ? expected : FINISHED, rollout().state());
    }

    @Test
    void aRestartDoesNotEraseARejection() {
        begin(EntryCodec.FORMAT_LEVEL, 2, Optional.empty());
        report("web-1/a", REJECTED);
        script.run(command("web-1/b", HEALTHY));
        ack("web-1", true);
        assertEquals(RUNNING, after(1));
        report("web-2/a", REJECTED);
        assertEquals(STOPPED, rollout().state());
    }

    @Test
    void clientsGetTimeToReportAfterAnOutage() {
        begin();
        report("web-1/a", HEALTHY);
        script.run(new RolloutCommand.NoteReaders(id, since(), List.of("once")));
        after(59);
        tickAfter(300);
        assertEquals(RUNNING, after(10));
        live.put("web-1/a", HEALTHY);
        assertEquals(RUNNING, after(2));
        ack("once", true);
        assertEquals(FINISHED, after(1));
    }

    @Test
    void aRestartDuringAnOutageRepeatsTheStage() {
        beginWithCanary();
        after(55);
        tickAfter(300);
        restart();
        assertEquals(RUNNING, after(60));
        assertEquals(FINISHED, after(10));
    }

    @Test
    void anEarlierOutageDoesNotExcuseACrash() {
        beginWithCanary();
        after(5);
        tickAfter(300);
        after(5);
        restart();
        assertEquals(STOPPED, after(10));
    }

    @ParameterizedTest
    @CsvSource({"8, STOPPED", "9, RUNNING"})
    void anOutsiderCountsOnlyInOlderEntries(int level, Rollout.State expected) {
        begin(level, 1, Optional.empty());
        ack("outsider", false);
        assertEquals(expected, rollout().state());
    }

    @Test
    void threeSeparateZerosInARowStop() {
        beginWithQuery();
        for (QueryResult result : List.of(ZERO, QueryResult.PASSING, ZERO, ZERO)) {
            query(result);
            query(result);
            assertEquals(RUNNING, after(10));
        }
        query(ZERO);
        assertEquals(STOPPED, rollout().state());
        assertReason("{zone=a} was 0");
    }

    @Test
    void anOldPassingResultDoesNotEndTheStage() {
        beginWithQuery();
        query(QueryResult.PASSING);
        assertEquals(PAUSED, after(80));
        assertReason("did not evaluate");
    }

    @Test
    void aRecentZeroAndAMissingResultPauseUntilTheQueryPasses() {
        beginWithQuery();
        after(50);
        query(ZERO);
        after(10);
        query(QueryResult.PASSING);
        assertEquals(PAUSED, after(30));
        assertReason("was 0 within the last 30 s");

        resume();
        query(QueryResult.inconclusive("no sample"));
        assertEquals(PAUSED, after(1));
        assertReason("no sample");

        resume();
        query(QueryResult.PASSING);
        // With targets, the stage makes up for the time in which the query was not passing.
        assertEquals(hasTargets ? RUNNING : FINISHED, after(1));
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "1, 60", "2, 80", "4, 100"})
    void onlySeveralLostEvaluationsInARowExtendTheStage(int lost, int seconds) {
        beginWithQuery();
        int expected = hasTargets ? seconds : 60;
        for (int second = 10; second <= expected; second += 10) {
            assertEquals(RUNNING, after(10));
            query(second <= 10 * lost ? QueryResult.inconclusive("timeout") : QueryResult.PASSING);
        }
        after(2);
        query(QueryResult.PASSING);
        assertEquals(FINISHED, after(1));
    }
}
