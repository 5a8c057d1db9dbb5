package dev.parley.coordination.process.command;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.InstanceExit;
import dev.parley.coordination.process.Kind.Fault;
import dev.parley.coordination.process.Kind.StartFault;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.TestProcesses;
import dev.parley.coordination.process.guard.Guard;
import dev.parley.store.command.RestartPolicy;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs under real guards: whatever happens to the node, nothing of a program outlives it for long. */
@Tag("extended")
class CommandProcessTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    /** Prints its own id, its child's, and that of a grandchild that has left the group. */
    private static final String FAMILY =
            "trap '' TERM; sleep 1000 & echo $$; echo $!; setsid sleep 1000 & echo $!; wait; wait; sleep 1000";

    private final Programs programs =
            new Programs(Guarding.byThisProgram(() -> LONG, Map.of("PATH", System.getenv("PATH")), UUID::randomUUID));
    private final CommandKind kind = new CommandKind(
            List.of(
                    new AllowedCommand("shell", List.of("sh", "-c", "{script}")),
                    new AllowedCommand(
                            "speak",
                            List.of(
                                    "sh",
                                    "-c",
                                    "echo \"$0|$1|$PARLEY_TOKEN|$PARLEY_NODE|$PARLEY_PROCESS\"; env >&2",
                                    "{word}",
                                    "<{word}>")),
                    new AllowedCommand("missing", List.of("/nowhere/at-all"))),
            programs);
    private final List<String> said = new CopyOnWriteArrayList<>();
    private final List<Process> standIns = new ArrayList<>();

    @AfterEach
    void close() {
        programs.close();
        standIns.forEach(Process::destroyForcibly);
    }

    private RunningProcess start(String arguments) {
        return kind.start(
                TestProcesses.assignment("a", "command", arguments, 7, RestartPolicy.PERMANENT),
                TestProcesses.NO_EFFECTS,
                (stream, line) -> said.add(line));
    }

    private RunningProcess shell(String script) {
        return start("{\"command\":\"shell\",\"parameters\":{\"script\":\"" + script + "\"}}");
    }

    @Test
    void aProgramHasATokenWhileItRuns(@TempDir Path directory) {
        var access = new ProgramAccess(
                directory.resolve("access"), Optional.empty(), assignment -> assignment.name() + assignment.token());
        var guarding = Guarding.byThisProgram(() -> LONG, Map.of("PATH", System.getenv("PATH")), () -> new UUID(1, 2));
        try (Programs withTokens =
                new Programs(guarding, Optional.of(access), guarding.patience(), () -> Optional.of(new UUID(3, 4)))) {
            String script = "cat $PARLEY_ACCESS_FILE; stat -c %a $PARLEY_ACCESS_FILE; echo $PARLEY_HELD";
            exit(withTokens.start(
                    List.of("sh", "-c", script),
                    TestProcesses.assignment("a", "command", "{}", 7, RestartPolicy.PERMANENT),
                    Map.of(),
                    (stream, line) -> said.add(line)));
            assertEquals(List.of("Authorization: Bearer a7", "600", "process/a:7@" + new UUID(3, 4)), said);
            Path file = directory.resolve("access").resolve(new UUID(1, 2).toString());
            await().atMost(LONG).until(() -> !Files.exists(file));
        }
    }

    @Test
    void theGuardKillsAProgramAtTheDeadlineAlthoughTheHeartbeatContinues() {
        var untilDeadline = new AtomicReference<>(LONG);
        var guarding = Guarding.byThisProgram(() -> LONG, Map.of("PATH", System.getenv("PATH")), UUID::randomUUID);
        try (Programs limited = new Programs(guarding, Optional.empty(), untilDeadline::get, Optional::empty)) {
            RunningProcess program = limited.start(
                    List.of("sh", "-c", "echo started; sleep 1000"),
                    TestProcesses.assignment("a", "command", "{}", 7, RestartPolicy.PERMANENT),
                    Map.of(),
                    (stream, line) -> said.add(line));
            await().atMost(LONG).until(() -> said.contains("started"));
            untilDeadline.set(Duration.ofSeconds(-1));
            assertEquals(new InstanceExit.Failed("exit status " + Guard.ABANDONED), exit(program));
        }
    }

    private static InstanceExit exit(RunningProcess process) {
        return process.exit()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    private List<Long> awaitFamily() {
        List<Long> family = awaitNames();
        family.forEach(pid -> assertTrue(lives(pid), () -> "not alive: " + pid));
        return family;
    }

    private List<Long> awaitNames() {
        await().atMost(LONG).until(() -> names().count() >= 3);
        return names().limit(3).map(Long::parseLong).toList();
    }

    private Stream<String> names() {
        return said.stream().filter(line -> line.matches("\\d+"));
    }

    private static void awaitEnd(List<Long> family) {
        await().atMost(LONG).until(() -> family.stream().noneMatch(CommandProcessTest::lives));
    }

    /** A process whose exit nobody has asked for yet does not live. */
    private static boolean lives(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
        } catch (IOException gone) {
            return false;
        }
    }

    @Test
    void aProgramGetsItsParametersItsTokenAndNothingOfTheNodesEnvironment() {
        // This process may have a locale in which it cannot say everything.
        Charset locale = Charset.forName(System.getProperty("sun.jnu.encoding"));
        String word = new String("a 'b' $HOME \u00fc".getBytes(locale), locale);
        assertEquals(
                new InstanceExit.Finished(),
                exit(start("{\"command\":\"speak\",\"parameters\":{\"word\":\"" + word + "\"}}")));
        assertEquals(word + "|<" + word + ">|7|n1|a", said.getFirst());
        assertTrue(said.contains("PARLEY_TOKEN=7"), said::toString);
        assertFalse(
                said.stream().anyMatch(line -> line.startsWith("JAVA_HOME=") || line.startsWith("USER=")),
                said::toString);
    }

    @Test
    void howAProgramEndedIsTold() {
        assertEquals(new InstanceExit.Failed("exit status 3"), exit(shell("exit 3")));
        assertEquals(new InstanceExit.Failed("exit status 255"), exit(shell("exit 255")));
        assertEquals(new InstanceExit.Failed("terminated by signal 15"), exit(shell("kill -TERM $$")));
        assertEquals(new InstanceExit.Failed("exit status 127"), exit(start("{\"command\":\"missing\"}")));
    }

    @Test
    void onlyWhatTheConfigurationNamesCanBeRun() {
        assertEquals(
                List.of(new Fault("/command", "is not listed in this node's setting processes.commands: rm")),
                kind.faults("{\"command\":\"rm\"}"));
        assertEquals(List.of(new Fault("/parameters/script", "is required")), kind.faults("{\"command\":\"shell\"}"));
        assertThrows(StartFault.class, () -> start("{\"command\":\"rm\"}"));
    }

    @Test
    void aProgramThatIsAskedToEndMayEndInItsOwnWay() {
        RunningProcess process = shell("trap 'echo tidied; exit 0' TERM; echo ready; while :; do sleep 0.1; done");
        await().atMost(LONG).until(() -> said.contains("ready"));
        process.stop(LONG);
        assertEquals(new InstanceExit.Finished(), exit(process));
        assertTrue(said.contains("tidied"), said::toString);
    }

    @Test
    void aProgramThatIgnoresItsEndIsKilledWithAllThatCameOfIt() {
        RunningProcess process = shell(FAMILY);
        List<Long> family = awaitFamily();
        process.stop(Duration.ofMillis(200));
        assertFalse(process.exit().toCompletableFuture().isDone(), "it ignores SIGTERM");
        process.kill();
        assertEquals(new InstanceExit.Failed("terminated by signal 9"), exit(process));
        awaitEnd(family);
    }

    @Test
    void whatAProgramLeavesBehindEndsWithIt() {
        RunningProcess process = shell("sleep 1000 & echo $$; echo $!; setsid sleep 1000 & echo $!; exit 0");
        assertEquals(new InstanceExit.Finished(), exit(process));
        awaitEnd(said.stream().map(Long::parseLong).toList());
    }

    @Test
    void withoutItsGuardAProgramIsEndedByTheNode() {
        RunningProcess process = shell(FAMILY);
        List<Long> family = awaitFamily();
        ProcessHandle guard =
                ProcessHandle.of(family.getFirst()).orElseThrow().parent().orElseThrow();
        assertTrue(guard.pid() != ProcessHandle.current().pid());
        guard.destroyForcibly();
        assertEquals(new InstanceExit.Failed("terminated by signal 9"), exit(process));
        awaitEnd(family);
    }

    @Test
    void whenTheNodeIsKilledItsProgramsAre() throws IOException {
        Process node = standIn(LONG, LONG);
        List<Long> family = awaitFamily();
        node.destroyForcibly();
        awaitEnd(family);
    }

    /** ZooKeeper may grant a shorter session while they run, and then they have less time. */
    @Test
    void whenTheNodeStandsStillItsProgramsAreKilled() throws IOException, InterruptedException {
        Process node = standIn(LONG.multipliedBy(2), Duration.ofSeconds(5));
        List<Long> family = awaitNames();
        await().atMost(LONG).until(() -> said.contains("told"));
        new ProcessBuilder("sh", "-c", "kill -STOP " + node.pid()).start().waitFor();
        awaitEnd(family);
    }

    private Process standIn(Duration atStart, Duration later) throws IOException {
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        NodeStandIn.class.getName(),
                        Long.toString(atStart.toMillis()),
                        Long.toString(later.toMillis()),
                        "sh",
                        "-c",
                        FAMILY)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        standIns.add(node);
        Thread.ofVirtual().start(() -> node.inputReader().lines().forEach(said::add));
        return node;
    }
}
