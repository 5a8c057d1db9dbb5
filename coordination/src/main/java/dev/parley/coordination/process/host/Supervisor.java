package dev.parley.coordination.process.host;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.Requirements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One for one: each instance is started, watched and started again by a thread of its own, by its own limit, so a crash of
 * one touches no other. If code inside this JVM ignores its kill, the node is asked to halt, because the cluster must be able to rely on
 * the end of what it places elsewhere. Halting would not end a program or a remote service, so the supervisor just waits for those.
 */
public final class Supervisor implements ProcessHost {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** Of the time that {@link #stopAll} has, what is left for killing. */
    private static final int KILL_SHARE = 4;

    /** A node that runs for this long without finishing a short wait on a virtual thread is stuck, not slow. */
    private static final Duration VIRTUAL_THREADS_STUCK_AFTER = Duration.ofMinutes(5);

    private final Map<String, Instance> instances = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Outputs outputs;
    private final HostEnvironment around;
    private final LongSupplier nanos;

    /** Grows after each change of the instances, so a listing that began during a change is never taken for the current one. */
    private final AtomicLong changes = new AtomicLong();

    private volatile Listing listing = new Listing(0, List.of());

    /** The agent asks for the instances several times a second, and thousands of them take too long to sort that often. */
    private record Listing(long changes, List<Held> held) {}

    /**
     * What a supervisor needs.
     *
     * @param listener told of what becomes of the instances; must not block
     * @param nanos monotonic
     * @param epochMillis wall clock, for people
     * @param killPatience positive; how long something may take to be gone after it was killed
     * @param halt asked, with the reason, to end the node at once; on any thread, not while the supervisor closes
     */
    public record Parts(
            Kinds kinds,
            Listener listener,
            OutputConfig output,
            LongSupplier nanos,
            LongSupplier epochMillis,
            Duration killPatience,
            Consumer<String> halt) {}

    public Supervisor(Parts parts) {
        this.nanos = parts.nanos();
        this.outputs = new Outputs(parts.output(), parts.epochMillis());
        this.around = new HostEnvironment(
                parts.kinds(),
                parts.listener(),
                parts.nanos(),
                parts.killPatience(),
                why -> hangs(why, parts.halt()),
                this::forget);
    }

    private void forget(Instance instance) {
        instances.remove(instance.held().name(), instance);
        changes.incrementAndGet();
    }

    private void hangs(String why, Consumer<String> halt) {
        LOG.atError().addKeyValue("problem", why).log("a process hangs and cannot be stopped");
        if (!closed.get()) {
            halt.accept(why);
        }
    }

    @Override
    public List<String> abilities() {
        List<String> abilities = new ArrayList<>();
        for (String name : around.kinds().names()) {
            abilities.add(Requirements.kindAbility(name));
            around.kinds().named(name).ifPresent(kind -> abilities.addAll(kind.abilities()));
        }
        return abilities;
    }

    /** @throws IllegalStateException when the name runs with another token, or after the close */
    @Override
    public void start(Assignment assignment, Effects effects, List<Duration> earlierRestarts) {
        launch(assignment, effects, earlierRestarts, false);
    }

    @Override
    public void retry(Assignment assignment, Effects effects) {
        launch(assignment, effects, List.of(), true);
    }

    private void launch(Assignment assignment, Effects effects, List<Duration> earlierRestarts, boolean onProbation) {
        if (closed.get()) {
            throw new IllegalStateException("the supervisor is closed");
        }
        var started = new Instance(
                assignment, effects, outputs.sink(assignment.name()), around, earlierRestarts, onProbation);
        Instance running = instances.putIfAbsent(assignment.name(), started);
        if (running == null) {
            changes.incrementAndGet();
            started.begin();
        } else if (running.held().token() != assignment.token()) {
            throw new IllegalStateException(assignment.name() + " is running with token "
                    + running.held().token() + " and must be stopped before the instance with token "
                    + assignment.token() + " can start");
        }
    }

    @Override
    public CompletionStage<Stop> stop(String name, long token, Duration atMost) {
        Instance instance = instances.get(name);
        return instance == null || instance.held().token() != token
                ? CompletableFuture.completedStage(Stopped.nothing())
                : instance.stopWithinTimeout(atMost);
    }

    @Override
    public boolean quiesce(String name) {
        Instance instance = instances.get(name);
        return instance == null || instance.quiesce();
    }

    @Override
    public List<Held> held() {
        long current = changes.get();
        Listing last = listing;
        if (last.changes() == current) {
            return last.held();
        }
        List<Held> held = instances.values().stream()
                .map(Instance::held)
                .sorted(Comparator.comparing(Held::name))
                .collect(Collectors.toUnmodifiableList());
        listing = new Listing(current, held);
        return held;
    }

    @Override
    public boolean isEmpty() {
        return instances.isEmpty();
    }

    @Override
    public AutoCloseable follow(String name, int newest, LogListener listener) {
        return outputs.follow(name, newest, listener);
    }

    /**
     * Deletes the output of removed processes in the background.
     *
     * @param registered returns the names of all processes in the cluster, or nothing if they are unknown at the moment
     */
    public void deleteOutputOfAllBut(Supplier<Optional<Set<String>>> registered) {
        outputs.deleteAllBut(registered);
    }

    @Override
    public List<Held> stopAll(Duration within) {
        Duration toKill = within.dividedBy(KILL_SHARE);
        Duration asked = within.minus(toKill);
        List<Instance> stopping = List.copyOf(instances.values());
        CompletableFuture<?>[] stops = stopping.stream()
                .map(instance -> instance.stop(asked).toCompletableFuture())
                .toArray(CompletableFuture[]::new);
        CompletableFuture<Void> stopped = CompletableFuture.allOf(stops);
        stopped.copy()
                .completeOnTimeout(null, asked.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        if (!stopped.isDone()) {
            // The kills go out on time, whatever the load. Only the wait for their effect stretches on a busy node.
            stopping.forEach(Instance::killNow);
            awaitExits(stopping, stopped, toKill);
        }
        return stillRunning(stopping.stream().filter(Instance::runsInNode).toList());
    }

    /** Leaves out instances that were started in the meantime: nobody asked those to stop. */
    private List<Held> stillRunning(List<Instance> stopping) {
        return stopping.stream()
                .filter(instance ->
                        instance.equals(instances.get(instance.held().name())))
                .map(Instance::held)
                .sorted(Comparator.comparing(Held::name))
                .toList();
    }

    /**
     * Waits for as long as instances keep exiting. The time is measured on a virtual thread, because the instances' threads are virtual
     * too and queue behind the same requests.
     */
    private void awaitExits(List<Instance> stopping, CompletableFuture<Void> stopped, Duration timeout) {
        CompletableFuture<Boolean> waited = new CompletableFuture<>();
        around.aside("exits", waited, () -> {
            int before;
            do {
                before = stillRunning(stopping).size();
            } while (!RunningTime.await(stopped::isDone, timeout, nanos)
                    && stillRunning(stopping).size() < before);
            return true;
        });
        RunningTime.await(waited::isDone, VIRTUAL_THREADS_STUCK_AFTER, nanos);
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            instances.values().forEach(instance -> instance.stop(Duration.ZERO));
            stopAll(around.killPatience());
            outputs.close();
        }
    }
}
