package dev.parley.manual;

import dev.parley.fixture.ParleyProcess;
import dev.parley.fixture.TestProgram;
import dev.parley.http.cli.fixture.BusyMachine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A shell in a directory that has {@code ./parley}, beside the nodes of a {@link ManualSetup}. */
final class ManualShell implements AutoCloseable {
    static final int PORTS = 5;

    /** What a node tells now and then on a busy machine, which no page shows. */
    private static final String SLOW_START = ": not ready yet: ";

    /** A command may also name the usual ports of a node's ZooKeeper. */
    private static final List<Integer> ABOVE_THE_HTTP_PORT = List.of(0, 10_000, 15_000, 20_000);

    private static final String ANSWERED = "--- answered ---";

    private final int port;
    private final Runnable endOfNodes;
    private final Process shell;
    private final PrintWriter input;
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();

    /** @param port the first of five free ones, which stand for 7070 to 7074 */
    ManualShell(ManualSetup setup, Path directory, int port) throws IOException {
        this.port = port;
        Files.createDirectories(directory);
        writeScript(directory.resolve("parley"), launcher());
        writeScript(
                directory.resolve("bin").resolve("websocat"),
                exec(TestProgram.java(System.getProperty("java.class.path"), Websocat.class.getName())));
        // Without a terminal curl would report its progress.
        Files.writeString(directory.resolve(".curlrc"), "no-progress-meter\n");
        for (String shared : List.of("docs", "http/client-python")) {
            Path link = directory.resolve(shared);
            Files.createDirectories(link.getParent());
            Files.createSymbolicLink(link, Path.of("../..", shared).toRealPath());
        }
        endOfNodes = setup.start(directory, port);
        var builder = new ProcessBuilder("bash")
                .directory(directory.toFile())
                .redirectError(directory.resolve("shell.log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("PARLEY_"));
        builder.environment().putAll(BusyMachine.ENVIRONMENT);
        builder.environment().put("PARLEY_HTTP_PORT", Integer.toString(port));
        builder.environment().put("PARLEY_ENDPOINT", "http://127.0.0.1:" + port);
        builder.environment().put("CURL_HOME", directory.toString());
        builder.environment().merge("PATH", directory.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
        shell = builder.start();
        input = new PrintWriter(shell.getOutputStream(), true, StandardCharsets.UTF_8);
        Thread.ofPlatform().daemon().start(this::collect);
    }

    /** The program as {@code java} runs it here; the real {@code ./parley} would build what is being built. */
    private String launcher() {
        return """
                [ "$1" != cluster ] || [ "$2" = --port ] || set -- "$@" --port %d
                case $1 in
                %s) %s ;;
                *) %s ;;
                esac""".formatted(
                        port + 1,
                        String.join("|", TestProgram.NODE_COMMANDS),
                        exec(TestProgram.CURRENT.java()),
                        exec(TestProgram.CURRENT.javaForClients()));
    }

    private static String exec(List<String> command) {
        return command.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" ", "exec ", " \"$@\""));
    }

    private static void writeScript(Path file, String script) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void collect() {
        try (BufferedReader reader = shell.inputReader()) {
            reader.lines().forEach(output::add);
        } catch (IOException | UncheckedIOException ended) {
            // The shell was closed.
        }
    }

    /** @return what the command printed, with the ports of the manual */
    List<String> run(ManualPage.Step step) throws InterruptedException {
        boolean goesOn = step.isInBackground() || step.interrupted();
        input.println("{ " + withFreePorts(step.command()) + (step.interrupted() ? " &" : "") + "\n} 2>&1 </dev/null");
        if (step.command().startsWith("kill %")) {
            // The next job gets the number of this one, as it does for a user, who types more slowly than a node stops.
            input.println("wait " + step.command().substring("kill ".length()) + " 2>/dev/null");
        }
        if (!goesOn) {
            input.println("printf '\\n" + ANSWERED + "\\n'");
            return read(lines -> false);
        }
        List<String> lines = read(step::matches);
        if (step.interrupted()) {
            input.println("{ kill $!; wait $!; } 2>/dev/null; printf '\\n" + ANSWERED + "\\n'");
            read(more -> false);
        }
        return lines;
    }

    private List<String> read(Predicate<List<String>> enough) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        while (!enough.test(lines)) {
            String line = output.poll(ParleyProcess.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (line == null || line.equals(ANSWERED)) {
                break;
            }
            if (!line.contains(SLOW_START)) {
                lines.add(withPortsOfTheManual(line.replace("\r", "")));
            }
        }
        return ManualPage.withoutEmptyEnd(lines);
    }

    private String withFreePorts(String text) {
        String replaced = text;
        for (int node = 0; node < PORTS; node++) {
            for (int above : ABOVE_THE_HTTP_PORT) {
                replaced = replaced.replaceAll(
                        "\\b" + (7070 + node + above) + "\\b", Integer.toString(port + node + above));
            }
        }
        return replaced;
    }

    private String withPortsOfTheManual(String text) {
        String replaced = text;
        for (int node = 0; node < PORTS; node++) {
            replaced = replaced.replaceAll("\\b" + (port + node) + "\\b", "707" + node);
        }
        return replaced;
    }

    @Override
    public void close() {
        List<ProcessHandle> children = shell.descendants().toList();
        shell.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        children.forEach(child -> child.onExit().join());
        endOfNodes.run();
    }
}
