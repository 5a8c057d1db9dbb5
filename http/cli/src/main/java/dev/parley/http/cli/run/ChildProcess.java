package dev.parley.http.cli.run;

import dev.parley.coordination.process.guard.ProcessGroup;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * The program, or one of its commands, in a process group of its own. A {@link Watchdog} keeps the group from outliving {@code run}.
 */
final class ChildProcess implements AutoCloseable {
    private static final Duration STOP_POLL = Duration.ofMillis(20);

    private final Process process;
    private final Watchdog watchdog;
    private final ProcessGroup group;
    private final CompletableFuture<Process> exit;

    private ChildProcess(Process process, Watchdog watchdog, String mark) {
        this.process = process;
        this.watchdog = watchdog;
        this.group = new ProcessGroup(process.pid(), mark, Optional.empty());
        this.exit = process.onExit();
    }

    /** The encoding in which Java passes variables to a child. It follows the locale. */
    static Charset environmentCharset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);
    }

    /** Starts a program that has the standard streams of {@code run}. */
    static ChildProcess program(List<String> words, Map<String, String> environment) throws IOException {
        return start(words, environment, Redirect.INHERIT);
    }

    /** Starts a shell command. It has no standard input, which belongs to the program. */
    static ChildProcess shellCommand(String command, Map<String, String> environment) throws IOException {
        return start(List.of("/bin/sh", "-c", command), environment, Redirect.from(new File("/dev/null")));
    }

    private static ChildProcess start(List<String> words, Map<String, String> environment, Redirect input)
            throws IOException {
        String mark = UUID.randomUUID().toString();
        List<String> inNewSession = new ArrayList<>(List.of("setsid"));
        inNewSession.addAll(words);
        var builder = new ProcessBuilder(inNewSession).inheritIO().redirectInput(input);
        setEnvironment(builder.environment(), environment);
        builder.environment().put(ProcessGroup.MARK, mark);

        Watchdog watchdog = startWatchdog(mark);
        try {
            var child = new ChildProcess(builder.start(), watchdog, mark);
            watchdog.watch(child.process);
            return child;
        } catch (IOException notStarted) {
            watchdog.close();
            throw notStarted;
        }
    }

    /** Leaves inherited variables untouched, because writing one again would lose its bytes that are not valid in the locale. */
    private static void setEnvironment(Map<String, String> inherited, Map<String, String> wanted) {
        inherited.keySet().retainAll(wanted.keySet());
        wanted.forEach((name, value) -> {
            String former = System.getenv(name);
            if (former == null || !(former.equals(value) || former.contains("\uFFFD"))) {
                inherited.put(name, value);
            }
        });
    }

    private static Watchdog startWatchdog(String mark) {
        try {
            return Watchdog.ofProcessGroup(mark);
        } catch (IOException missing) {
            throw new CommandFailure(ExitCode.FAILED, "run needs Linux, with sh and setsid: " + missing.getMessage());
        }
    }

    /** Runs the action when the first process has ended. */
    void whenExited(Runnable action) {
        CompletableFuture<Void> unused = exit.thenRun(action);
    }

    boolean hasExited() {
        return exit.isDone();
    }

    /** As a shell shows it: 128 and the signal's number for a process that a signal ended. */
    int exitCode() {
        return process.exitValue();
    }

    /** Signals the first process only: a server such as nginx tells its workers itself. */
    void signal(String name) {
        if (!hasExited()) {
            group.signalLeader(name);
        }
    }

    /** Signals the whole group, and waits until all of it has ended, since a wrapper may end before the server that it started. */
    void stop(String signal, Duration timeout) {
        group.signal(signal);
        long deadline = System.nanoTime() + timeout.toNanos();
        while (group.isRunning()
                && deadline - System.nanoTime() > 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(STOP_POLL.toNanos());
        }
    }

    /** Kills whatever is left of the child. */
    @Override
    public void close() {
        process.destroyForcibly();
        group.kill();
        exit.join();
        watchdog.close();
    }
}
