package dev.parley.http.cli.run;

import dev.parley.http.cli.shared.client.NodeUrl;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine;

/** {@code parley run} on a thread of the test's JVM, without that JVM's signals. Its program is a script for {@code sh}. */
final class TestRun implements AutoCloseable {
    final List<String> log = new CopyOnWriteArrayList<>();

    private final RunLoop loop;
    private final FutureTask<Integer> exitCode;

    TestRun(String endpoints, Map<String, String> variables, String script, List<String> arguments) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("PATH", System.getenv("PATH"));
        List<String> words = new ArrayList<>(arguments);
        words.addAll(List.of("--", "sh", "-c", "exec >/dev/null 2>&1 </dev/null; " + script));
        var nodes = new ConfigNodes(terminal(environment), NodeUrl.parseList("--endpoint", endpoints, false));
        loop = new RunLoop(options(words), environment, nodes, log::add);
        exitCode = new FutureTask<>(() -> {
            try (loop) {
                return loop.run();
            }
        });
        Thread.ofPlatform().daemon().start(exitCode);
    }

    static RunOptions options(List<String> words) {
        var command = new RunProgramCommand();
        command.attach(terminal(Map.of()));
        new CommandLine(command).parseArgs(words.toArray(String[]::new));
        return command.options();
    }

    private static Terminal terminal(Map<String, String> environment) {
        var out = new StandardOutput(OutputStream.nullOutputStream(), StreamKind.OTHER);
        return Terminal.of(
                InputStream.nullInputStream(), StreamKind.OTHER, out, OutputStream.nullOutputStream(), environment);
    }

    /** Throws what the command threw. */
    int awaitExit() {
        try {
            return exitCode.get(2, TimeUnit.MINUTES);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(failed);
        } catch (InterruptedException | TimeoutException stillRunning) {
            throw new AssertionError(log.toString(), stillRunning);
        }
    }

    @Override
    public void close() {
        if (!exitCode.isDone()) {
            loop.signalReceived("TERM");
            awaitExit();
        }
    }
}
