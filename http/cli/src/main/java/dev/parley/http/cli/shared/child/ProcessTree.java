package dev.parley.http.cli.shared.child;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All processes that stem from one child of {@code parley run} or {@code parley lock}. One thread uses an instance.
 *
 * <p>A process belongs to the tree if it has inherited a mark, or if its parent or the leader of its group or session belongs to the tree.
 * One mark is an environment variable. A child without a session of its own needs a second mark for orphans that have cleared their
 * environment: a unique value of {@code RLIMIT_LOCKS}, which Linux passes on and shows in {@code /proc}, but does not enforce. A cgroup
 * would be exact, but ordinary users cannot create one in a container or under cron.
 *
 * <p>A watchdog kills the tree if this JVM cannot. The watchdog reads from a pipe, which the kernel closes when the JVM dies, and it can be
 * given a timeout for a JVM that is paused. A node's {@link dev.parley.coordination.process.guard.Guard} does the same, but a second JVM
 * would double the memory of a command. The watchdog is therefore a shell script, and this class uses the same script for its own searches.
 */
public final class ProcessTree implements AutoCloseable {
    private static final String SCRIPT = readScript();

    private final String variable;
    private final OptionalLong limit;
    private final Process watchdog;
    private List<ProcessHandle> members = List.of();

    /** The id of the child if it leads a session, which keeps that id after the child has ended. */
    private OptionalLong session = OptionalLong.empty();

    /**
     * Starts the watchdog. The child must be started afterwards, so that it never runs unwatched.
     *
     * @param shell runs the watchdog: {@code sh} needs less memory, but only {@code bash} supports {@link #killAfter}
     * @param variable the child's mark, as {@code NAME=value}
     * @param limit the child's {@code RLIMIT_LOCKS}, if that is a mark too
     */
    ProcessTree(String shell, String variable, OptionalLong limit) throws IOException {
        this.variable = variable;
        this.limit = limit;
        watchdog = script(shell, "watch").redirectOutput(Redirect.DISCARD).start();
    }

    void setRoot(long pid, boolean leadsSession) {
        session = leadsSession ? OptionalLong.of(pid) : OptionalLong.empty();
        setMembers(Stream.of(pid));
    }

    /** Makes the watchdog kill the tree after the timeout, unless this method is called again before then. */
    public void killAfter(Duration timeout) {
        send(String.format(Locale.ROOT, "timeout %.3f", Math.max(timeout.toMillis(), 1) / 1e3));
    }

    /** Records the current processes, so that they are still found after their parents have ended. */
    void refresh() {
        perform("list");
    }

    /** Searches only when all known processes have ended, so it is cheap enough for polling. */
    public boolean isRunning() {
        if (members.stream().noneMatch(ProcessTree::isRunning)) {
            refresh();
        }
        return !members.isEmpty();
    }

    public void signal(String name) {
        perform("signal " + name);
    }

    /** Sends SIGKILL. A process survives that if it belongs to another user, or for as long as it is blocked in the kernel. */
    public void kill() {
        List<ProcessHandle> known = members;
        perform("kill");
        Stream.concat(known.stream(), members.stream()).forEach(ProcessHandle::destroyForcibly);
    }

    /** Ends the watchdog without killing anything else. */
    @Override
    public void close() {
        watchdog.destroyForcibly();
    }

    private void perform(String action) {
        try {
            Process shell = script("sh", action + " " + knownIds()).start();
            try (InputStream output = shell.getInputStream()) {
                String line = new String(output.readAllBytes(), StandardCharsets.US_ASCII);
                if (!line.endsWith("\n")) {
                    throw new IOException("the search for processes was cut short");
                }
                setMembers(Stream.of(line.strip().split(" "))
                        .filter(id -> !id.isEmpty())
                        .map(Long::valueOf));
            }
        } catch (IOException noShell) {
            // The program may have used up the limit of processes. Descendants can be found without a new one.
            setMembers(members.stream()
                    .filter(ProcessTree::isRunning)
                    .flatMap(member -> Stream.concat(Stream.of(member), member.descendants()))
                    .map(ProcessHandle::pid));
        }
    }

    private void setMembers(Stream<Long> ids) {
        members = ids.distinct().flatMap(id -> ProcessHandle.of(id).stream()).toList();
        send("members " + knownIds());
    }

    /** A handle knows when its process started, so an id that another process has since been given is left out. */
    private String knownIds() {
        return Stream.concat(
                        session.stream().boxed(),
                        members.stream().filter(ProcessHandle::isAlive).map(ProcessHandle::pid))
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    /** The script has its own session and no "parley" in its command line, so that signals meant for this JVM do not hit it too. */
    private ProcessBuilder script(String shell, String arguments) throws IOException {
        List<String> words = new ArrayList<>();
        Executables.findTool("setsid").ifPresent(words::add);
        words.add(Executables.findTool(shell).orElseThrow(() -> new IOException(shell + " is not installed")));
        words.addAll(List.of("-c", "eval \"$TREE_SCRIPT\"", "process-tree"));
        words.addAll(List.of(arguments.split(" ")));
        var builder = new ProcessBuilder(words).redirectError(Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("PATH", Executables.TOOL_PATH);
        builder.environment().put("TREE_VARIABLE", variable);
        limit.ifPresent(value -> builder.environment().put("TREE_LIMIT", Long.toString(value)));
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
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && !ProcessStat.of(process).map(ProcessStat::isZombie).orElse(false);
    }
}
