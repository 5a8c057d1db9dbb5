package dev.parley.http.cli;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/** The command line in a process of its own, as a user has it. Killed with its children when closed. */
final class ParleyProcess implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(180);
    private static final long PAUSE_NANOS = 20_000_000;

    private final Process process;
    private final List<String> out = new CopyOnWriteArrayList<>();
    private final List<String> err = new CopyOnWriteArrayList<>();
    private final List<Thread> readers = new ArrayList<>();

    private ParleyProcess(Process process) {
        this.process = process;
        readers.add(collect(process.inputReader(), out));
        readers.add(collect(process.errorReader(), err));
    }

    static ParleyProcess start(Path directory, String... arguments) {
        return start(java(), directory, Map.of(), arguments);
    }

    /** @param environment more settings, which the nodes of a cluster have from it */
    static ParleyProcess start(Path directory, Map<String, String> environment, String... arguments) {
        return start(java(), directory, environment, arguments);
    }

    /** Starts a program other than Parley, such as a client or a proxy. */
    static ParleyProcess startOther(Path directory, String program, String... arguments) {
        return start(List.of(program), directory, Map.of(), arguments);
    }

    /** With classes that go before those of this build. */
    static ParleyProcess startWith(Path overlay, Path directory, String... arguments) {
        List<String> java = java();
        // The JVM's cache is made for one class path.
        java.removeIf(option -> option.startsWith(TestProgram.CACHE));
        int classes = java.indexOf("-cp") + 1;
        java.set(classes, overlay + File.pathSeparator + java.get(classes));
        return start(java, directory, Map.of(), arguments);
    }

    /** One node of those that {@code ./parley cluster --nodes NODES --port PORT --data DATA} starts. */
    static ParleyProcess node(Path data, int nodes, int port, int number, String... more) {
        var layout = ClusterLayout.in(data, nodes, port);
        List<String> arguments = new ArrayList<>(List.of("node"));
        arguments.addAll(List.of(more));
        layout.settings(number, layout.secretFile(new Random(1)))
                .forEach((key, value) -> arguments.add("--" + key + "=" + value));
        return start(data.getParent(), arguments.toArray(String[]::new));
    }

    /** The next node of such a cluster, which joins by the first. */
    static ParleyProcess joining(Path data, int port, int number) {
        return start(
                data.getParent(),
                "node",
                "--join",
                "http://127.0.0.1:" + port,
                "--port",
                Integer.toString(port + number - 1),
                "--data",
                data.resolve("n" + number).toString(),
                "--secret-file",
                data.resolve("secret").toString());
    }

    private static ParleyProcess start(
            List<String> java, Path directory, Map<String, String> environment, String... arguments) {
        try {
            List<String> command = new ArrayList<>(java);
            command.addAll(List.of(arguments));
            var builder = new ProcessBuilder(command).directory(directory.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
            builder.environment().putAll(BusyMachine.ENVIRONMENT);
            builder.environment().putAll(environment);
            return new ParleyProcess(builder.start());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** What {@code ./parley} becomes, without the words behind it. */
    static List<String> java() {
        return new ArrayList<>(TestProgram.CURRENT.java());
    }

    private static Thread collect(BufferedReader reader, List<String> lines) {
        return Thread.ofPlatform().daemon().start(() -> {
            try (reader) {
                reader.lines().forEach(lines::add);
            } catch (IOException | UncheckedIOException ended) {
                lines.add("(ended: " + ended.getMessage() + ")");
            }
        });
    }

    List<String> out() {
        return List.copyOf(out);
    }

    List<String> err() {
        return List.copyOf(err);
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits for a line on standard output. */
    String awaitLine(Predicate<String> wanted) {
        await("a line", () -> out.stream().anyMatch(wanted) || !process.isAlive(), () -> out + " " + err, PAUSE_NANOS);
        return out.stream()
                .filter(wanted)
                .findFirst()
                .orElseGet(() -> Assertions.fail("it ended with out " + out + " and err " + err));
    }

    /** Waits for the process to succeed, and returns its standard output. */
    String output() {
        try (this) {
            Assertions.assertEquals(0, awaitExit(PATIENCE), () -> err + " " + out);
            return String.join("\n", out);
        }
    }

    void type(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** SIGTERM. */
    void terminate() {
        process.destroy();
    }

    /** SIGKILL, of this process alone. */
    void kill() {
        process.destroyForcibly();
    }

    /** @return the exit code */
    int awaitExit(Duration patience) {
        try {
            Assertions.assertTrue(
                    process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS),
                    () -> "still running after " + patience + ": " + out + err);
            for (Thread reader : readers) {
                reader.join();
            }
            return process.exitValue();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        children.forEach(child -> child.onExit().join());
    }

    /** Asks less often the longer it takes, because to answer takes processor time from the nodes that are waited for. */
    static void await(String what, BooleanSupplier condition) {
        await(what, condition, () -> "");
    }

    /** @param seen describes the last state, for the message of a timeout */
    static void await(String what, BooleanSupplier condition, Supplier<String> seen) {
        await(what, condition, seen, 200_000_000);
    }

    /** For a moment that is over soon, or when the condition asserts what must hold all the time until then. */
    static void awaitClosely(String what, BooleanSupplier condition) {
        await(what, condition, () -> "", PAUSE_NANOS);
    }

    private static void await(String what, BooleanSupplier condition, Supplier<String> seen, long pauseNanosMax) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - begun;
            Assertions.assertTrue(
                    waited < PATIENCE.toNanos(), () -> "no " + what + " within " + PATIENCE + " " + seen.get());
            LockSupport.parkNanos(Math.clamp(waited / 20, PAUSE_NANOS, pauseNanosMax));
        }
    }

    /** SIGKILL, of one node of a cluster. */
    void kill(String node) {
        node(node).destroyForcibly();
    }

    /** One node of a cluster. */
    ProcessHandle node(String name) {
        String line = awaitLine(each -> each.startsWith(name + " pid="));
        return ProcessHandle.of(Long.parseLong(line.replaceAll(".*pid=(\\d+).*", "$1")))
                .orElseThrow();
    }

    /** Of the lines {@code n1 pid=… url=…} of a cluster. */
    Stream<Optional<ProcessHandle>> children() {
        return out.stream()
                .filter(line -> line.matches("n\\d+ pid=\\d+ url=.*"))
                .map(line -> ProcessHandle.of(Long.parseLong(line.replaceAll(".*pid=(\\d+).*", "$1"))));
    }
}
