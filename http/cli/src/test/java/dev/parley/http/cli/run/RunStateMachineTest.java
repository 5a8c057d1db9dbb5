package dev.parley.http.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.run.RunAction.ExitRun;
import dev.parley.http.cli.run.RunAction.LogLine;
import dev.parley.http.cli.run.RunAction.PerformStep;
import dev.parley.http.cli.run.RunAction.ReportLayer;
import dev.parley.http.cli.run.RunAction.SaveConfig;
import dev.parley.http.cli.run.StepResult.ProgramEnded;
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
        so does a file that is not written    | RELOAD_FILE | 2=a,y INSTALL:fails | CHECK2 INSTALL2 -prod@2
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
                case ExitRun exit -> throw new AssertionError(seed + ": " + exit);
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
        Deque<String> events = new ArrayDeque<>(List.of(script.split(" ")));
        Deque<RunAction> actions = new ArrayDeque<>();
        List<String> words = new ArrayList<>();
        while (!actions.isEmpty() || !events.isEmpty()) {
            switch (actions.poll()) {
                case null -> {
                    String event = events.remove();
                    actions.addAll(
                            event.equals("unreachable")
                                    ? machine.nodesUnreachable("down")
                                    : machine.configRead(config(event)));
                }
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

    private static List<RunAction> endStep(RunStateMachine machine, String event) {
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
        String[] parts = text.split("[=,]", -1);
        Map<String, String> layers = new HashMap<>(Map.of("base", parts[1], "prod", parts[2]));
        layers.values().removeIf(String::isEmpty);
        String visible = (parts[1] + "," + parts[2]).replaceAll("\\d", "");
        ProgramInput input = text.contains("!")
                ? ProgramInput.unusable("no form")
                : new ProgramInput(visible, Map.of(), "", List.of(), Optional.empty());
        return new ProgramConfig(Long.parseLong(parts[0]), layers, input, text);
    }
}
