package dev.parley.coordination.config.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.config.fleet.InstancePoll.Verdict;
import dev.parley.store.canary.PauseCause;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a stage of one minute whose canaries leave, fork, need a restart, or use only a part of the change. */
@Tag("slow")
final class DeparturesTest {
    private static final Target ORDERS = new Target("orders", List.of("prod"));
    private static final Audience ONE = Audience.ofInstances(1, List.of());

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final List<Program> live = new ArrayList<>();
    private int starts;
    private long id;

    /** The names that a program reads only when it starts. */
    private List<String> readAtStart = List.of();

    /** Confirms every value at once. */
    private final class Program {
        final String name;
        final InstanceIdentity identity;
        final String parent;
        Optional<VersionTag> version = Optional.empty();
        boolean hasStartedWithValue;
        int startSeconds;

        Program(String name, String uses, String parent) {
            this.name = name;
            this.parent = parent;
            this.identity = new InstanceIdentity(
                    new ConfigClient(name, List.of()),
                    "s" + starts++,
                    ORDERS,
                    SimulatedChange.layersOf(ORDERS),
                    new ProgramScope(List.of(), uses));
        }

        boolean hasValue() {
            return version.filter(tag -> tag.rollouts().contains(id)).isPresent();
        }

        void confirm() {
            boolean needsRestart = hasValue()
                    && !hasStartedWithValue
                    && identity.scope().uses().isEmpty();
            var restart = new RestartNames(needsRestart ? readAtStart : List.of(), true);
            poll(
                    version.isEmpty() || startSeconds > 0 || !restart.isEmpty() ? Verdict.TRYING : Verdict.HEALTHY,
                    false,
                    restart);
        }

        void poll(Verdict verdict, boolean isOrderly) {
            poll(verdict, isOrderly, RestartNames.NONE);
        }

        void poll(Verdict verdict, boolean isOrderly, RestartNames restart) {
            var poll = new InstancePoll(verdict, version, version, "", parent, isOrderly, restart);
            version = Optional.of(cluster.poll(identity, poll).tag());
            hasStartedWithValue |= poll.isFirst() && hasValue();
        }

        void leave(boolean isOrderly) {
            poll(Verdict.LEAVING, isOrderly);
            live.remove(this);
        }

        Sighting sighting() {
            return new Sighting(
                    name,
                    List.of(),
                    ORDERS.profiles(),
                    "n1",
                    0,
                    new Sighting.Details(true, identity.scope(), "", false, Sighting.Report.NONE));
        }
    }

    private Program start(String name, String uses, String parent) {
        live.add(new Program(name, uses, parent));
        return live.getLast();
    }

    private Program start(String name) {
        return start(name, "", "");
    }

    private LiveInstances fleet() {
        return new LiveInstances(
                Map.of("orders", live.stream().map(Program::sighting).toList()), true);
    }

    private void begin(int instances, Audience... audiences) {
        IntStream.range(0, instances).forEach(i -> start("web-" + i));
        live.forEach(Program::confirm);
        var one = new RolloutPlan.Threshold(1, false);
        var stages = Stream.of(audiences)
                .map(audience -> new RolloutPlan.Stage(audience, Duration.ofMinutes(1)))
                .toList();
        Outcome outcome = cluster.start(
                Map.of("orders/prod/db/pool", "2", "orders/prod/mail/host", "2"),
                new RolloutPlan(stages, one, one, Optional.empty()),
                fleet());
        id = ((Outcome.Proposed) outcome).proposal();
        after(5);
    }

    /** Returns the cause of a pause, or else the state. */
    private String after(int seconds) {
        for (int i = 0; i < seconds && cluster.rollout(id).isUnderWay(); i++) {
            live.forEach(Program::confirm);
            live.forEach(Program::confirm);
            live.forEach(program -> program.startSeconds--);
            cluster.takeCensus(cluster.rollout(id), fleet());
            cluster.tick(1);
        }
        Rollout rollout = cluster.rollout(id);
        return PauseCause.of(cluster.map, rollout)
                .map(PauseCause::name)
                .orElse(rollout.state().name());
    }

    private List<Program> canaries() {
        return live.stream().filter(Program::hasValue).toList();
    }

    private Program restart(Program program, boolean isOrderly) {
        program.leave(isOrderly);
        return start(program.name, program.identity.scope().uses(), program.parent);
    }

