package dev.parley.http.cli.shared.child;

import dev.parley.coordination.process.guard.ProcessGroup;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A program or command that {@code run} or {@code lock} has started. Its {@link ProcessTree} does not outlive this JVM. */
public final class ChildProcess implements AutoCloseable {
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STOP_POLL = Duration.ofMillis(20);

    /** Limits from this value up are as good as unlimited, and are too many for two jobs to draw the same. */
    private static final long JOB_MARK_MIN = 1L << 60;

    private final ProcessTree tree;
    private final ProcessGroup group;
    private final CompletableFuture<Integer> exit;
    private final Optional<SharedTerminal> terminal;
    private final boolean leadsSession;

    private ChildProcess(
            long pid,
            CompletableFuture<Integer> exit,
            ProcessTree tree,
            Optional<SharedTerminal> terminal,
            boolean leadsSession) {
        this.tree = tree;
        this.group = new ProcessGroup(pid, "", Optional.empty());
        this.exit = exit;
        this.terminal = terminal;
        this.leadsSession = leadsSession;
        tree.setRoot(pid, exit, leadsSession);
        terminal.ifPresent(shared -> shared.setProgram(pid));
    }

    /** The encoding in which Java passes variables to a child. It follows the locale. */
    public static Charset environmentCharset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), StandardCharsets.UTF_8);
    }

    /** Starts a program with the standard streams of {@code run}, and in a session of its own unless there is a terminal to share. */
    public static ChildProcess program(List<String> words, Map<String, String> environment) throws IOException {
        return startForRun(words, environment, Redirect.INHERIT, !hasTerminal());
    }

    private static boolean hasTerminal() {
        return ProcessStat.of(ProcessHandle.current())
                .map(ProcessStat::hasTerminal)
                .orElseGet(ChildProcess::canOpenTerminal);
    }

    private static boolean canOpenTerminal() {
        try {
            new FileInputStream("/dev/tty").close();
            return true;
        } catch (IOException noTerminal) {
            return false;
        }
    }

    /** Starts a shell command. It has no standard input, which belongs to the program. */
    public static ChildProcess shellCommand(String command, Map<String, String> environment) throws IOException {
        return startForRun(List.of("/bin/sh", "-c", command), environment, Redirect.from(new File("/dev/null")), true);
    }

    /**
     * Starts a program in the process group of this JVM, where it can use the terminal and receives Ctrl-C.
     *
     * @param timeLeft gives the first timeout for {@link ProcessTree#killAfter}
     */
    public static ChildProcess job(List<String> words, Map<String, String> environment, Supplier<Duration> timeLeft)
            throws IOException {
        if (!Executables.exists(words.getFirst())) {
            throw new IOException("there is no executable file of that name");
        }
        return ProcessStat.IS_AVAILABLE
                ? markedJob(words, environment, timeLeft)
                : sampledJob(words, environment, timeLeft);
    }

    private static ChildProcess markedJob(
            List<String> words, Map<String, String> environment, Supplier<Duration> timeLeft) throws IOException {
        long mark = newLimitMark();
        ProcessBuilder builder = builder(withFileLockLimit(mark), words, environment);
        // The name is unique because locks can be nested. A node would refuse a name that begins with PARLEY_.
        String variable = "_PARLEY_LOCK_" + mark;
        builder.environment().put(variable, "1");
        return startJob(builder, new MarkedTree("bash", variable + "=1", OptionalLong.of(mark)), timeLeft);
    }

    static ChildProcess sampledJob(List<String> words, Map<String, String> environment, Supplier<Duration> timeLeft)
            throws IOException {
        var pipe = new LivenessPipe();
        ProcessBuilder builder = builder(pipe.wrapper(), words, environment);
        return startJob(builder, new SampledTree("bash", Optional.of(pipe)), timeLeft);
    }

    private static ChildProcess startJob(ProcessBuilder builder, ProcessTree tree, Supplier<Duration> timeLeft)
            throws IOException {
        tree.killAfter(timeLeft.get());
        if (!timeLeft.get().isPositive()) {
            tree.close();
            throw new IOException("the lock was lost before the program could start");
        }
        return start(builder, tree, false);
    }

    private static long newLimitMark() {
        return ThreadLocalRandom.current().nextLong(JOB_MARK_MIN, Long.MAX_VALUE);
    }

    /** Returns the words that run a program with this limit, or no words if the system does not allow that. */
    private static List<String> withFileLockLimit(long limit) {
        try (Stream<String> limits = Files.lines(Path.of("/proc/self/limits"))) {
            boolean isAllowed = limits.anyMatch(line -> line.matches("Max file locks +\\S+ +unlimited .*"));
            return Executables.findTool("prlimit")
                    .filter(prlimit -> isAllowed)
                    .map(prlimit -> List.of(prlimit, "--locks=" + limit + ":", "--"))
                    .orElse(List.of());
        } catch (IOException notLinux) {
            return List.of();
        }
    }

    /** @param wantsSession whether the child leads a new session, if the system can start one and list its processes */
    private static ChildProcess startForRun(
            List<String> words, Map<String, String> environment, Redirect input, boolean wantsSession)
            throws IOException {
        if (!ProcessStat.IS_AVAILABLE) {
            // Like setsid, env exits with 127 if the program is missing. However, it takes a=b for a variable.
            List<String> wrapper = words.getFirst().contains("=") ? List.of() : List.of(Executables.requireTool("env"));
            ProcessBuilder builder = builder(wrapper, words, environment).redirectInput(input);
            addRunMark(builder);
            return start(builder, new SampledTree("sh", Optional.empty()), false);
        }
        Optional<String> setsid = Executables.findTool("setsid");
        if (wantsSession && setsid.isPresent()) {
            ProcessBuilder builder =
                    builder(List.of(setsid.get()), words, environment).redirectInput(input);
            return start(builder, new MarkedTree("sh", addRunMark(builder), OptionalLong.empty()), true);
        }
        long limit = newLimitMark();
        ProcessBuilder builder =
                builder(withFileLockLimit(limit), words, environment).redirectInput(input);
        return start(builder, new MarkedTree("sh", addRunMark(builder), OptionalLong.of(limit)), false);
    }

    /** Returns the mark as {@code NAME=value}. */
    private static String addRunMark(ProcessBuilder builder) {
        String mark = UUID.randomUUID().toString();
        builder.environment().put(ProcessGroup.MARK, mark);
        return ProcessGroup.MARK + "=" + mark;
    }

    private static ProcessBuilder builder(List<String> wrapper, List<String> words, Map<String, String> environment) {
        var builder = new ProcessBuilder(
                        Stream.concat(wrapper.stream(), words.stream()).toList())
                .inheritIO();
        setEnvironment(builder.environment(), environment);
        return builder;
    }

    private static ChildProcess start(ProcessBuilder builder, ProcessTree tree, boolean leadsSession)
            throws IOException {
        // Like standard input, the terminal and the other descriptors belong to the program and not to shell commands.
        boolean isProgram = builder.redirectInput().equals(Redirect.INHERIT);
        Optional<SharedTerminal> terminal =
                isProgram && !leadsSession && hasTerminal() ? Optional.of(new SharedTerminal()) : Optional.empty();
        try {
            PosixSignals.makeDeliverable("TERM");
            if (isProgram && InheritedDescriptors.exist()) {
                long pid = InheritedDescriptors.spawn(builder);
                return new ChildProcess(pid, InheritedDescriptors.onExit(pid), tree, terminal, leadsSession);
            }
            Process process = builder.start();
            return new ChildProcess(
                    process.pid(), process.onExit().thenApply(Process::exitValue), tree, terminal, leadsSession);
        } catch (IOException notStarted) {
            terminal.ifPresent(SharedTerminal::close);
            tree.close();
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

    public ProcessTree tree() {
        return tree;
    }

    /** Runs the action when the first process has ended. */
    public void whenExited(Runnable action) {
        CompletableFuture<Void> unused = exit.thenRun(action);
    }

    public boolean hasExited() {
        return exit.isDone();
    }

    /** As a shell shows it: 128 and the signal's number for a process that a signal ended. */
    public int exitCode() {
        return exit.join();
    }

    /** Whether the SIGINT that this JVM has just received came from the terminal, so that it is the child's business. Any thread. */
    public boolean isCtrlC() {
        return terminal.filter(SharedTerminal::isCtrlC).isPresent();
    }

    /** Whether the child got Ctrl-C at most this long ago, and may therefore be ending at the user's request. */
    public boolean hadCtrlCWithin(Duration period) {
        return terminal.flatMap(SharedTerminal::sinceCtrlC)
                .filter(since -> since.compareTo(period) <= 0)
                .isPresent();
    }

    /** Signals the first process only: a server such as nginx tells its workers itself. */
    public void signal(String name) {
        if (!hasExited()) {
            group.signalLeader(name);
        }
    }

    /**
     * Signals the child's group, or its tree if the group is that of this JVM. Then waits until all of it has ended, since a wrapper may
     * end before the server that it started.
     *
     * @return false if something is still running after the timeout
     */
    public boolean stop(String signal, Duration timeout) {
        terminal.ifPresent(SharedTerminal::close);
        if (leadsSession) {
            tree.refresh();
            group.signal(signal);
        } else {
            tree.signal(signal);
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        while (leadsSession ? group.isRunning() : tree.isRunning()) {
            if (deadline - System.nanoTime() <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(STOP_POLL.toNanos());
        }
        return true;
    }

    /** Kills whatever is left of the child. */
    @Override
    public void close() {
        terminal.ifPresent(SharedTerminal::close);
        tree.kill();
        // A process that belongs to another user or is blocked in the kernel must not keep the command from exiting.
        exit.copy()
                .completeOnTimeout(-1, KILL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        tree.close();
    }
}
