package dev.parley.coordination.process.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Assignment.Intensity;
import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.ProcessHost.Change;
import dev.parley.coordination.process.ProcessHost.Ended;
import dev.parley.coordination.process.ProcessHost.Failed;
import dev.parley.coordination.process.ProcessHost.Finished;
import dev.parley.coordination.process.ProcessHost.Hanging;
import dev.parley.coordination.process.ProcessHost.Held;
import dev.parley.coordination.process.ProcessHost.Killed;
import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.coordination.process.ProcessHost.Running;
import dev.parley.coordination.process.ProcessHost.Starting;
import dev.parley.coordination.process.ProcessHost.Stop;
import dev.parley.coordination.process.ProcessHost.Stopped;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.store.command.RestartPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What runs on one node is watched one for one. */
class SupervisorTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration AT_ONCE = Duration.ofMillis(20);

    private final ScriptedKind kind = new ScriptedKind();
    private final Map<String, List<Change>> changes = new ConcurrentHashMap<>();
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private Supervisor supervisor;

    @TempDir
    Path directory;

    @BeforeEach
    void open() {
        supervisor = new Supervisor(new Supervisor.Parts(
                TestProcesses.only(kind),
                (name, token, change) -> changes.computeIfAbsent(name, none -> new CopyOnWriteArrayList<>())
                        .add(change),
                new OutputConfig(directory, 1 << 20, 2),
                System::nanoTime,
                System::currentTimeMillis,
                Duration.ofMillis(300),
                halts::add));
    }

    @AfterEach
    void close() {
        supervisor.close();
    }

    @Test
    void anInstanceIsStartedOnceAndGivesItsStateAtTheStop() throws Exception {
        Assignment assignment = assignment("a", RestartPolicy.PERMANENT, 5);
        supervisor.start(assignment, TestProcesses.NO_EFFECTS);
        supervisor.start(assignment, TestProcesses.NO_EFFECTS);
        ScriptedProcess process = kind.next();
        awaitChanges("a", new Starting(0), new Running(0));
        assertEquals(List.of(new Held("a", 7)), supervisor.held());
        process.state = Optional.of(new byte[] {1, 2});
        Stopped stopped = assertInstanceOf(Stopped.class, get(supervisor.stop("a", 7)));
        assertArrayEquals(new byte[] {1, 2}, stopped.handedOver().orElseThrow());
        assertEquals(List.of(), supervisor.held());
        awaitChanges("a", new Starting(0), new Running(0));
        assertEquals(1, kind.starts);
    }

    @Test
    void theInstancesAreListedAgainOnlyAfterAChange() {
        assertEquals(List.of(), supervisor.held());
        supervisor.start(assignment("b", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        List<Held> first = supervisor.held();
        assertSame(first, List.copyOf(supervisor.held()), "the reconciler's copy must be free too");

        supervisor.start(assignment("a", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        assertEquals(List.of(new Held("a", 7), new Held("b", 7)), supervisor.held());
        get(supervisor.stop("b", 7));
        assertEquals(List.of(new Held("a", 7)), supervisor.held());
    }

    @Test
    void aStopOfWhatIsNotHereHasNothingToDo() {
        supervisor.start(assignment("a", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        assertEquals(Stopped.nothing(), get(supervisor.stop("a", 6)));
        assertEquals(Stopped.nothing(), get(supervisor.stop("b", 7)));
        assertEquals(List.of(new Held("a", 7)), supervisor.held());
    }

    @Test
    void aNameWithAnEarlierTokenMustBeStoppedFirst() {
        supervisor.start(assignment("a", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        Assignment later = TestProcesses.assignment("a", "scripted", "{}", 8, RestartPolicy.PERMANENT);
        assertThrows(IllegalStateException.class, () -> supervisor.start(later, TestProcesses.NO_EFFECTS));
    }

    /** A crash is repaired where it happened and felt nowhere else. */
    @Test
    @DisplayName("what crashes is started again on its node, and the others go on")
    void aCrashIsStartedAgainAndTouchesNoOther() {
        supervisor.start(assignment("calm", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        ScriptedProcess calm = kind.next();
        supervisor.start(assignment("wild", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        kind.next().exit.complete(new InstanceExit.Failed("boom"));
        kind.next();
        awaitChanges("wild", new Starting(0), new Running(0), new Ended(1, "boom"), new Starting(1), new Running(1));
        awaitChanges("calm", new Starting(0), new Running(0));
        assertFalse(calm.exit.isDone());
        assertEquals(List.of(new Held("calm", 7), new Held("wild", 7)), supervisor.held());
    }

    @Test
    void aCrashLoopEndsInFailureAndIsLeftAlone() {
        kind.crashAtOnce = true;
        supervisor.start(assignment("loop", RestartPolicy.PERMANENT, 2), TestProcesses.NO_EFFECTS);
        String limit = "; reached the restart limit of 2 within 2000 ms";
        awaitChanges(
                "loop",
                new Starting(0),
                new Running(0),
                new Ended(1, "crashed"),
                new Starting(1),
                new Running(1),
                new Ended(2, "crashed"),
                new Starting(2),
                new Running(2),
                new Failed(2, "crashed" + limit));
        await().atMost(LONG).until(() -> supervisor.held().isEmpty());
        assertEquals(3, kind.starts);
    }

    @Test
    void whatCannotBeStartedIsTriedAgainWithinItsLimit() {
        kind.refuseStarts = true;
        supervisor.start(assignment("a", RestartPolicy.TRANSIENT, 1), TestProcesses.NO_EFFECTS);
        awaitChanges(
                "a",
                new Starting(0),
                new Ended(1, "did not start: no such program"),
                new Starting(1),
                new Failed(1, "did not start: no such program; reached the restart limit of 1 within 2000 ms"));
    }

    @Test
    @DisplayName("a task ends, well or not, without anybody but itself")
    void whatFinishesWellIsNotStartedAgainUnlessItIsPermanent() {
        supervisor.start(assignment("a", RestartPolicy.TRANSIENT, 5), TestProcesses.NO_EFFECTS);
        kind.next().exit.complete(new InstanceExit.Finished());
        awaitChanges("a", new Starting(0), new Running(0), new Finished(0));
        await().atMost(LONG).until(() -> supervisor.held().isEmpty());
    }

    @Test
    void aKindThatIsNotHereIsAFailureAndNoAccident() {
        supervisor.start(
                TestProcesses.assignment("a", "unheard-of", "{}", 7, RestartPolicy.TEMPORARY),
                TestProcesses.NO_EFFECTS);
        awaitChanges("a", new Starting(0), new Failed(0, "the process kind unheard-of is not installed on this node"));
    }

    @Test
    void aStartThatTakesTooLongIsInterruptedAndFails() {
        kind.hangInStart = true;
        supervisor.start(
                TestProcesses.assignment("slow", "scripted", "{}", 7, RestartPolicy.TEMPORARY, Duration.ofMillis(50)),
                TestProcesses.NO_EFFECTS);
        awaitChanges("slow", new Starting(0), new Failed(0, "did not start: interrupted"));
        assertEquals(List.of(), halts);
    }

    @Test
    void aStopInterruptsAStart() {
        kind.hangInStart = true;
        supervisor.start(
                TestProcesses.assignment("slow", "scripted", "{}", 7, RestartPolicy.PERMANENT, LONG),
                TestProcesses.NO_EFFECTS);
        kind.awaitStart();
        assertEquals(Stopped.nothing(), get(supervisor.stop("slow", 7)));
        assertEquals(List.of(), supervisor.held());
    }

    @Test
    void whatDoesNotStopIsKilled() {
        kind.deaf = true;
        supervisor.start(hurried("deaf"), TestProcesses.NO_EFFECTS);
        ScriptedProcess deaf = kind.next();
        awaitChanges("deaf", new Starting(0), new Running(0));
        assertEquals(new Killed(), get(supervisor.stop("deaf", 7)));
        assertTrue(deaf.killed);
        assertEquals(List.of(), supervisor.held());
        assertEquals(List.of(), halts);
    }

    @Test
    void aStopOfAllThatIsInAHurryShortensOneThatHasTime() {
        kind.deaf = true;
        supervisor.start(assignment("deaf", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        kind.next();
        awaitChanges("deaf", new Starting(0), new Running(0));
        CompletionStage<Stop> patient = supervisor.stop("deaf", 7);
        supervisor.stopAll(AT_ONCE);
        assertEquals(new Killed(), get(patient));
    }

    /** The cluster must be able to rely on the end of what it places elsewhere. */
    @Test
    void whatCannotEvenBeKilledAsksForTheEndOfTheNode() {
        kind.deaf = true;
        kind.immortal = true;
        supervisor.start(hurried("zombie"), TestProcesses.NO_EFFECTS);
        ScriptedProcess zombie = kind.next();
        awaitChanges("zombie", new Starting(0), new Running(0));
        assertEquals(new Hanging(), get(supervisor.stop("zombie", 7)));
        await().atMost(LONG).until(() -> halts.size() == 1);
        assertEquals(List.of(new Held("zombie", 7)), supervisor.held(), "something of it still runs");
        zombie.exit.complete(new InstanceExit.Finished());
        await().atMost(LONG).until(() -> supervisor.held().isEmpty());
    }

    @Test
    void aProgramThatOutlastsItsKillDoesNotHaltTheNode() throws Exception {
        kind.deaf = true;
        kind.immortal = true;
        kind.external = true;
        supervisor.start(hurried("slow"), TestProcesses.NO_EFFECTS);
        ScriptedProcess slow = kind.next();
        awaitChanges("slow", new Starting(0), new Running(0));
        List<String> lines = new CopyOnWriteArrayList<>();
        AutoCloseable following = supervisor.follow("slow", 100, line -> lines.add(line.text()));

        assertEquals(List.of(), supervisor.stopAll(AT_ONCE));
        await().atMost(LONG).until(() -> lines.stream().anyMatch(line -> line.endsWith("waiting for it to end")));
        following.close();
        CompletionStage<Stop> stop = supervisor.stop("slow", 7);
        slow.exit.complete(new InstanceExit.Finished());
        assertEquals(new Killed(), get(stop));
        assertEquals(List.of(), halts);
    }

    @Test
    void aRetryThatCrashesAtOnceGetsNoRestart() {
        kind.crashAtOnce = true;
        supervisor.retry(assignment("a", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        awaitChanges("a", new Starting(0), new Running(0), new Failed(0, "crashed"));
    }

    @Test
    void timeInWhichTheNodeDidNotRunDoesNotMakeAProcessHang() {
        kind.deaf = true;
        kind.immortal = true;
        AtomicReference<Optional<ScriptedProcess>> slow = new AtomicReference<>(Optional.empty());
        AtomicInteger readingsSinceKill = new AtomicInteger();
        AtomicLong now = new AtomicLong();
        // The node stands still for a minute between any two readings of its clock. The process needs a few turns to
        // exit.
        LongSupplier starvedClock = () -> {
            slow.get()
                    .filter(process -> process.killed && readingsSinceKill.incrementAndGet() > 10)
                    .ifPresent(process -> process.exit.complete(new InstanceExit.Failed("killed")));
            return now.addAndGet(Duration.ofMinutes(1).toNanos());
        };
        try (Supervisor starved = new Supervisor(new Supervisor.Parts(
                TestProcesses.only(kind),
                (name, token, change) -> {},
                new OutputConfig(directory.resolve("starved"), 1 << 20, 2),
                starvedClock,
                System::currentTimeMillis,
                Duration.ofSeconds(2),
                halts::add))) {
            starved.start(assignment("a", RestartPolicy.TEMPORARY, 0), TestProcesses.NO_EFFECTS);
            slow.set(Optional.of(kind.next()));

            assertEquals(List.of(), starved.stopAll(Duration.ofSeconds(20)));
            assertEquals(List.of(), halts);
        }
    }

    @Test
    void anInstanceStartedDuringASlowStopIsNotReportedAsHanging() {
        kind.deaf = true;
        supervisor.start(assignment("slow", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        ScriptedProcess slow = kind.next();
        awaitChanges("slow", new Starting(0), new Running(0));
        CompletableFuture<List<Held>> left = CompletableFuture.supplyAsync(() -> supervisor.stopAll(LONG));
        await().atMost(LONG).until(() -> slow.askedToStop);

        supervisor.start(assignment("later", RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
        slow.exit.complete(new InstanceExit.Finished());

        assertEquals(List.of(), left.join());
    }

    @Test
    void whatWaitsToBeStartedAgainCanBeStopped() {
        kind.crashAtOnce = true;
        Assignment patient = new Assignment(
                "a",
                "scripted",
                "{}",
                7,
                "n1",
                RestartPolicy.PERMANENT,
                new Intensity(1, Duration.ofHours(1)),
                LONG,
                LONG,
                Optional.empty(),
                Map.of());
        supervisor.start(patient, TestProcesses.NO_EFFECTS);
        await().atMost(LONG).until(() -> changes.getOrDefault("a", List.of()).contains(new Ended(1, "crashed")));
        get(supervisor.stop("a", 7));
        assertEquals(List.of(), supervisor.held());
    }

    @Test
    void aListenerThatFailsDoesNotStopTheWork() {
        Supervisor other = new Supervisor(new Supervisor.Parts(
                TestProcesses.only(kind),
                (name, token, change) -> {
                    throw new IllegalStateException("broken");
                },
                new OutputConfig(directory.resolve("other"), 1 << 20, 2),
                System::nanoTime,
                System::currentTimeMillis,
                LONG,
                halts::add));
        try (other) {
            other.start(assignment("a", RestartPolicy.TRANSIENT, 5), TestProcesses.NO_EFFECTS);
            kind.next().exit.complete(new InstanceExit.Finished());
            await().atMost(LONG).until(() -> other.held().isEmpty());
        }
    }

    @Test
    void allAreStoppedSideBySide() {
        kind.deaf = true;
        for (int each = 0; each < 5; each++) {
            supervisor.start(assignment("p" + each, RestartPolicy.PERMANENT, 5), TestProcesses.NO_EFFECTS);
            kind.next();
        }
        await().atMost(LONG)
                .until(() -> changes.values().stream()
                                .filter(told -> told.size() == 2)
                                .count()
                        == 5);
        supervisor.stopAll(AT_ONCE);
        await().atMost(LONG).until(() -> supervisor.held().isEmpty());
    }

    @Test
    void whatIsSaidCanBeReadAfterwards() throws Exception {
        supervisor.start(assignment("a", RestartPolicy.TRANSIENT, 5), TestProcesses.NO_EFFECTS);
        ScriptedProcess process = kind.next();
        process.output.line("out", "hello");
        process.exit.complete(new InstanceExit.Finished());
        awaitChanges("a", new Starting(0), new Running(0), new Finished(0));
        List<LogLine> lines = new CopyOnWriteArrayList<>();
        AutoCloseable following = supervisor.follow("a", 100, lines::add);
        await().atMost(LONG).until(() -> lines.size() >= 4);
        following.close();
        assertEquals(
                List.of("parley assigned to this node with token 7", "out hello", "parley running", "parley finished")
                        .stream()
                        .sorted()
                        .toList(),
                lines.stream()
                        .map(line -> line.stream() + " " + line.text())
                        .sorted()
                        .toList());
    }

    private static Assignment assignment(String name, RestartPolicy restart, int restarts) {
        return TestProcesses.assignment(name, "scripted", "{}", 7, restart, LONG, restarts);
    }

    private static Assignment hurried(String name) {
        return TestProcesses.stopping(assignment(name, RestartPolicy.PERMANENT, 5), AT_ONCE);
    }

    private void awaitChanges(String name, Change... expected) {
        await().atMost(LONG).untilAsserted(() -> assertEquals(List.of(expected), changes.get(name)));
    }

    private static Stop get(CompletionStage<Stop> stage) {
        return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** Does as it is told by the test. */
    private static final class ScriptedKind implements Kind {
        private final LinkedBlockingQueue<ScriptedProcess> started = new LinkedBlockingQueue<>();
        private final LinkedBlockingQueue<String> starting = new LinkedBlockingQueue<>();
        private volatile boolean crashAtOnce;
        private volatile boolean refuseStarts;
        private volatile boolean hangInStart;
        private volatile boolean deaf;
        private volatile boolean immortal;
        private volatile boolean external;
        private volatile int starts;

        @Override
        public boolean runsInNode() {
            return !external;
        }

        ScriptedProcess next() {
            try {
                ScriptedProcess process = started.poll(60, TimeUnit.SECONDS);
                assertTrue(process != null, "nothing was started");
                return process;
            } catch (InterruptedException interrupted) {
                throw new AssertionError(interrupted);
            }
        }

        void awaitStart() {
            try {
                assertTrue(starting.poll(60, TimeUnit.SECONDS) != null, "nothing is being started");
            } catch (InterruptedException interrupted) {
                throw new AssertionError(interrupted);
            }
        }

        @Override
        public String name() {
            return "scripted";
        }

        @Override
        public List<Fault> faults(String argumentsJson) {
            return List.of();
        }

        @Override
        public dev.parley.coordination.process.RunningProcess start(
                Assignment assignment, dev.parley.coordination.process.Effects effects, LogSink output) {
            starting.add(assignment.name());
            if (refuseStarts) {
                throw new StartFault("no such program");
            }
            if (hangInStart) {
                try {
                    new java.util.concurrent.CountDownLatch(1).await();
                } catch (InterruptedException tooLong) {
                    throw new StartFault("interrupted");
                }
            }
            starts++;
            ScriptedProcess process = new ScriptedProcess(output, deaf, immortal);
            started.add(process);
            if (crashAtOnce) {
                process.exit.complete(new InstanceExit.Failed("crashed"));
            }
            return process;
        }
    }

    @Test
    void theRestartsOfAPredecessorCountWhileTheyAreRecent() {
        Assignment assignment = new Assignment(
                "a",
                "scripted",
                "{}",
                7,
                "n1",
                RestartPolicy.PERMANENT,
                new Assignment.Intensity(2, Duration.ofHours(1)),
                LONG,
                LONG,
                Optional.empty(),
                Map.of());
        supervisor.start(assignment, TestProcesses.NO_EFFECTS, List.of(Duration.ofHours(2), Duration.ofMinutes(1)));
        kind.next().exit.complete(new InstanceExit.Failed("boom"));
        kind.next().exit.complete(new InstanceExit.Failed("boom"));
        awaitChanges(
                "a",
                new Starting(0),
                new Running(0),
                new Ended(1, "boom"),
                new Starting(1),
                new Running(1),
                new Failed(1, "boom; reached the restart limit of 2 within 3600000 ms"));
    }
}
