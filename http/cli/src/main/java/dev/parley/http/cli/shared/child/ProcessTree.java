package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All processes that stem from one child of {@code parley run} or {@code parley lock}. The subclasses differ in how they find them.
 *
 * <p>A watchdog kills the tree if this JVM cannot. The watchdog reads from a pipe, which the kernel closes when the JVM dies, and it can be
 * given a timeout for a JVM that is paused. A node's {@link dev.parley.coordination.process.guard.Guard} does the same, but a second JVM
 * would double the memory of a command. The watchdog is therefore a shell script, and the same script searches and signals for this JVM.
 */
public abstract sealed class ProcessTree implements AutoCloseable permits MarkedTree, SampledTree {
    private static final String SCRIPT = readScript();

    private final Map<String, String> marks;
    private final Process watchdog;
    private List<Long> watched = List.of();

    /**
     * Starts the watchdog. The child must be started afterwards, so that it never runs unwatched.
     *
     * @param shell runs the watchdog: {@code sh} needs less memory, but only {@code bash} supports {@link #killAfter}
     * @param marks the variables that tell the script what to search for
     */
    ProcessTree(String shell, Map<String, String> marks) throws IOException {
        this.marks = marks;
        watchdog = script(shell, "watch").redirectOutput(Redirect.DISCARD).start();
    }

    abstract void setRoot(long pid, CompletableFuture<Integer> exit, boolean leadsSession);

    /** Records the current processes, so that they are still found after their parents have ended. */
    abstract void refresh();

    /** Cheap enough for polling. */
    public abstract boolean isRunning();

    public abstract void signal(String name);

    /** Sends SIGKILL. A process survives that if it belongs to another user, or for as long as it is blocked in the kernel. */
    public abstract void kill();

    /** Makes the watchdog kill the tree after the timeout, unless this method is called again before then. */
    public void killAfter(Duration timeout) {
        send("timeout " + seconds(timeout));
    }

    /** Formats a timeout for the watchdog's {@code read -t}. */
    String seconds(Duration timeout) {
        return String.format(Locale.ROOT, "%.3f", Math.max(timeout.toMillis(), 1) / 1e3);
    }

    /** Ends the watchdog without killing anything else. */
    @Override
    public void close() {
        watchdog.destroyForcibly();
    }

    /** Tells the watchdog the known processes. Only changes are sent, because every message restarts the watchdog's timeout. */
    void watch(List<Long> ids) {
        if (!ids.equals(watched)) {
            watched = ids;
            send("members " + joined(ids));
        }
    }

    /** Returns the ids that the script prints. */
    List<Long> runScript(String action, List<Long> knownIds) throws IOException {
        Process shell = script("sh", action + " " + joined(knownIds)).start();
        try (InputStream output = shell.getInputStream()) {
            String line = new String(output.readAllBytes(), StandardCharsets.US_ASCII);
            if (!line.endsWith("\n")) {
                throw new IOException("the search for processes was cut short");
            }
            return Stream.of(line.strip().split(" "))
                    .filter(id -> !id.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        }
    }

    private static String joined(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /** Returns those of the processes that are still running, each followed by its descendants. */
    static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle process : processes) {
            if (isRunning(process) && found.add(process)) {
                try {
                    process.descendants().forEach(found::add);
                } catch (RuntimeException notListed) {
                    // On macOS, listing the processes can fail while their number grows. The next search catches up.
                }
            }
        }
        return List.copyOf(found);
    }

    /** The script has its own session and no "parley" in its command line, so that signals meant for this JVM do not hit it too. */
    private ProcessBuilder script(String shell, String arguments) throws IOException {
        List<String> words = new ArrayList<>();
        Executables.findTool("setsid").ifPresent(words::add);
        words.add(Executables.requireTool(shell));
        words.addAll(List.of("-c", "eval \"$TREE_SCRIPT\"", "process-tree"));
        words.addAll(List.of(arguments.split(" ")));
        var builder = new ProcessBuilder(words).redirectError(Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("PATH", Executables.TOOL_PATH);
        builder.environment().putAll(marks);
        builder.environment().put("TREE_SCRIPT", SCRIPT);
        return builder;
    }

    private static String readScript() {
        try (InputStream script = Objects.requireNonNull(ProcessTree.class.getResourceAsStream("process-tree.sh"))) {
            return new String(script.readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException damagedJar) {
            throw new UncheckedIOException(damagedJar);
        }
    }

    private void send(String line) {
        try {
            OutputStream pipe = watchdog.getOutputStream();
            pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            pipe.flush();
        } catch (IOException killed) {
            // The child runs on without a watchdog, and the command still ends it.
        }
    }

    /** Java considers a zombie to be alive. */
    static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !ProcessStat.of(process).map(ProcessStat::isZombie).orElse(false);
    }
}