    private void resume() {
        cluster.must(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.CONTINUE, ""));
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "false, 58", "true, 1", "true, 58"})
    void shortLivesNeverAddUpEvenIfSomebodyContinues(boolean isOrderly, int lifeSeconds) {
        begin(3, ONE);
        for (int round = 0; round < 3; round++) {
            for (int second = 0; second < 400; second += lifeSeconds) {
                restart(canaries().getFirst(), isOrderly);
                after(lifeSeconds);
            }
            assertEquals("DEPARTURES", after(0));
            assertEquals(1, canaries().size());
            resume();
        }
    }

    @Test
    void aCanaryThatMayHaveCrashedIsNotSucceededByAnOlderInstanceUntilSomebodyContinues() {
        begin(3, ONE);
        Program canary = canaries().getFirst();
        canary.leave(false);
        assertEquals("DEPARTURES", after(60));
        assertEquals(List.of(), canaries());
        assertTrue(cluster.rollout(id).reason().contains(canary.name + " left after 5 s"));
        resume();
        assertEquals("RUNNING", after(55));
        assertEquals("FINISHED", after(30));
    }

    @Test
    void orderlyEndingsReachAtMostThreeInstances() {
        begin(20, ONE);
        for (int i = 0; i < 20; i++) {
            canaries().forEach(canary -> canary.leave(true));
            after(5);
        }
        assertEquals("DEPARTURES 17", after(0) + " " + live.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeploymentThatAlwaysTakesTheCanaryFirstFinishes(boolean isOrderly) {
        begin(20, ONE);
        for (int i = 0; i < 20; i++) {
            start("worker-" + i);
            Stream.concat(canaries().stream(), live.stream())
                    .filter(program -> program.name.startsWith("web"))
                    .findFirst()
                    .orElseThrow()
                    .leave(isOrderly);
            assertEquals("RUNNING", after(2));
        }
        assertEquals("FINISHED", after(30));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void autoscalingBesideAnInstanceThatStaysFinishes(boolean isOrderly) {
        begin(2, new Audience(100, List.of()));
        for (int i = 0; i < 12; i++) {
            Program extra = start("extra-" + i);
            after(5);
            extra.leave(isOrderly);
        }
        assertEquals("FINISHED", after(0));
    }

    @Test
    void anIdleCanaryDoesNotClearACrashLoopInALaterStage() {
        begin(2, ONE, new Audience(100, List.of()));
        Program idle = canaries().getFirst();
        after(60);
        Program busy = live.get(1 - live.indexOf(idle));
        for (int i = 0; i < 15; i++) {
            busy = restart(busy, false);
            after(5);
        }
        assertEquals("DEPARTURES", after(0));
    }

    @ParameterizedTest
    @CsvSource({"true, true, FINISHED", "false, true, FINISHED", "true, false, DEPARTURES", "false, false, DEPARTURES"})
    void onlyTheOrderlyLivesOfWorkersAddUp(boolean parentPolls, boolean isOrderly, String expected) {
        Program worker = start("web", "", parentPolls ? start("web").identity.session() : "master");
        begin(0, ONE);
        for (int second = 5; second < 80; second++) {
            worker.leave(false); // close() does not know yet how the process will end
            worker = restart(worker, isOrderly);
            assertTrue(after(1).equals("RUNNING") || second >= 59);
        }
        assertEquals(expected, after(0));
    }

    @Test
    void aGoodbyeThatAnOutageDelayedProvesNoStay() {
        begin(2, ONE);
        cluster.tick(60);
        canaries().getFirst().leave(true);
        assertEquals("RUNNING", after(55));
        assertEquals("FINISHED", after(30));
    }

    @Test
    void rareCrashesAmongManyRecycledWorkersPauseTheStage() {
        Program worker = start("web", "", start("web").identity.session());
        begin(0, ONE);
        for (int second = 1; second < 300; second++) {
            worker = restart(worker, second % 40 != 0);
            after(1);
        }
        assertEquals("DEPARTURES", after(0));
    }

    @Test
    void aSlowExitProvesNoStay() {
        begin(1, ONE);
        Program crashed = live.removeFirst();
        after(60);
        restart(crashed, false);
        assertEquals("RUNNING", after(55));
        assertEquals("FINISHED", after(15));
    }

    @Test
    void aFailureCountsAfterTheGoodbye() {
        begin(1, ONE);
        Program canary = live.getFirst();
        canary.leave(false);
        canary.poll(Verdict.REJECTED, false);
        assertEquals("STOPPED", after(0));
    }

    @Test
    void eachUsedPartGetsOneCanary() {
        IntStream.range(0, 6).forEach(i -> start("web-" + i, i < 4 ? "db" : "mail", ""));
        begin(0, ONE);
        assertEquals(
                List.of("db", "mail"),
                canaries().stream()
                        .map(canary -> canary.identity.scope().uses())
                        .toList());
        assertEquals("FINISHED", after(60));
    }

    @Test
    void aNameThatNobodyUsesNeedsNoCanary() {
        start("web", "db", "");
        begin(0, ONE);
        assertEquals("FINISHED", after(60));
    }

    @Test
    void aPartIsNotForgottenWithItsLastInstance() {
        start("host", "db", "");
        Program mailer = start("host", "mail", "");
        begin(0, ONE);
        mailer.leave(false);
        assertEquals("DEPARTURES", after(60));

        resume();
        assertEquals("RUNNING", after(10), "its supervisor may still restart it");
    }

    @Test
    void aPersonCanAcceptATargetInWhichSomeInstancesNeverStay() {
        start("web", "db", "");
        Program job = start("job", "mail", "");
        begin(0, ONE);
        for (int i = 0; i < 15; i++) {
            job = restart(job, true);
            after(5);
        }
        assertEquals("DEPARTURES", after(0));
        cluster.must(new RolloutCommand.AcceptUntried(id, List.of("orders"), ""));
        assertEquals("FINISHED", after(20));
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 0", "true, 100, 40", "false, 0, 0", "false, 40, 40", "false, 100, 0", "false, 100, 40"})
    void oneRestartTriesAValueForAllStages(boolean keepsName, int restartAfter, int downSeconds) {
        readAtStart = List.of("DB_POOL");
        begin(4, ONE, new Audience(100, List.of()));
        after(restartAfter);
        Program canary = canaries().getFirst();
        canary.leave(true);
        after(downSeconds);
        Program successor = start(keepsName ? canary.name : "successor");
        successor.startSeconds = 40;
        start("bystander");

        after(40 + 50);
        assertEquals(List.of(successor), canaries());
        assertEquals("FINISHED", after(80));
    }

    @Test
    void aValueThatNeedsARestartWaitsForItAndStopsIfTheStartFails() {
        readAtStart = List.of("db.pool");
        begin(3, ONE);
        assertEquals("RESTART", after(700));
        assertTrue(cluster.rollout(id).reason().contains("restart " + canaries().getFirst().name));
        assertEquals(Set.of(), TargetMarks.of(cluster.map, id).tried());

        Program successor = start("successor");
        successor.confirm();
        successor.poll(Verdict.REJECTED, false);
        assertEquals("STOPPED", after(0));
    }

    @Test
    void aRestartForAnotherNameHoldsNothingUp() {
        readAtStart = List.of("db.pool-timeout");
        begin(3, ONE);
        assertEquals("FINISHED", after(60));
    }

    @Test
    void aSecondBindingOfTheSameProcessIsNoStart() {
        readAtStart = List.of("db.pool");
        start("web-0", "db", "");
        begin(1, ONE);
        assertEquals("RESTART", after(200));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void continuingReleasesAllStagesUnlessAProtectionInsistsOnACanary(boolean isProtected) {
        readAtStart = List.of("db.pool");
        if (isProtected) {
            cluster.protect("prod");
        }
        begin(3, ONE, new Audience(100, List.of()));
        assertEquals("RESTART", after(60));
        resume();
        if (isProtected) {
            assertEquals("RESTART", after(5));
            cluster.must(new RolloutCommand.AcceptUntried(id, List.of("orders"), ""));
        }
        assertEquals("FINISHED", after(70));
        assertEquals(Set.of(), TargetMarks.of(cluster.map, id).tried());
    }

    @Test
    void aStartDoesNotEndThePauseOfAnOperator() {
        readAtStart = List.of("db.pool");
        begin(3, ONE);
        after(60);
        cluster.must(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.PAUSE, ""));
        restart(canaries().getFirst(), true);
        assertEquals("OPERATOR", after(100));
        resume();
        assertEquals("FINISHED", after(5));
    }

    @Test
    void startsThatKeepEndingReachAtMostThreeInstances() {
        readAtStart = List.of("db.pool");
        begin(3, ONE);
        for (int i = 0; i < 20; i++) {
            Program successor = start("successor-" + i);
            after(5);
            assertEquals(i < 3, successor.hasValue());
            successor.leave(false);
        }
        assertEquals("DEPARTURES", after(0));
    }
}
