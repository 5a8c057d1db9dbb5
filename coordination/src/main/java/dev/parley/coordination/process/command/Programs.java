package dev.parley.coordination.process.command;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Kind.LogSink;
import dev.parley.coordination.process.Kind.StartFault;
import dev.parley.coordination.process.RunningProcess;
import dev.parley.coordination.process.guard.Guard;
import dev.parley.coordination.process.guard.ProcessGroup;
import dev.parley.store.disk.DiskMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The programs that run on this node, each under its guard, and the heartbeat that keeps the guards calm. When this object
 * closes, or the node dies or stands still, the guards kill them all. Any thread.
 */
public final class Programs implements AutoCloseable {
    private static final int BEATS_IN_TIME = 5;

    /** A guard learns of a shorter session no later than so. */
    private static final long BEAT_MILLIS_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(Programs.class);

    private final Guarding guarding;
    private final Optional<ProgramAccess> access;
    private final Supplier<Duration> untilDeadline;
    private final Supplier<Optional<UUID>> log;

    /** Of all guards so far: each must hear the heartbeat in time. */
    private final AtomicLong shortestPatienceMillis = new AtomicLong(Long.MAX_VALUE);

    private final Set<GuardedProgram> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("process-heart").factory());

    public Programs(Guarding guarding) {
        this(guarding, Optional.empty(), guarding.patience(), Optional::empty);
    }

    /**
     * @param access gives each program a token
     * @param untilDeadline how long programs may still run. The guards enforce this deadline even if the node's own threads are blocked.
     * @param log the id of the cluster's log, by which a {@code parley} command knows where the program's fence applies
     */
    public Programs(
            Guarding guarding,
            Optional<ProgramAccess> access,
            Supplier<Duration> untilDeadline,
            Supplier<Optional<UUID>> log) {
        this.log = log;
        this.guarding = guarding;
        this.access = access;
        this.untilDeadline = untilDeadline;
    }

    /** Beats from now on, often enough for a guard of that patience, too. */
    private void beatFor(Duration patience) {
        long millis = patience.toMillis();
        if (millis < 100) {
            throw new IllegalArgumentException("the guard timeout must be at least 100 ms, was " + patience);
        }
        if (millis < shortestPatienceMillis.getAndAccumulate(millis, Math::min)) {
            long every = Math.min(millis / BEATS_IN_TIME, BEAT_MILLIS_MAX);
            heart.scheduleAtFixedRate(this::beat, 0, every, TimeUnit.MILLISECONDS);
        }
    }

    /** The patience depends on the session, whose length ZooKeeper may change while programs run. */
    private void beat() {
        Duration patience = guarding.patience().get();
        beatFor(patience);
        Duration timeout = Duration.ofMillis(Math.clamp(untilDeadline.get().toMillis(), 0, patience.toMillis()));
        running.forEach(program -> program.beat(timeout));
    }

    /**
     * Starts a program for an instance; throws {@link StartFault} when there is no guard to be had.
     *
     * @param line the program and its arguments
     * @param more environment variables
     */
    public RunningProcess start(List<String> line, Assignment assignment, Map<String, String> more, LogSink output) {
        String mark = guarding.ids().get().toString();
        Duration patience = guarding.patience().get();
        beatFor(patience);
        ProcessBuilder guard = new ProcessBuilder(guarding.line(line, patience)).redirectErrorStream(true);
        Map<String, String> environment = guard.environment();
        environment.clear();
        environment.putAll(guarding.environment());
        environment.putAll(more);
        environment.put("PARLEY_PROCESS", assignment.name());
        environment.put("PARLEY_TOKEN", Long.toString(assignment.token()));
        environment.put(
                "PARLEY_HELD",
                "process/" + assignment.name() + ":" + assignment.token() + "@"
                        + log.get().map(UUID::toString).orElse(""));
        environment.put("PARLEY_NODE", assignment.node());
        environment.put(ProcessGroup.MARK, mark);
        environment.put(Guard.LOCALE, "C.UTF-8");
        Optional<Path> token = access.flatMap(files -> token(files, assignment, mark, output));
        token.ifPresent(file -> environment.put(ProgramAccess.VARIABLE, file.toString()));
        try {
            var program =
                    new GuardedProgram(guard.start(), new ProcessGroup(0, mark, guarding.user()), patience, output);
            running.add(program);
            program.exit().whenComplete((exit, failure) -> {
                running.remove(program);
                // The supervisor learns of the exit on this thread, which must therefore not wait for the disk.
                token.ifPresent(file -> Thread.ofVirtual().name("process-token").start(() -> delete(file)));
            });
            program.begin();
            return program;
        } catch (IOException failure) {
            token.ifPresent(Programs::delete);
            throw new StartFault(
                    "cannot start the guard process (a node runs programs only on Linux, with setsid installed): "
                            + failure.getMessage(),
                    failure);
        }
    }

    /** Without one a program runs all the same: it may not need the cluster. */
    private static Optional<Path> token(ProgramAccess files, Assignment assignment, String run, LogSink output) {
        try {
            return Optional.of(files.write(assignment, run));
        } catch (IOException failure) {
            output.line(
                    "parley", "the program gets no access token because the token file cannot be written: " + failure);
            return Optional.empty();
        }
    }

    private static void delete(Path file) {
        try {
            DiskMonitor.callsAt(file).write(() -> Files.deleteIfExists(file));
        } catch (IOException failure) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .setCause(failure)
                    .log("could not delete a program's token file; the token is no longer valid");
        }
    }

    /** Kills what runs. May be called twice. */
    @Override
    public void close() {
        running.forEach(GuardedProgram::kill);
        heart.shutdownNow();
    }
}
