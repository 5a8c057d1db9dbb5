package dev.parley.coordination.process.cron;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Effects.Area;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.JobLog;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.MemoryEffects;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.coordination.process.TestService;
import dev.parley.coordination.process.TestService.Answer;
import dev.parley.coordination.process.callback.Calls;
import dev.parley.coordination.process.callback.Hosts;
import dev.parley.coordination.process.command.AllowedCommand;
import dev.parley.coordination.process.command.Guarding;
import dev.parley.coordination.process.command.Programs;
import dev.parley.coordination.process.kind.ArgumentReader;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.view.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each tick is claimed at most once, whoever else tries; the clock is the test's. */
class CronTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final String TIDY_ON_SIGTERM =
            "trap 'echo tidied; exit 0' TERM; echo started; while :; do sleep 0.1; done";

    private final AtomicLong now = new AtomicLong(NOON.plusMillis(300).toEpochMilli());
    private final MemoryEffects effects = new MemoryEffects();
    private final CountDownLatch hold = new CountDownLatch(1);
    private final AtomicInteger statusReads = new AtomicInteger();
    private final AtomicInteger timerChecks = new AtomicInteger();
    private volatile boolean holding;
    private volatile JobStatus job = JobStatus.INITIAL;
    private volatile Optional<Long> stepsOfOneSince = Optional.empty();
    private volatile String schedule = "* * * * * *";
    private volatile int status = 200;
    private final TestService service = new TestService(body -> {
        if (holding) {
            try {
                hold.await();
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        }
        return Answer.of(status, "");
    });
    private final Calls calls = new Calls(TestProcesses.OUTGOING);
    private final Programs programs =
            new Programs(Guarding.byThisProgram(() -> LONG, Map.of("PATH", System.getenv("PATH")), UUID::randomUUID));
    private final Kind kind = InstalledKinds.of(new Cron(
            new Actions(
                    new Hosts(List.of(service.host())),
                    calls,
                    Map.of(
                            "list",
                            new AllowedCommand("list", List.of("ls", "{what}")),
                            "tidy",
                            new AllowedCommand("tidy", List.of("sh", "-c", TIDY_ON_SIGTERM))),
                    programs),
            new MemoryJobLog(),
            now::get,
            System::nanoTime,
            UUID::randomUUID));
    private final List<RunningProcess> started = new ArrayList<>();
    private final List<String> said = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        hold.countDown();
        started.forEach(process -> process.stop(LONG));
        programs.close();
        service.close();
    }

    private RunningProcess start(long token, String more) {
        RunningProcess process = kind.start(
                TestProcesses.assignment(
                        "tick",
                        "cron",
                        "{\"schedule\":\"" + schedule + "\",\"url\":\"" + service.url() + "\"" + more + "}",
                        token,
                        RestartPolicy.PERMANENT),
                effects,
                (stream, line) -> said.add(line));
        started.add(process);
        return process;
    }

    private List<Tick> ticks() {
        return effects.list(Area.RECORDS, Tick.PREFIX, 1_000).stream()
                .map(stored -> Tick.decode(stored.value()).orElseThrow())
                .toList();
    }

    /** From here on ticks are due: without a record, when an instance began to look would decide. */
    private void recordNoon() {
        record(Tick.claimed(NOON, "other", 1, 6, "n0").ended(Tick.State.DONE, ""));
    }

    private void awaitStates(String... states) {
        await().atMost(LONG)
                .untilAsserted(() -> assertEquals(
                        List.of(states),
                        ticks().stream().map(tick -> tick.state().text()).toList()));
    }

    /** Version 1.5 ran this schedule hourly. Its last run was at noon, and the upgrade became final some minutes later or not yet. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    20 |    | 12:21 done
                    20 | 20 | 12:21 done
                    20 | 99 | 12:21 done
                    20 | 15 | 12:19 missed 4, 12:20 done, 12:21 done
                    60 |    | 13:00 done, 13:01 done
                    80 |    | 13:00 missed 1, 13:21 done
                    """)
    void aStepOfOneIsNotAccountableForTheTicksThatVersion15LeftOut(int minutes, Integer finalAfter, String expected) {
        recordNoon();
        job = JobStatus.INITIAL.withActiveSince(NOON.minusSeconds(1).toEpochMilli());
        schedule = "0 0/1 * * * ?";
        stepsOfOneSince = Optional.ofNullable(finalAfter)
                .map(after -> NOON.plus(Duration.ofMinutes(after)).toEpochMilli());
        now.set(NOON.plus(Duration.ofMinutes(minutes)).plusSeconds(10).toEpochMilli());
        start(7, "");
        await().atMost(LONG).until(() -> timerChecks.get() > 0);
        now.addAndGet(60_000);

        await().atMost(LONG)
                .untilAsserted(() -> assertEquals(
                        expected,
                        ticks().stream()
                                .skip(1)
                                .map(tick -> tick.at().toString().substring(11, 16) + " "
                                        + (tick.isMissed()
                                                ? "missed " + (tick.missed() + 1)
                                                : tick.state().text()))
                                .collect(Collectors.joining(", "))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {"command":"backup"}                 | PT24H
                    {"url":"http://a/"}                  | PT1M
                    {"command":"backup","timeout_ms":500} | PT0.5S
                    """)
    void aProgramMayRunForADayAndACallForAMinute(String arguments, Duration expected) {
        assertEquals(expected, Cron.timeout(new ArgumentReader(arguments)));
    }

    @Test
    void everyTickIsClaimedRunAndRecorded() {
        recordNoon();
        start(7, "");
        now.set(NOON.plusMillis(2_100).toEpochMilli());
        awaitStates("done", "done", "done");
        assertEquals(
                List.of(NOON, NOON.plusSeconds(1), NOON.plusSeconds(2)),
                ticks().stream().map(Tick::at).toList());
        assertEquals(
                "{\"action\":\"tick\",\"name\":\"tick\",\"token\":7,\"node\":\"n1\",\"tick\":\"2026-03-01T12:00:01Z\",\"attempt\":1}",
                service.told().getFirst());
    }

    @Test
    void aFailedRunIsRecordedAndNotTriedAgain() {
        recordNoon();
        status = 500;
        start(7, ",\"unfinished\":\"retry\"");
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        awaitStates("done", "failed");
        assertEquals("status 500", ticks().getLast().result());
    }

    @Test
    void aTickThatAnotherHasClaimedIsNotRun() {
        recordNoon();
        start(7, "");
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        awaitStates("done", "done");
        record(Tick.claimed(NOON.plusSeconds(2), "other", 1, 6, "n0"));
        now.set(NOON.plusMillis(3_100).toEpochMilli());
        awaitStates("done", "done", "claimed", "done");
        assertEquals(2, service.told().size());
    }

    @Test
    void aClaimWhoseRunDidNotEndIsSkippedOrRunAgainAsTheSpecificationSays() {
        record(Tick.claimed(NOON, "other", 1, 6, "n0"));
        start(7, "");
        awaitStates("skipped");
        assertEquals(List.of(), service.told());
        record(Tick.claimed(NOON.plusSeconds(1), "other", 1, 6, "n0"));
        started.getFirst().stop(LONG);
        start(8, ",\"unfinished\":\"retry\"");
        awaitStates("skipped", "done");
        assertEquals(2, ticks().getLast().attempt());
        assertEquals(1, service.told().size());
    }

    @Test
    void aRunThatIsCutShortByAStopStaysClaimed() {
        recordNoon();
        holding = true;
        RunningProcess process = start(7, "");
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        await().atMost(LONG).until(() -> service.told().size() == 1);
        process.stop(Duration.ofSeconds(1));
        process.exit().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
        awaitStates("done", "claimed");
    }

    @Test
    void aJobHoldsAPlatformThreadOnlyDuringARunAndAKillEndsIt() {
        recordNoon();
        holding = true;
        String arguments = "{\"schedule\":\"* * * * * *\",\"url\":\"" + service.url() + "\",\"timeout_ms\":3600000}";
        RunningProcess process = kind.start(
                TestProcesses.assignment("counted", "cron", arguments, 7, RestartPolicy.PERMANENT),
                effects,
                (stream, line) -> said.add(line));
        started.add(process);
        assertEquals(List.of(), platformThreadsOf("counted"));

        now.set(NOON.plusMillis(1_100).toEpochMilli());
        await().atMost(LONG).until(() -> service.told().size() == 1);
        assertEquals(List.of("process-counted-run"), platformThreadsOf("counted"));

        process.kill();
        await().atMost(LONG).until(() -> platformThreadsOf("counted").isEmpty());
    }

    private static List<String> platformThreadsOf(String job) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("process-" + job + "-"))
                .toList();
    }

    @Test
    void anAnswerThatIsLostDoesNotRunATickTwice() {
        recordNoon();
        effects.loseAnswers(true);
        start(7, "");
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        awaitStates("done", "done");
        assertEquals(1, service.told().size());
    }

    @Test
    void theHistoryIsBounded() {
        record(Tick.claimed(NOON.minusSeconds(9), "other", 1, 6, "n0").ended(Tick.State.DONE, ""));
        start(7, ",\"history\":3,\"catch_up_ms\":60000");
        now.set(NOON.plusMillis(5_100).toEpochMilli());
        await().atMost(LONG).until(() -> service.told().size() == 14 && ticks().size() == 3);
        assertEquals(NOON.plusSeconds(5), ticks().getLast().at());
    }

    @Test
    void afterAClockThatWasAheadRunsGoOnAtOnceWithARemark() {
        record(Tick.claimed(NOON.plusSeconds(3_600), "other", 1, 6, "n0").ended(Tick.State.DONE, ""));
        start(7, "");
        await().atMost(LONG).until(() -> said.stream().anyMatch(line -> line.contains("3599 s ahead")));
        now.set(NOON.plusMillis(2_100).toEpochMilli());
        awaitStates("done", "done", "done");
        assertEquals(
                List.of(NOON.plusSeconds(1), NOON.plusSeconds(2), NOON.plusSeconds(3_600)),
                ticks().stream().map(Tick::at).toList());
    }

    /** The run holds the schedule up for 20 s, of which it may catch up 8 s. */
    @Test
    void lateRunsAreRecordedAsMissed() {
        recordNoon();
        holding = true;
        start(7, ",\"catch_up_ms\":8000");
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        await().atMost(LONG).until(() -> service.told().size() == 1);
        now.set(NOON.plusMillis(21_100).toEpochMilli());
        holding = false;
        hold.countDown();
        await().atMost(LONG).until(() -> ticks().getLast().at().equals(NOON.plusSeconds(21)));
        assertTrue(ticks().get(2).isMissed());
        assertEquals(NOON.plusSeconds(13), ticks().get(2).at());
        assertEquals(11, ticks().get(2).missed());
        assertEquals(0, ticks().get(3).missed());
    }

    @Test
    void anInstanceThatIsFencedEnds() {
        recordNoon();
        RunningProcess process = start(7, "");
        effects.fence();
        now.set(NOON.plusMillis(1_100).toEpochMilli());
        assertInstanceOf(
                InstanceExit.Failed.class,
                process.exit()
                        .toCompletableFuture()
                        .orTimeout(60, TimeUnit.SECONDS)
                        .join());
        assertEquals(List.of(), service.told());
    }

    @Test
    void everyFaultOfTheArgumentsIsNamed() {
        assertEquals(
                List.of("/zone", "/schedule", "/unfinished", "/history", "", "/colour"),
                kind
                        .faults(
                                "{\"schedule\":\"soon\",\"zone\":\"Mars/Olympus\",\"unfinished\":\"maybe\",\"history\":0,\"colour\":1}")
                        .stream()
                        .map(Fault::field)
                        .toList());
        try (var notAllowed = new TestService(body -> Answer.of(200, ""))) {
            assertEquals(
                    List.of("/url"),
                    kind.faults("{\"schedule\":\"* * * * *\",\"url\":\"" + notAllowed.url() + "\"}").stream()
                            .map(Fault::field)
                            .toList());
        }
        assertEquals(
                List.of("/parameters/what"),
                kind.faults("{\"schedule\":\"* * * * *\",\"command\":\"list\"}").stream()
                        .map(Fault::field)
                        .toList());
        assertEquals(
                List.of(),
                kind.faults("{\"schedule\":\"* * * * *\",\"command\":\"list\",\"parameters\":{\"what\":\"/\"}}"));
        assertTrue(!kind.faults("{\"schedule\":\"* * * * *\",\"command\":\"list\",\"url\":\"http://x/\"}")
                .isEmpty());
    }

    private void record(Tick tick) {
        effects.write(new dev.parley.coordination.process.Effects.Write(
                Area.RECORDS,
                tick.key(),
                java.util.Optional.of(tick.encoded()),
                "application/json",
                java.util.OptionalLong.empty()));
    }

    @Test
    void aQuiescedInstanceFinishesItsRunAndLeavesOverdueTicksToItsSuccessor() {
        recordNoon();
        holding = true;
        RunningProcess first = start(7, "");
        now.set(NOON.plusMillis(2_100).toEpochMilli());
        awaitStates("done", "claimed");
        assertFalse(first.quiesce());
        hold.countDown();
        await().atMost(LONG).until(first::quiesce);
        first.stop(LONG);
        start(8, "");
        awaitStates("done", "done", "done");
        assertEquals(List.of(6L, 7L, 8L), ticks().stream().map(Tick::token).toList());
    }

    private final class MemoryJobLog implements JobLog {
        @Override
        public JobStatus status(String name) {
            statusReads.incrementAndGet();
            return job;
        }

        @Override
        public Optional<Long> stepsOfOneSinceMillis() {
            return stepsOfOneSince;
        }

        @Override
        public Set<String> withRequestedRun(Set<String> names) {
            timerChecks.addAndGet(names.size());
            return job.runRequested() ? names : Set.of();
        }

        @Override
        public Effects.Effect write(Assignment instance, JobCommand.RunRecord record) {
            if (record instanceof JobCommand.ClaimRequestedRun) {
                job = job.withRunRequested(false);
            }
            return effects.write(Effects.Write.of(
                            Area.RECORDS, record.id().toString(), record.json().toArray())
                    .onlyAt(record.onlyAt()));
        }
    }

    @Test
    void aRequestedRunHappensOnceAndDoesNotReplaceTheTickOfTheSameInstant() {
        recordNoon();
        effects.loseAnswers(true);
        now.set(NOON.plusSeconds(1).toEpochMilli());
        job = job.withRunRequested(true);
        start(7, "");

        awaitStates("done", "done", "done");
        assertEquals(
                List.of(NOON, NOON.plusSeconds(1), NOON.plusMillis(1_001)),
                ticks().stream().map(Tick::at).toList());
        assertEquals(2, service.told().size());
    }

    /** Returns once the timer has seen the job asleep. The job's next tick is almost twelve hours away. */
    private RunningProcess startSleeping() {
        String arguments = "{\"schedule\":\"@daily\",\"url\":\"" + service.url() + "\"}";
        RunningProcess process = kind.start(
                TestProcesses.assignment("tick", "cron", arguments, 7, RestartPolicy.PERMANENT),
                effects,
                (stream, line) -> said.add(line));
        started.add(process);
        await().atMost(LONG).until(() -> timerChecks.get() > 0);
        return process;
    }

    @Test
    void aJobThatIsNotDueReadsNothingUntilARunIsRequested() {
        startSleeping();
        int reads = statusReads.get();
        await().atMost(LONG).until(() -> timerChecks.get() >= 3);
        assertEquals(reads, statusReads.get());

        job = job.withRunRequested(true);

        awaitStates("done");
        assertTrue(ticks().getFirst().isManual());
    }

    @Test
    void aStopEndsASleepingJobWithoutWaitingForTheInterrupt() {
        RunningProcess process = startSleeping();

        Thread.ofVirtual().start(() -> process.stop(Duration.ofDays(1)));

        await().atMost(LONG).until(process.exit().toCompletableFuture()::isDone);
    }

    @Test
    void aSleepingJobFollowsTheClockForwardAndBack() {
        startSleeping();
        Instant midnight = NOON.plus(Duration.ofHours(12));
        now.set(midnight.toEpochMilli());
        awaitStates("done");
        int checks = timerChecks.get();
        await().atMost(LONG).until(() -> timerChecks.get() > checks + 1);

        now.set(NOON.toEpochMilli());

        await().atMost(LONG).until(() -> said.stream().anyMatch(line -> line.contains("43200 s ahead")));
        assertEquals(List.of(midnight), ticks().stream().map(Tick::at).toList());
    }

    @Test
    void manualRunsNeitherEvictNorAdvanceThePositionInTheSchedule() {
        recordNoon();
        record(Tick.claimed(NOON.plusMillis(1_500), "other", 1, 6, "n0").ended(Tick.State.DONE, ""));
        now.set(NOON.plusMillis(1_900).toEpochMilli());
        start(7, ",\"history\":1");

        await().atMost(LONG).until(() -> service.told().size() == 1);
        assertTrue(service.told().getFirst().contains("12:00:01Z"));
    }

    @Test
    void aChangedScheduleDoesNotCatchUpOnTheTimeBeforeTheChange() {
        recordNoon();
        job = job.withChangeAt(NOON.plusMillis(3_600_500).toEpochMilli());
        now.set(NOON.plusMillis(3_601_100).toEpochMilli());
        start(7, "");

        awaitStates("done", "done");
        assertEquals(NOON.plusSeconds(3_601), ticks().getLast().at());
        assertEquals(0, ticks().getLast().missed());
    }

    @Test
    @Tag("extended")
    void aStopSendsSigtermToTheProgramAndLeavesItsRunUnfinished() {
        job = job.withRunRequested(true);
        String arguments = "{\"schedule\":\"@daily\",\"command\":\"tidy\"}";
        RunningProcess process = kind.start(
                TestProcesses.assignment("tick", "cron", arguments, 7, RestartPolicy.PERMANENT),
                effects,
                (stream, line) -> said.add(line));
        started.add(process);
        await().atMost(LONG).until(() -> said.contains("started"));

        process.stop(LONG);

        await().atMost(LONG).until(() -> said.contains("tidied"));
        awaitStates("claimed");
    }
}
