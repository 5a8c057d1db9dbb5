package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.instance.ConfigVersion;
import dev.parley.client.instance.ConfigVersion.Origin;
import dev.parley.http.cli.run.RunAction.BeginTurn;
import dev.parley.http.cli.run.RunAction.EndTurn;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportApplied;
import dev.parley.http.cli.run.RunAction.ReportCheck;
import dev.parley.http.cli.run.RunAction.ReportRejected;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.RunAction.StopFollowing;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepBlocked;
import dev.parley.http.cli.run.StepResult.StepFailed;
import dev.parley.http.cli.run.StepResult.StillWaiting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class RunStateMachineTest {
    /**
     * Events and actions are written as words. {@code 2=a,x} is a read at revision 2 in which the layer {@code base} has the entries a and
     * the layer {@code prod} has x. The program sees no digits, so {@code a1} differs from {@code a} only in hidden values. A step
     * succeeds unless the next event is about it: {@code CHECK:fails}, {@code VERIFY:exit3}, or a read during it, {@code SPLAY:3=a,x}.
     * {@code +2} reports the read at revision 2 as applied, and {@code -2} as rejected.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a change restarts                     | RESTART | 2=a,y | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 save2 +2
        a change reloads without a splay      | RELOAD_FILE | 2=a,y | CHECK2 INSTALL2 RELOAD2 VERIFY2 save2 +2
        an emptied layer is reported          | RELOAD_FILE | 2=a, | CHECK2 INSTALL2 RELOAD2 VERIFY2 save2 +2
        hidden values need no restart         | RESTART | 2=a1,x | save2 +2
        a secret that was sealed again        | RESTART | 2=a,x | save2 +2
        a failed check leaves the program be  | RESTART | 2=a,y CHECK:fails | CHECK2 -2
        so does a file that is not written    | RELOAD_FILE | 2=a,y INSTALL:blocked | CHECK2 INSTALL2 -2
        so does an input that has no form     | RESTART | 2=a,! | -2
        a fatal value is reverted             | RESTART | 2=a,y VERIFY:exit1 3=a,x | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -2 INSTALL1 STOP1 START1 VERIFY1 save3 +3
        a server must not even exit with 0    | RESTART | 2=a,y VERIFY:exit0 | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -2 INSTALL1 STOP1 START1 VERIFY1
        the former one fails too              | RESTART | 2=a,y VERIFY:exit1 VERIFY:exit3 | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -2 INSTALL1 STOP1 START1 VERIFY1 exit3
        a rejected one is not tried again     | RESTART | 2=a,y CHECK:fails 3=a,x 4=a,y | CHECK2 -2 save3 +3 -4
        each change gets its own attempt      | RESTART | 2=a,y CHECK:fails 3=b,x CHECK:fails | CHECK2 -2 CHECK3 -3
        a rejection voids the reads before it | RESTART | 2=a,y CHECK:3=b,y:fails 4=b,x | CHECK2 -2 CHECK4 SPLAY4 INSTALL4 STOP4 START4 VERIFY4 save4 +4
        a stopped roll-out ends the splay     | RESTART | 2=a,y SPLAY:3=a,x | CHECK2 SPLAY2 save3 +3
        a newer change is not splayed again   | RESTART | 2=a,y SPLAY:3=b,y | CHECK2 SPLAY2 CHECK3 INSTALL3 STOP3 START3 VERIFY3 save3 +3
        an exit before the change is no blame | RESTART | 2=a,y SPLAY:exit7 | CHECK2 SPLAY2 exit7
        a failed reload is reverted by reload | RELOAD_FILE | 2=a,y RELOAD:fails | CHECK2 INSTALL2 RELOAD2 -2 INSTALL1 RELOAD1 VERIFY1
        a fatal reload is reverted by a start | RELOAD_FILE | 2=a,y VERIFY:exit1 | CHECK2 INSTALL2 RELOAD2 VERIFY2 -2 INSTALL1 STOP1 START1 VERIFY1
        Spring reloads once the value is gone | RELOAD_FROM_PARLEY | 2=a,y RELOAD:fails 3=a,x | CHECK2 INSTALL2 RELOAD2 -2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save3 +3
        Spring cannot be reverted by a start  | RELOAD_FROM_PARLEY | 2=a,y VERIFY:exit2 | CHECK2 INSTALL2 RELOAD2 VERIFY2 -2 exit2
        """)
    void aRunningProgram(String name, UpdateMode mode, String events, String expected) {
        var machine = new RunStateMachine(mode, true, false, Optional.empty());
        play(machine, "1=a,x");

        assertEquals(expected, play(machine, events));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the start is reported                |       | 2=a,x | CHECK2 INSTALL2 START2 VERIFY2 save2 +2
        a short job has worked               |       | 2=a, VERIFY:exit0 | CHECK2 INSTALL2 START2 VERIFY2 save2 +2 exit0
        a failure without a cache            |       | 2=a,x VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -2 exit3
        a failure with a cache               | 1=a,x | 2=a,y VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -2 STOP1 CHECK1 INSTALL1 START1 VERIFY1
        a second start hides no job's failure | 1=a,x | 2=a,y VERIFY:exit3 VERIFY:exit0 | CHECK2 INSTALL2 START2 VERIFY2 -2 STOP1 CHECK1 INSTALL1 START1 VERIFY1 exit3
        a job may work during an outage      | 1=a,x | unreachable VERIFY:exit0 | CHECK1 INSTALL1 START1 VERIFY1 exit0
        the cached one fails too             | 1=a,x | 2=a,y CHECK:fails CHECK:fails | CHECK2 -2 STOP1 CHECK1 exit1
        an unchanged one is not to blame     | 1=a,x | 2=a1,x VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 exit3
        no node and no cache                 |       | unreachable | exit69
        no node, and nothing new later       | 1=a,x | unreachable 2=a,x | CHECK1 INSTALL1 START1 VERIFY1 save2 +2
        no node, and a change later          | 1=a,x | unreachable VERIFY:2=a,y | CHECK1 INSTALL1 START1 VERIFY1 CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 save2 +2
        """)
    void theFirstStart(String name, String cached, String events, String expected) {
        var machine = new RunStateMachine(
                UpdateMode.RESTART, true, false, Optional.ofNullable(cached).map(RunStateMachineTest::config));

        assertEquals(expected, play(machine, events));
    }

    /**
     * {@code 2=a,y#} is a read with the values of a roll-out, whose stable layers are a and x. {@code ok} and {@code bad} report a check.
     * Each case begins with a roll-out on trial.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        each passed probe confirms          | RESTART | tick tick | PROBE2 ok PROBE2 ok
        a crash rejects and exits           | RESTART | tick PROBE:exit3 | PROBE2 -2 exit3
        so does a crash after a reload      | RELOAD_FILE | tick PROBE:exit3 | PROBE2 -2 exit3
        so does a crash before a change     | RESTART | 3=b,y# SPLAY:exit3 | CHECK3 SPLAY3 -2 exit3
        a job may end with 0                | RESTART | tick PROBE:exit0 | PROBE2 exit0
        failures must be consecutive        | RESTART | unready unready tick unready unready | PROBE2 bad PROBE2 bad PROBE2 ok PROBE2 bad PROBE2 bad
        three failures restore by a restart | RESTART | unready unready unready tick 3=a,x | PROBE2 bad PROBE2 bad PROBE2 bad -2 CHECK0 INSTALL0 STOP0 START0 VERIFY0 save3 +3
        or by a reload                      | RELOAD_FILE | unready unready unready | PROBE2 bad PROBE2 bad PROBE2 bad -2 CHECK0 INSTALL0 RELOAD0 VERIFY0
        or once the roll-out has stopped    | RELOAD_FROM_PARLEY | unready unready unready 3=a,x | PROBE2 bad PROBE2 bad PROBE2 bad -2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save3 +3
        the cluster's verdict restores too  | RESTART | 3=a,x | CHECK3 SPLAY3 INSTALL3 STOP3 START3 VERIFY3 save3 +3
        a finished value is cached          | RESTART | 3=a,y tick | save3 +3
        a trial that is over needs no probe | RESTART | tick 3=a,y tick | PROBE2 ok save3 +3
        an aborted value is no fallback     | RELOAD_FILE | 3=a,x VERIFY:fails | CHECK3 INSTALL3 RELOAD3 VERIFY3 exit1
        an early failure blames the new one | RESTART | 3=b,y# CHECK:fails tick | CHECK3 -3 PROBE2 ok
        a late failure blames both          | RELOAD_FILE | 3=b,y# tick PROBE:exit3 | CHECK3 INSTALL3 RELOAD3 VERIFY3 save0 +3 ok PROBE3 -3 exit3
        an untried one is not judged        | RELOAD_FILE | unready unready tick PROBE:3=b,y#:fails tick | PROBE2 bad PROBE2 bad PROBE2 bad -2 CHECK0 INSTALL0 RELOAD0 VERIFY0
        """)
    void aValueOnTrial(String name, UpdateMode mode, String events, String expected) {
        var machine = new RunStateMachine(mode, true, false, Optional.empty());
        assertTrue(play(machine, "1=a,x 2=a,y#").endsWith("VERIFY2 save0 +2 ok"));

        assertEquals(expected, play(machine, events));
    }

    /** The entry K is a name that {@code --restart-on-removal} tracks. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a new roll-out gets a new attempt  | 2=a,y# CHECK:fails 3=a,y# 4=a,y | CHECK2 -2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save0 +3 ok save4 +4
        a hidden value is not blamed       | 2=a1,x# tick tick PROBE:exit3 | save0 +2 PROBE2 ok PROBE2 exit3
        a full disk is retried, not blamed | 2=a,y# INSTALL:blocked tick tick | CHECK2 INSTALL2 PROBE1 CHECK2 INSTALL2 RELOAD2 VERIFY2 save0 +2 ok PROBE2 ok
        a stop ends the retries            | 2=a,y# INSTALL:blocked 3=a,x tick | CHECK2 INSTALL2 save3 +3
        a removed name restarts            | 2=a,xK# 3=a,x | CHECK2 INSTALL2 RELOAD2 VERIFY2 save0 +2 ok CHECK3 SPLAY3 INSTALL3 STOP3 START3 VERIFY3 save3 +3
        also after a failed reload         | 2=a,xK# RELOAD:fails | CHECK2 INSTALL2 RELOAD2 -2 INSTALL1 STOP1 START1 VERIFY1
        """)
    void aRolloutReachesARunningProgram(String name, String events, String expected) {
        aRunningProgram(name, UpdateMode.RELOAD_FILE, events, expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a job confirms                   |       | 2=a,y# VERIFY:exit0 | CHECK2 INSTALL2 START2 VERIFY2 save0 +2 ok exit0
        a failed job does not run twice  |       | 2=a,y# VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -2 exit3
        an outdated cache is no excuse   | 1=a,y | 2=a,y# CHECK:fails | CHECK2 -2 STOP0 CHECK0 INSTALL0 START0 VERIFY0 save0
        a full disk rejects nothing      |       | 2=a,y# INSTALL:blocked | CHECK2 INSTALL2 exit1
        """)
    void theFirstStartDuringARollout(String name, String cached, String events, String expected) {
        theFirstStart(name, cached, events, expected);
    }

    /** {@code 2=,} has no entries, and {@code 2=a,y%} is a roll-out whose stable configuration has none. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the program keeps what it has       | 1=a,x | 2=, 3=, 4=a,x | -2 -3 save4 +4
        even if it would see no difference  | 1=1,  | 2=, 3=2, | -2 save3 +3
        a roll-out cannot empty it either   | 1=a,x | 2=,# | -2
        a canary keeps what it has          | 2=a,y# | 3=, tick | -3
        reverted first values are removed   | 2=a,y% | 3=, | CHECK3 INSTALL3 RELOAD3 VERIFY3 save3 +3
        finished first values are kept      | 2=a,y% | 3=a,y 4=, | save3 +3 -4
        a reverted repair ends at the cache | 1=a,x | 2=, 3=a,y% 4=, | -2 CHECK3 INSTALL3 RELOAD3 VERIFY3 +3 ok -4 CHECK1 INSTALL1 RELOAD1 VERIFY1
        """)
    void anApplicationVanishes(String name, String first, String events, String expected) {
        var machine = new RunStateMachine(UpdateMode.RELOAD_FILE, true, false, Optional.empty());
        play(machine, first);

        assertEquals(expected, play(machine, events));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the cache is used and kept       | 1=a,x | 2=,  | -2 CHECK1 INSTALL1 START1 VERIFY1
        also after an outage             | 1=a,x | unreachable 2=, | CHECK1 INSTALL1 START1 VERIFY1 -2
        a job runs once                  | 1=a,x | 2=, VERIFY:exit3 | -2 CHECK1 INSTALL1 START1 VERIFY1 exit3
        a new application starts         |       | 2=,  | CHECK2 INSTALL2 START2 VERIFY2 save2 +2
        a roll-out that empties it stops |       | 2=,# | -2 CHECK0 INSTALL0 START0 VERIFY0 save0
        """)
    void theFirstStartWithoutEntries(String name, String cached, String events, String expected) {
        theFirstStart(name, cached, events, expected);
    }

    /** {@code down} is a wait for the turn, followed by a probe that fails. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a waiting program is probed       | 1=a,x  | 2=a,y TURN:waits | CHECK2 SPLAY2 TURN2 PROBE1 TURN2 begin INSTALL2 STOP2 START2 VERIFY2 save2 +2 end
        a newer value takes over the wait | 1=a,x  | 2=a,y TURN:3=b,y:waits | CHECK2 SPLAY2 TURN2 CHECK3 TURN3 begin INSTALL3 STOP3 START3 VERIFY3 save3 +3 end
        or the turn                       | 1=a,x  | 2=a,y TURN:3=b,y | CHECK2 SPLAY2 TURN2 CHECK3 begin INSTALL3 STOP3 START3 VERIFY3 save3 +3 end
        a revert ends the wait            | 1=a,x  | 2=a,y# TURN:3=a,x:waits | CHECK2 SPLAY2 TURN2 save3 +3 withdraw
        so does a value that is rejected  | 1=a,x  | 2=a,y TURN:3=b,y:waits CHECK:fails | CHECK2 SPLAY2 TURN2 CHECK3 -3 withdraw
        and a file that is not written    | 1=a,x  | 2=a,y INSTALL:blocked | CHECK2 SPLAY2 TURN2 begin INSTALL2 -2 withdraw
        a turn includes the way back      | 1=a,x  | 2=a,y VERIFY:exit1 | CHECK2 SPLAY2 TURN2 begin INSTALL2 STOP2 START2 VERIFY2 -2 INSTALL1 STOP1 START1 VERIFY1 end
        an exit blames no waiting value   | 1=a,x  | 2=a,y# TURN:exit3 | CHECK2 SPLAY2 TURN2 exit3
        an unready program does not wait  | 1=a,x  | 2=a,y down down down | CHECK2 SPLAY2 TURN2 PROBE1 TURN2 PROBE1 TURN2 PROBE1 begin INSTALL2 STOP2 START2 VERIFY2 save2 +2 end
        nor does the end of a trial       | 1=a,y# | unready unready unready | PROBE1 bad PROBE1 bad PROBE1 bad -1 CHECK0 INSTALL0 STOP0 START0 VERIFY0
        a trial goes on during a wait     | 1=a,y# | 2=b,y# down down down | CHECK2 SPLAY2 TURN2 PROBE1 TURN2 PROBE1 TURN2 PROBE1 -1 CHECK0 INSTALL0 STOP0 START0 VERIFY0 end
        """)
    void restartsTakeTurns(String name, String start, String events, String expected) {
        var machine = new RunStateMachine(UpdateMode.RESTART, true, true, Optional.empty());
        assertTrue(play(machine, start).startsWith("CHECK1 INSTALL1 START1 VERIFY1"));

        assertEquals(expected, play(machine, events));
    }

    @Test
    void aStableValueThatFailedIsNeitherCachedNorRestored() {
        var machine = new RunStateMachine(UpdateMode.RELOAD_FILE, true, false, Optional.empty());
        play(machine, "1=a,w 2=a,x CHECK:fails");

        assertEquals(
                "CHECK3 INSTALL3 RELOAD3 VERIFY3 +3 ok PROBE3 bad PROBE3 bad PROBE3 bad -3 CHECK1 INSTALL1 RELOAD1 VERIFY1",
                play(machine, "3=a,y# unready unready unready"));
    }

    @Test
    void onceRejectsButNeverRestarts() {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, false, Optional.empty());
        play(machine, "2=a,y# unready unready");

        assertEquals("PROBE2 bad -2 leave", play(machine, "unready tick"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the same values stay on trial | 3=a1,y# tick | save0 +3 PROBE3 ok
        the roll-out has finished     | 3=a,y tick   | save3 +3 leave
        the values have changed       | 3=b,y# tick  | leave
        """)
    void onceIsACanaryForAsLongAsItsValuesAreCurrent(String name, String events, String expected) {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, false, Optional.empty());
        play(machine, "2=a,y#");

        assertEquals(expected, play(machine, events));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the job fails            | 2=a,y VERIFY:exit3  | CHECK2 INSTALL2 START2 VERIFY2 -2 exit3
        it fails as a canary     | 2=a,y# VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -2 exit3
        its check fails          | 2=a,y CHECK:fails   | CHECK2 -2 exit1
        the cluster is not there | unreachable         | CHECK1 INSTALL1 START1 VERIFY1 leave
        """)
    void onceUsesTheCacheOnlyInAnOutage(String name, String events, String expected) {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, false, Optional.of(config("1=a,x")));

        assertEquals(expected, play(machine, events));
    }

    @Test
    void onceIgnoresLaterReads() {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, false, Optional.of(config("1=a,x")));

        assertEquals("CHECK1 INSTALL1 START1 VERIFY1 leave", play(machine, "unreachable VERIFY:2=a,y"));
    }

    /** Reads arrive at random moments. A program crashes on the entries z, and its check refuses the entries c. */
    @ParameterizedTest
    @EnumSource(names = {"RESTART", "RELOAD_FILE"})
    void theProgramSurvivesAndReportsAreTrueWhateverIsRead(UpdateMode mode) {
        for (int seed = 0; seed < 500; seed++) {
            new Simulation(mode, seed).run();
        }
    }

    private static final class Simulation {
        private final Random random;
        private final String seed;
        private final RunStateMachine machine;
        private final Deque<RunAction> actions = new ArrayDeque<>();
        private final List<ProgramConfig> reads = new ArrayList<>();
        private final Set<String> failedInputs = new HashSet<>();
        private ProgramConfig installed = offered("0=a,x");
        private ProgramConfig loaded = installed;
        private ProgramConfig saved = installed;
        private long reported;

        Simulation(UpdateMode mode, int seed) {
            this.random = new Random(seed);
            this.seed = "seed " + seed;
            this.machine = new RunStateMachine(mode, true, false, Optional.empty());
        }

        void run() {
            read(installed);
            while (reads.size() < 30 || !actions.isEmpty()) {
                if (actions.isEmpty()) {
                    readAtRandom();
                } else {
                    carryOut(actions.remove());
                }
            }
            ProgramConfig last = reads.getLast();
            assertTrue(loaded.looksLike(saved) && installed.looksLike(saved), seed);
            assertEquals(isGood(last), last.layers().equals(saved.layers()), seed);
            assertEquals(last.revision(), reported, seed);
        }

        private void carryOut(RunAction action) {
            switch (action) {
                case PerformStep perform -> {
                    StepResult result = perform(perform.step(), perform.config());
                    if (reads.size() < 30 && random.nextInt(5) == 0) {
                        readAtRandom();
                    }
                    actions.addAll(machine.stepEnded(result));
                }
                case ReportApplied applied -> {
                    assertTrue(loaded.looksLike(applied.config()), seed);
                    reported = applied.config().revision();
                }
                case ReportRejected rejected -> {
                    assertFalse(isGood(rejected.config()), seed);
                    reported = rejected.config().revision();
                    if (reported < reads.getLast().revision()) {
                        // The node responds to the rejection of an older read with the current values.
                        actions.addAll(machine.configRead(reads.getLast()));
                    }
                }
                case SaveConfig save -> {
                    assertTrue(isGood(save.config()) && loaded.looksLike(save.config()), seed);
                    saved = save.config();
                }
                case LogLine line -> assertNotEquals("", line.text());
                default -> throw new AssertionError(seed + ": " + action);
            }
        }

        private StepResult perform(RunStep step, ProgramConfig config) {
            String input = config.input().digest();
            assertFalse(failedInputs.contains(input), seed);
            if (step == RunStep.INSTALL) {
                assertFalse(input.contains("c"), seed);
                installed = config;
            } else if (step == RunStep.START || step == RunStep.RELOAD) {
                loaded = installed;
            } else if (step == RunStep.CHECK && input.contains("c")) {
                failedInputs.add(input);
                return new StepFailed("check");
            } else if (step == RunStep.VERIFY && !isGood(loaded)) {
                failedInputs.add(input);
                return new ProgramEnded(1, "crash");
            }
            return StepResult.SUCCEEDED;
        }

        private void readAtRandom() {
            String base = List.of("a", "a1", "b", "c", "").get(random.nextInt(5));
            String prod = List.of("x", "x1", "y", "z", "").get(random.nextInt(5));
            read(offered(reads.size() + "=" + base + "," + prod));
        }

        private void read(ProgramConfig config) {
            reads.add(config);
            actions.addAll(machine.configRead(config));
        }

        private static boolean isGood(ProgramConfig config) {
            return config.hasOwnEntries() && !config.input().digest().matches(".*[cz].*");
        }
    }

    private static String play(RunStateMachine machine, String script) {
        Deque<String> events = new ArrayDeque<>(List.of(script.replace("unready", "tick PROBE:fails")
                .replace("down", "TURN:waits PROBE:fails")
                .split(" ")));
        Deque<RunAction> actions = new ArrayDeque<>();
        List<String> words = new ArrayList<>();
        while (!actions.isEmpty() || !events.isEmpty()) {
            switch (actions.poll()) {
                case null -> actions.addAll(deliver(machine, events.remove()));
                case ReportApplied applied -> {
                    if (applied.config().version().isPresent()) {
                        words.add("+" + applied.config().revision());
                    }
                }
                case ReportRejected rejected ->
                    words.add("-" + rejected.config().revision());
                case ReportCheck check -> words.add(check.passed() ? "ok" : "bad");
                case BeginTurn begin -> words.add("begin");
                case EndTurn end -> words.add(end.hasRestarted() ? "end" : "withdraw");
                case StopFollowing stop -> words.add("leave");
                case PerformStep perform -> {
                    words.add(perform.step().name() + perform.config().revision());
                    boolean isScripted = !events.isEmpty() && events.peek().startsWith(perform.step() + ":");
                    actions.addAll(endStep(machine, isScripted ? events.remove().replaceFirst(".*?:", "") : ""));
                }
                case SaveConfig save -> words.add("save" + save.config().revision());
                case ExitRun exit -> words.add("exit" + exit.exitCode());
                case LogLine line -> {}
            }
        }
        return String.join(" ", words);
    }

    private static List<RunAction> deliver(RunStateMachine machine, String event) {
        return switch (event) {
            case "unreachable" -> machine.nodesUnreachable("down");
            case "tick" -> machine.tick();
            default -> machine.configRead(offered(event));
        };
    }

    private static List<RunAction> endStep(RunStateMachine machine, String event) {
        if (event.equals("blocked")) {
            return machine.stepEnded(new StepBlocked("disk full"));
        }
        if (event.equals("waits")) {
            return machine.stepEnded(new StillWaiting());
        }
        if (event.equals("fails")) {
            return machine.stepEnded(new StepFailed("failed"));
        }
        if (event.startsWith("exit")) {
            return machine.stepEnded(new ProgramEnded(Integer.parseInt(event.substring(4)), "ended"));
        }
        if (event.isEmpty()) {
            return machine.stepEnded(StepResult.SUCCEEDED);
        }
        String[] readAndResult = (event + ":").split(":", -1);
        assertEquals(List.of(), machine.configRead(offered(readAndResult[0])));
        return endStep(machine, readAndResult[1]);
    }

    static ProgramConfig offered(String text) {
        ProgramConfig read = config(text.replaceFirst("[#%]$", ""));
        ProgramConfig config =
                switch (text.charAt(text.length() - 1)) {
                    case '#' -> read.inRollout(config("0=a,x"));
                    case '%' -> read.inRollout(config("0=,"));
                    default -> read;
                };
        return config.offeredAs(new ConfigVersion(Origin.POLL, text, config.isStable(), 0, Map.of(), Set.of()));
    }

    private static ProgramConfig config(String text) {
        String[] parts = text.split("[=,]", -1);
        Map<String, String> layers = new HashMap<>(Map.of("base", parts[1], "prod", parts[2]));
        layers.values().removeIf(String::isEmpty);
        String visible = (parts[1] + "," + parts[2]).replaceAll("\\d", "");
        ProgramInput input = text.contains("!")
                ? ProgramInput.unusable("no form")
                : new ProgramInput(
                        visible,
                        Map.of(),
                        "",
                        List.of(),
                        Optional.empty(),
                        text.contains("K") ? Set.of("K") : Set.of(),
                        Set.of());
        return new ProgramConfig(Long.parseLong(parts[0]), layers, !layers.isEmpty(), input, text);
    }
}
