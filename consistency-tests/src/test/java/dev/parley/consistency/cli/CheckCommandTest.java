package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.run.Load;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CheckCommandTest {
    private static final String HISTORIES = "src/test/resources/histories/";

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(out));
        line.setErr(new PrintWriter(err));
        return line.execute(arguments);
    }

    @Test
    void theExitCodeTellsTheVerdict() {
        assertEquals(0, run("check", "--model", "cas-register", HISTORIES + "linearizability/etcd_002.jsonl"));
        assertEquals("valid\n", out.toString());
        assertEquals(1, run("check", "--model", "cas-register", HISTORIES + "linearizability/etcd_000.jsonl"));
        assertTrue(out.toString().contains("invalid\n  not-linearizable: Key 0: process "), out.toString());
    }

    @Test
    void theProcessEndsWithTheVerdict() throws IOException, InterruptedException {
        Process invalid = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "check",
                        "--model=cas-register",
                        HISTORIES + "linearizability/etcd_000.jsonl")
                .redirectErrorStream(true)
                .start();
        String output = invalid.inputReader().readAllAsString();
        assertEquals(1, invalid.waitFor(), output);
        assertTrue(output.contains("not-linearizable"), output);
    }

    @Test
    void nothingSeenIsUnknown(@TempDir Path directory) throws IOException {
        Path history = directory.resolve("h.jsonl");
        Files.writeString(
                history,
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"add\",\"value\":1}\n"
                        + "{\"process\":0,\"type\":\"ok\",\"f\":\"add\",\"value\":1}\n");
        assertEquals(2, run("check", "--model", "set-full", history.toString()));
    }

    /** Only a file of cases is one JSON value. */
    @Test
    void whatTheWatchWorkloadRecordedIsReadAsAHistory(@TempDir Path directory) throws IOException {
        Path history = directory.resolve("history.jsonl");
        Files.writeString(history, "");
        assertEquals(2, run("check", "--model", "watch", history.toString()), err::toString);
    }

    @Test
    void aFileWithoutOperationsOrCasesIsUnknown(@TempDir Path directory) throws IOException {
        Path history = Files.writeString(
                directory.resolve("h.jsonl"), "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\"}\n");
        assertEquals(2, run("check", "--model", "register", history.toString()), err::toString);
        assertTrue(out.toString().contains("The history has no operations"), out::toString);

        Path cases = Files.writeString(directory.resolve("cases.json"), "{\"cases\":[]}");
        assertEquals(2, run("check", "--model", "small", cases.toString()), err::toString);
    }

    @Test
    void caseFilesAreComparedWithWhatTheyExpect() {
        assertEquals(0, run("check", "--model", "small", HISTORIES + "small/cases.json"));
        assertEquals(0, run("check", "--model", "watch", HISTORIES + "watch/watch-cases.json"));
        assertTrue(out.toString().contains("30 cases, 30 as expected, 0 different, 0 without a check"), out.toString());
    }

    @Test
    void aCaseWithAnotherVerdictIsReported(@TempDir Path directory) throws IOException {
        Path cases = directory.resolve("cases.json");
        String swapped = Files.readString(Path.of(HISTORIES, "watch/watch-cases.json"))
                .replace("\"valid\": true", "\"valid\": false");
        Files.writeString(cases, swapped);
        assertEquals(1, run("check", "--model", "watch", cases.toString()));
        assertTrue(out.toString().contains("DIFFERS\tvalid\texpected invalid"), out.toString());
    }

    @Test
    void wrongUsageAndUnreadableInputAre64(@TempDir Path directory) throws IOException {
        Path broken = directory.resolve("broken.jsonl");
        Files.writeString(broken, "{\"process\":0\n");
        assertEquals(64, run("check", "--model", "cas-register", broken.toString()));
        assertTrue(err.toString().contains("broken.jsonl:1: not JSON"), err.toString());
        assertEquals(
                64,
                run(
                        "check",
                        "--model",
                        "cas-register",
                        directory.resolve("missing.jsonl").toString()));
        assertEquals(64, run("check", "--model", "nonsense", HISTORIES + "linearizability/etcd_002.jsonl"));
        assertEquals(64, run("check", "--model", "kv", HISTORIES + "linearizability/etcd_002.jsonl"));
        assertEquals(64, run("check", "--model", "watch", broken.toString()));
        assertEquals(64, run("check", "--time-limit", "soon", "--model", "kv", broken.toString()));
        assertEquals(64, run("check", "--time-limit", "3000000h", "--model", "kv", broken.toString()));
        Path noMessages = directory.resolve("watch.jsonl");
        Files.writeString(
                noMessages,
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"watch\"}\n"
                        + "{\"process\":0,\"type\":\"ok\",\"f\":\"watch\",\"value\":[1]}\n");
        assertEquals(64, run("check", "--model", "watch", noMessages.toString()));
        assertTrue(
                err.toString().contains("line 2: the value of a watch must be a list of message objects"),
                err.toString());
        assertEquals(64, run("nonsense"));
        assertEquals(64, run());
    }

    /** What begins otherwise than the model would be condemned for it. */
    @Test
    void anInitialValueThatTheModelCannotHaveIsRefused() {
        String history = HISTORIES + "linearizability/kv_c01-ok.jsonl";
        assertEquals(64, run("check", "--model", "kv", "--initial", "\"x\"", history));
        assertTrue(
                err.toString().contains("the initial state of the model kv must be empty, not \"x\""), err.toString());
        assertEquals(64, run("check", "--model", "counter", "--initial", "\"x\"", history));
        assertEquals(64, run("check", "--model", "rw-register", "--initial", "1", history));
    }

    /** Java itself would end with 1, which says that a history is invalid. */
    @Test
    void errorsOfTheMachineAreNoVerdict() {
        assertEquals(2, fail(new OutOfMemoryError()));
        assertEquals(70, fail(new StackOverflowError()));
    }

    private int fail(Error error) {
        Runnable broken = () -> {
            throw error;
        };
        CommandLine line =
                Main.commandLine().addSubcommand("broken", CommandLine.Model.CommandSpec.wrapWithoutInspection(broken));
        line.setErr(new PrintWriter(err));
        return Main.execute(line, "broken");
    }

    @Test
    void runsThatCannotBeAreRefusedBeforeAnythingIsStarted() {
        assertEquals(64, run("run", "--workload", "nonsense"));
        assertEquals(64, run("run", "--workload", "set", "--nemesis", "earthquake"));
        assertEquals(64, run("run", "--endpoints", "http://127.0.0.1:1", "--workload", "set", "--nemesis", "kill"));
        assertTrue(err.toString().contains("--nemesis cannot be combined with --endpoints"), err.toString());
        assertEquals(64, run("suite"));
        assertEquals(64, run("convict", "--variant", "nonsense"));
    }

    @Test
    void aSuiteRefusesAMistypedNameBesideACorrectOne() {
        assertEquals(64, run("suite", "--quick", "--runner", "process", "--workload", "set,lokc"));
        assertTrue(err.toString().contains("unknown workload lokc; known: "), err.toString());
        assertEquals(64, run("suite", "--full", "--runner", "process", "--group", "process,netwrok"));
        assertTrue(err.toString().contains("unknown group netwrok; known: quick, "), err.toString());
    }

    @Test
    void givenClientsAndAGivenRateWinOverTheDenseLoad() {
        assertEquals(Load.DENSE, loadOfShortPauses(""));
        assertEquals(new Load(10, Load.DENSE.rate()), loadOfShortPauses("--clients 10"));
        assertEquals(new Load(Load.DENSE.clients(), 7), loadOfShortPauses("--rate 7"));
    }

    private static Load loadOfShortPauses(String options) {
        CommandLine line = Main.commandLine();
        line.parseArgs(("run --workload list-append --nemesis short-pauses " + options).split(" "));
        return line.getSubcommands().get("run").<RunCommand>getCommand().load();
    }

    @Test
    void everyVariantCanBeNamed() {
        assertEquals(0, run("convict", "--list"));
        assertTrue(out.toString().contains("stale-reads"), out.toString());
    }

    @Test
    void everyCommandHasHelp() {
        assertEquals(0, run("--help"));
        for (String command : Main.commandLine().getSubcommands().keySet()) {
            assertEquals(0, run(command, "--help"), command);
        }
        assertEquals(0, run("list"));
        assertTrue(out.toString().contains("list-append"));
    }
}
