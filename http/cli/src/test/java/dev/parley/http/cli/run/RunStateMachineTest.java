package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.run.RunAction.ConfirmRollout;
import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.RejectRollout;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
import dev.parley.http.cli.run.StepResult.StepBlocked;
import dev.parley.http.cli.run.StepResult.StepFailed;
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
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class RunStateMachineTest {
    /**
     * Events and actions are written as words. {@code 2=a,x} is a read at revision 2 in which the layer {@code base} has the entries a and
     * the layer {@code prod} has x. The program sees no digits, so {@code a1} differs from {@code a} only in hidden values. A step
     * succeeds unless the next event is about it: {@code CHECK:fails}, {@code VERIFY:exit3}, or a read during it, {@code SPLAY:3=a,x}.
     * {@code +prod@2} is a report of applied, and {@code -prod@2} one of rejected.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a change restarts                     | RESTART | 2=a,y | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 save2 +prod@2
        a change reloads without a splay      | RELOAD_FILE | 2=a,y | CHECK2 INSTALL2 RELOAD2 VERIFY2 save2 +prod@2
        an emptied layer is reported          | RELOAD_FILE | 2=a, | CHECK2 INSTALL2 RELOAD2 VERIFY2 save2 +prod@2
        hidden values need no restart         | RESTART | 2=a1,x | save2 +base@2
        a secret that was sealed again        | RESTART | 2=a,x | save2 +base@2 +prod@2
        a failed check leaves the program be  | RESTART | 2=a,y CHECK:fails | CHECK2 -prod@2
        so does a file that is not written    | RELOAD_FILE | 2=a,y INSTALL:blocked | CHECK2 INSTALL2 -prod@2
        so does an input that has no form     | RESTART | 2=a,! | -prod@2
        a fatal value is reverted             | RESTART | 2=a,y VERIFY:exit1 3=a,x | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -prod@2 INSTALL1 STOP1 START1 VERIFY1 save3 +prod@3
        a server must not even exit with 0    | RESTART | 2=a,y VERIFY:exit0 | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -prod@2 INSTALL1 STOP1 START1 VERIFY1
        the former one fails too              | RESTART | 2=a,y VERIFY:exit1 VERIFY:exit3 | CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 -prod@2 INSTALL1 STOP1 START1 VERIFY1 exit3
        a rejected one is not tried again     | RESTART | 2=a,y CHECK:fails 3=a,x 4=a,y | CHECK2 -prod@2 save3 +prod@3 -prod@4
        only layers that differ are rejected  | RESTART | 2=a,y CHECK:fails 3=b,x CHECK:fails | CHECK2 -prod@2 CHECK3 -base@3 +prod@3
        a stopped roll-out ends the splay     | RESTART | 2=a,y SPLAY:3=a,x | CHECK2 SPLAY2 save3 +prod@3
        a newer change is not splayed again   | RESTART | 2=a,y SPLAY:3=b,y | CHECK2 SPLAY2 CHECK3 INSTALL3 STOP3 START3 VERIFY3 save3 +base@3 +prod@3
        an exit before the change is no blame | RESTART | 2=a,y SPLAY:exit7 | CHECK2 SPLAY2 exit7
        a failed reload is reverted by reload | RELOAD_FILE | 2=a,y RELOAD:fails | CHECK2 INSTALL2 RELOAD2 -prod@2 INSTALL1 RELOAD1 VERIFY1
        a fatal reload is reverted by a start | RELOAD_FILE | 2=a,y VERIFY:exit1 | CHECK2 INSTALL2 RELOAD2 VERIFY2 -prod@2 INSTALL1 STOP1 START1 VERIFY1
        Spring reloads once the value is gone | RELOAD_FROM_PARLEY | 2=a,y RELOAD:fails 3=a,x | CHECK2 INSTALL2 RELOAD2 -prod@2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save3 +prod@3
        Spring cannot be reverted by a start  | RELOAD_FROM_PARLEY | 2=a,y VERIFY:exit2 | CHECK2 INSTALL2 RELOAD2 VERIFY2 -prod@2 exit2
        """)
    void aRunningProgram(String name, UpdateMode mode, String events, String expected) {
        var machine = new RunStateMachine(mode, true, Optional.empty());
        play(machine, "1=a,x");

        assertEquals(expected, play(machine, events));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        all layers are reported              |       | 2=a,x | CHECK2 INSTALL2 START2 VERIFY2 save2 +base@2 +prod@2
        a short job has worked               |       | 2=a, VERIFY:exit0 | CHECK2 INSTALL2 START2 VERIFY2 save2 +base@2 exit0
        a failure without a cache            |       | 2=a,x VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -base@2 -prod@2 exit3
        a failure with a cache               | 1=a,x | 2=a,y VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -prod@2 STOP1 CHECK1 INSTALL1 START1 VERIFY1 +base@2
        the cached one fails too             | 1=a,x | 2=a,y CHECK:fails CHECK:fails | CHECK2 -prod@2 STOP1 CHECK1 exit1
        an unchanged one is not to blame     | 1=a,x | 2=a1,x VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 exit3
        no node and no cache                 |       | unreachable | exit69
        no node, and nothing new later       | 1=a,x | unreachable 2=a,x | CHECK1 INSTALL1 START1 VERIFY1 save2 +base@2 +prod@2
        no node, and a change later          | 1=a,x | unreachable VERIFY:2=a,y | CHECK1 INSTALL1 START1 VERIFY1 CHECK2 SPLAY2 INSTALL2 STOP2 START2 VERIFY2 save2 +base@2 +prod@2
        """)
    void theFirstStart(String name, String cached, String events, String expected) {
        var machine = new RunStateMachine(
                UpdateMode.RESTART, true, Optional.ofNullable(cached).map(RunStateMachineTest::config));

        assertEquals(expected, play(machine, events));
    }

    /**
     * {@code 2=a,y#7} is a read with the values of roll-out 7, whose stable layers are a and x. {@code +#7} confirms that roll-out, and
     * {@code -#7} rejects it. {@code rejected7} and {@code over7} are verdicts of the cluster. Each case begins with roll-out 7 on trial.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        each passed probe confirms          | RESTART | tick tick | PROBE2 +#7 PROBE2 +#7
        a crash rejects and exits           | RESTART | tick PROBE:exit3 | PROBE2 -#7 -prod@2 exit3
        so does a crash after a reload      | RELOAD_FILE | tick PROBE:exit3 | PROBE2 -#7 -prod@2 exit3
        so does a crash before a change     | RESTART | 3=b,y#7#8 SPLAY:exit3 | CHECK3 SPLAY3 -#7 -prod@2 exit3
        a job may end with 0                | RESTART | tick PROBE:exit0 | PROBE2 exit0
        failures must be consecutive        | RESTART | unready unready tick unready unready | PROBE2 PROBE2 PROBE2 +#7 PROBE2 PROBE2
        three failures restore by a restart | RESTART | unready unready unready tick 3=a,x | PROBE2 PROBE2 PROBE2 -#7 -prod@2 CHECK0 INSTALL0 STOP0 START0 VERIFY0 save3 +prod@3
        or by a reload                      | RELOAD_FILE | unready unready unready | PROBE2 PROBE2 PROBE2 -#7 -prod@2 CHECK0 INSTALL0 RELOAD0 VERIFY0
        or once the roll-out has stopped    | RELOAD_FROM_PARLEY | unready unready unready 3=a,x | PROBE2 PROBE2 PROBE2 -#7 -prod@2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save3 +prod@3
        the cluster's verdict restores too  | RESTART | rejected7 | -prod@2 CHECK0 INSTALL0 STOP0 START0 VERIFY0
        a finished value is cached          | RESTART | 3=a,y tick | save3 +base@3 +prod@3
        a trial that is over needs no probe | RESTART | tick over7 tick | PROBE2 +#7
        an aborted value is no fallback     | RELOAD_FILE | 3=a,x VERIFY:fails | CHECK3 INSTALL3 RELOAD3 VERIFY3 exit1
        an early failure blames the new one | RESTART | 3=b,y#7#8 CHECK:fails tick | CHECK3 -#8 -base@3 PROBE2 +#7
        a late failure blames both          | RELOAD_FILE | 3=b,y#7#8 tick PROBE:exit3 | CHECK3 INSTALL3 RELOAD3 VERIFY3 save0 +base@3 +#7 +#8 PROBE3 -#7 -#8 -base@3 -prod@3 exit3
        an untried one is not judged        | RELOAD_FILE | rejected7 3=b,y#7#8 tick | -prod@2 CHECK0 INSTALL0 RELOAD0 VERIFY0 save0
        """)
    void aValueOnTrial(String name, UpdateMode mode, String events, String expected) {
        var machine = new RunStateMachine(mode, true, Optional.empty());
        assertTrue(play(machine, "1=a,x 2=a,y#7").endsWith("VERIFY2 save0 +prod@2 +#7"));

        assertEquals(expected, play(machine, events));
    }

    /** The entry K is a name that {@code --restart-on-removal} tracks. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a new roll-out gets a new attempt  | 2=a,y#7 CHECK:fails 3=a,y#8 4=a,y | CHECK2 -#7 -prod@2 CHECK3 INSTALL3 RELOAD3 VERIFY3 save0 +base@3 +prod@3 +#8 save4 +base@4 +prod@4
        a hidden value is not blamed       | 2=a1,x#7 tick tick PROBE:exit3 | save0 +base@2 PROBE2 +#7 PROBE2 exit3
        a full disk is retried, not blamed | 2=a,y#7 INSTALL:blocked tick tick | CHECK2 INSTALL2 PROBE1 CHECK2 INSTALL2 RELOAD2 VERIFY2 save0 +prod@2 +#7 PROBE2 +#7
        a stop ends the retries            | 2=a,y#7 INSTALL:blocked 3=a,x tick | CHECK2 INSTALL2 save3 +prod@3
        a removed name restarts            | 2=a,xK#7 3=a,x | CHECK2 INSTALL2 RELOAD2 VERIFY2 save0 +prod@2 +#7 CHECK3 SPLAY3 INSTALL3 STOP3 START3 VERIFY3 save3 +prod@3
        also after a failed reload         | 2=a,xK#7 RELOAD:fails | CHECK2 INSTALL2 RELOAD2 -#7 -prod@2 INSTALL1 STOP1 START1 VERIFY1
        """)
    void aRolloutReachesARunningProgram(String name, String events, String expected) {
        aRunningProgram(name, UpdateMode.RELOAD_FILE, events, expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a rejected value is not tried    |       | rejected7 2=a,y#7 tick | -prod@2 CHECK0 INSTALL0 START0 VERIFY0 save0 +base@2
        a job confirms                   |       | 2=a,y#7 VERIFY:exit0 | CHECK2 INSTALL2 START2 VERIFY2 save0 +base@2 +prod@2 +#7 exit0
        a failed job does not run twice  |       | 2=a,y#7 VERIFY:exit3 | CHECK2 INSTALL2 START2 VERIFY2 -#7 -prod@2 exit3
        an outdated cache is no excuse   | 1=a,y | 2=a,y#7 CHECK:fails | CHECK2 -#7 -prod@2 STOP0 CHECK0 INSTALL0 START0 VERIFY0 save0 +base@2
        a full disk rejects nothing      |       | 2=a,y#7 INSTALL:blocked | CHECK2 INSTALL2 exit1
        """)
    void theFirstStartDuringARollout(String name, String cached, String events, String expected) {
        theFirstStart(name, cached, events, expected);
    }

    @Test
    void aStableValueThatFailedIsNeitherCachedNorRestored() {
        var machine = new RunStateMachine(UpdateMode.RELOAD_FILE, true, Optional.empty());
        play(machine, "1=a,w 2=a,x CHECK:fails");

        assertEquals(
                "CHECK3 INSTALL3 RELOAD3 VERIFY3 +prod@3 +#7 -prod@3 CHECK1 INSTALL1 RELOAD1 VERIFY1",
                play(machine, "3=a,y#7 rejected7"));
    }

    @Test
    void onceRejectsButNeverRestarts() {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, Optional.empty());
        play(machine, "2=a,y#7 unready unready");

        assertEquals("PROBE2 -#7 -prod@2", play(machine, "unready rejected7 tick"));
    }

    @Test
    void onceIgnoresLaterReads() {
        var machine = new RunStateMachine(UpdateMode.RESTART, false, Optional.of(config("1=a,x")));

        assertEquals("CHECK1 INSTALL1 START1 VERIFY1", play(machine, "unreachable VERIFY:2=a,y 3=a,z"));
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
        private final Map<String, ReportLayer> reports = new HashMap<>();
        private final Set<String> failedInputs = new HashSet<>();
        private ProgramConfig installed = config("0=a,x");
        private ProgramConfig loaded = installed;
        private ProgramConfig saved = installed;

        Simulation(UpdateMode mode, int seed) {
            this.random = new Random(seed);
            this.seed = "seed " + seed;
            this.machine = new RunStateMachine(mode, true, Optional.empty());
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
            for (String layer : List.of("base", "prod")) {
                assertEquals(
                        differsFromSaved(last, layer),
                        reports.get(layer).rejection().isPresent(),
                        seed);
                assertTrue(reports.get(layer).revision() >= lastChangeOf(layer), seed);
            }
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
                case ReportLayer report -> {
                    ProgramConfig read = reads.get((int) report.revision());
                    assertEquals(
                            differsFromSaved(read, report.prefix()),
                            report.rejection().isPresent(),
                            seed);
                    assertTrue(report.rejection().isEmpty() || !isGood(read), seed);
                    reports.put(report.prefix(), report);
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
            read(config(reads.size() + "=" + base + "," + prod));
        }

        private void read(ProgramConfig config) {
            reads.add(config);
            actions.addAll(machine.configRead(config));
        }

        private boolean differsFromSaved(ProgramConfig config, String layer) {
            return !entries(config, layer).equals(entries(saved, layer));
        }

        private int lastChangeOf(String layer) {
            int at = reads.size() - 1;
            while (at > 0 && entries(reads.get(at), layer).equals(entries(reads.get(at - 1), layer))) {
                at--;
            }
            return at;
        }

        private static String entries(ProgramConfig config, String layer) {
            return config.layers().getOrDefault(layer, "");
        }

        private static boolean isGood(ProgramConfig config) {
            return !config.input().digest().matches(".*[cz].*");
        }
    }

    private static String play(RunStateMachine machine, String script) {
        Deque<String> events = new ArrayDeque<>(
                List.of(script.replace("unready", "tick PROBE:fails").split(" ")));
        Deque<RunAction> actions = new ArrayDeque<>();
        List<String> words = new ArrayList<>();
        while (!actions.isEmpty() || !events.isEmpty()) {
            switch (actions.poll()) {
                case null -> actions.addAll(deliver(machine, events.remove()));
                case ConfirmRollout confirm -> words.add("+#" + confirm.rollout());
                case RejectRollout reject -> words.add("-#" + reject.rollout());
                case PerformStep perform -> {
                    words.add(perform.step().name() + perform.config().revision());
                    boolean isScripted = !events.isEmpty() && events.peek().startsWith(perform.step() + ":");
                    actions.addAll(endStep(machine, isScripted ? events.remove().replaceFirst(".*:", "") : ""));
                }
                case ReportLayer report ->
                    words.add((report.rejection().isPresent() ? "-" : "+") + report.prefix() + "@" + report.revision());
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
            case "rejected7" -> machine.trialEnded(new TrialVerdict(7, Optional.of("killed")));
            case "over7" -> machine.trialEnded(new TrialVerdict(7, Optional.empty()));
            default -> machine.configRead(config(event));
        };
    }

    private static List<RunAction> endStep(RunStateMachine machine, String event) {
        if (event.equals("blocked")) {
            return machine.stepEnded(new StepBlocked("disk full"));
        }
        if (event.equals("fails")) {
            return machine.stepEnded(new StepFailed("failed"));
        }
        if (event.startsWith("exit")) {
            return machine.stepEnded(new ProgramEnded(Integer.parseInt(event.substring(4)), "ended"));
        }
        if (!event.isEmpty()) {
            assertEquals(List.of(), machine.configRead(config(event)));
        }
        return machine.stepEnded(StepResult.SUCCEEDED);
    }

    private static ProgramConfig config(String text) {
        List<String> words = List.of(text.split("#"));
        if (words.size() > 1) {
            Set<Long> rollouts =
                    new TreeSet<>(words.stream().skip(1).map(Long::valueOf).toList());
            return config(words.getFirst()).inRollouts(rollouts, config("0=a,x"));
        }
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
                        text.contains("K") ? Set.of("K") : Set.of());
        return new ProgramConfig(Long.parseLong(parts[0]), layers, input, text);
    }
}
