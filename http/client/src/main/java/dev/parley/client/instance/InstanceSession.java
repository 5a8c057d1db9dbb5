package dev.parley.client.instance;

import dev.parley.client.instance.ConfigVersion.Origin;
import dev.parley.client.instance.ReportLedger.Account;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Sends the requests of an {@link InstanceMachine} on a thread of its own, so that an outage never delays the program's recovery. It keeps
 * retrying until it is closed. Thread-safe; no lock is held during a request.
 */
public final class InstanceSession<T extends InstanceConfig> {
    /** How long a poll waits for a check before it says {@code trying}. The node is more patient than this. */
    private static final Duration CHECK_GRACE = Duration.ofSeconds(5);

    /** Prevents a busy loop behind a proxy that answers a long poll at once. */
    private static final Duration POLL_SPACING = Duration.ofMillis(500);

    /** How long closing waits for a {@code leaving} that no roll-out depends on. */
    private static final Duration FAREWELL_TIMEOUT = Duration.ofMillis(300);

    public static final Duration FOREVER = Duration.ofDays(36_500);
    private static final int REASON_CHARS_MAX = 1_000;

    /** Values for the program to try. */
    public record Offer<T>(ConfigVersion version, T config) {}

    /**
     * @param client the instance's name and labels, separated by commas
     * @param longPoll how long a node may hold a poll
     * @param cachedLayers of the configuration that the program falls back to at the start
     * @param inherited what {@link #undelivered} returned in an earlier process
     * @param account shared with the other sessions under this name
     */
    public record Setup(
            String client, Duration longPoll, Map<String, String> cachedLayers, JsonNode inherited, Account account) {
        public Setup(String client, Duration longPoll, Map<String, String> cachedLayers, JsonNode inherited) {
            this(client, longPoll, cachedLayers, inherited, new ReportLedger().open(""));
        }

        public Setup(String client, Duration longPoll, Map<String, String> cachedLayers, Account account) {
            this(client, longPoll, cachedLayers, MissingNode.getInstance(), account);
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stateChanged = lock.newCondition();

    /** Identifies this process, so that the cluster notices when the instance restarts without having left. */
    private final String session = UUID.randomUUID().toString();

    private final InstanceSource<T> source;
    private final Duration longPoll;
    private final Runnable listener;
    private final InstanceMachine machine;
    private final LegacyReports legacy;

    private @Nullable Thread thread;
    private @Nullable Poll waiting;
    private @Nullable Offer<T> offer;
    private @Nullable RuntimeException failure;
    private boolean isCancelled;
    private boolean isClosed;

    /** @param listener runs after every change of this session's state, and must not block */
    public InstanceSession(InstanceSource<T> source, Setup setup, Runnable listener) {
        this.source = source;
        this.longPoll = setup.longPoll();
        this.listener = listener;
        machine = new InstanceMachine(StoredRejections.decode(setup.inherited()));
        legacy = new LegacyReports(source, setup.client(), session, setup.account(), setup.cachedLayers());
    }

    /** @param follows false to stop after the first values, and report nothing */
    public void start(String threadName, boolean follows) {
        lock.lock();
        try {
            thread = new Thread(() -> run(follows), threadName);
            thread.setDaemon(true);
            thread.start();
        } finally {
            lock.unlock();
        }
    }

    public boolean hasOffer() {
        lock.lock();
        try {
            return offer != null;
        } finally {
            lock.unlock();
        }
    }

    /** The newest values since the last call. */
    public Optional<Offer<T>> take() {
        lock.lock();
        try {
            Optional<Offer<T>> taken = Optional.ofNullable(offer);
            offer = null;
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Why the last request failed, if it did. */
    public Optional<RuntimeException> failure() {
        lock.lock();
        try {
            return Optional.ofNullable(failure);
        } finally {
            lock.unlock();
        }
    }

    public boolean isOnTrial() {
        lock.lock();
        try {
            return machine.isOnTrial();
        } finally {
            lock.unlock();
        }
    }

    public boolean needsCheck() {
        lock.lock();
        try {
            return machine.needsCheck();
        } finally {
            lock.unlock();
        }
    }

    public void accepted(ConfigVersion version, RestartNeed restart) {
        lock.lock();
        try {
            version.restart = restart;
            accepted(version);
        } finally {
            lock.unlock();
        }
    }

    public void accepted(ConfigVersion version) {
        lock.lock();
        try {
            machine.accepted(version);
            changed();
        } finally {
            lock.unlock();
        }
    }

    public void checked(ConfigVersion version, boolean passed) {
        lock.lock();
        try {
            machine.checked(version, passed);
            changed();
        } finally {
            lock.unlock();
        }
    }

    /** The caller must discard newer values that it has taken. The response to the rejection brings the current ones. */
    public void rejected(ConfigVersion version, String reason) {
        lock.lock();
        try {
            int end = Math.min(reason.length(), REASON_CHARS_MAX);
            boolean splitsPair = end < reason.length() && Character.isLowSurrogate(reason.charAt(end));
            if (machine.rejected(version, reason.substring(0, splitsPair ? end - 1 : end))) {
                offer = null;
                changed();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Explains in the following polls why the program has no verdict yet. An empty reason ends that. */
    public void delayed(String reason) {
        lock.lock();
        try {
            machine.delayed(reason);
        } finally {
            lock.unlock();
        }
    }

    /** Announces the end of the instance, without saying whether the program has failed. */
    public void leave() {
        lock.lock();
        try {
            machine.leave();
            changed();
        } finally {
            lock.unlock();
        }
    }

    /** Announces an end that is known not to be a failure, so that any other instance may take over as a canary. */
    public void leaveOrderly() {
        lock.lock();
        try {
            machine.leaveOrderly();
            changed();
        } finally {
            lock.unlock();
        }
    }

    /** Lets a closed session deliver what it has been told since. The caller must close it again. */
    public void reopen() throws InterruptedException {
        Thread previous;
        lock.lock();
        try {
            previous = isClosed && machine.owesReport() && failure == null ? thread : null;
        } finally {
            lock.unlock();
        }
        if (previous != null) {
            previous.join(FAREWELL_TIMEOUT.toMillis());
            lock.lock();
            try {
                if (!previous.isAlive()) {
                    isClosed = false;
                    isCancelled = false;
                    start(previous.getName(), true);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** The rejections of roll-outs that no node has confirmed, as a JSON array. */
    public JsonNode undelivered() {
        lock.lock();
        try {
            return StoredRejections.encode(machine.undelivered());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Leaves, waits for the last reports, and stops the thread.
     *
     * @return false if a report that matters was not delivered
     */
    public boolean close(Duration timeout) {
        lock.lock();
        try {
            leave();
            // A program that is stopping often interrupts its threads.
            boolean isInterrupted = Thread.interrupted();
            try {
                await(() -> isClosed || !machine.owesReport(), timeout);
                await(() -> isClosed || failure != null || machine.next().isEmpty(), FAREWELL_TIMEOUT);
            } catch (InterruptedException again) {
                isInterrupted = true;
            }
            boolean isComplete = isClosed || !machine.owesReport();
            isClosed = true;
            cancel();
            changed();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            return isComplete;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a condition, which is evaluated under this session's lock after each change. Returns false after the timeout. */
    public boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        lock.lock();
        try {
            long deadline = System.nanoTime() + timeout.toNanos();
            while (!condition.getAsBoolean()) {
                if (deadline - System.nanoTime() <= 0) {
                    return false;
                }
                stateChanged.awaitNanos(deadline - System.nanoTime());
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Makes {@link #await} evaluate its condition again. */
    public void changed() {
        lock.lock();
        try {
            if (waiting != null && machine.isOutdated(waiting)) {
                cancel();
            }
            stateChanged.signalAll();
            listener.run();
        } finally {
            lock.unlock();
        }
    }

    private void cancel() {
        lock.lock();
        try {
            if (thread != null && !isCancelled) {
                isCancelled = true;
                thread.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }

    private void run(boolean follows) {
        try {
            for (Optional<Poll> poll = awaitNext(); poll.isPresent(); poll = awaitNext()) {
                long began = System.nanoTime();
                try {
                    PollResult<T> result = exchange(poll.get());
                    if (succeeded(poll.get(), result, follows)) {
                        source.recovered();
                    }
                    if (poll.get().waits() && result.offer().isEmpty()) {
                        pause(poll.get(), POLL_SPACING.minusNanos(System.nanoTime() - began));
                    }
                } catch (RuntimeException thrown) {
                    retryLater(poll.get(), thrown);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return empty once the session is closed */
    private Optional<Poll> awaitNext() throws InterruptedException {
        lock.lock();
        try {
            await(() -> isClosed || machine.next().isPresent(), FOREVER);
            await(() -> isClosed || !machine.needsCheck(), CHECK_GRACE);
            Optional<Poll> next = isClosed ? Optional.empty() : machine.next();
            waiting = next.filter(Poll::waits).orElse(null);
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** @param offer empty if the values have not changed */
    private record PollResult<T>(String etag, Optional<Offer<T>> offer) {}

    private PollResult<T> exchange(Poll poll) {
        ConfigVersion known = poll.version();
        var unchanged = new PollResult<T>(known == null ? "" : known.etag, Optional.empty());
        Optional<Poll> rest = legacy.report(poll);
        if (rest.isEmpty() || isLastRejection(poll, rest.get())) {
            return unchanged;
        }
        // After a failure the poll does not wait, so that the recovery shows at once.
        boolean waits = rest.get().waits() && failure().isEmpty();
        var request = new PollRequest(rest.get(), session, waits ? legacy.limit(longPoll) : Duration.ZERO);
        PollReply<T> reply = source.poll(request);
        if (reply.config().isEmpty() && !request.ignoresValues()) {
            return reply.etag().isEmpty() ? unchanged : new PollResult<>(reply.etag(), Optional.empty());
        }
        boolean containsRejected = legacy.announce(poll, reply);
        if (reply.config().isEmpty()) {
            return unchanged;
        }
        T config = containsRejected ? source.readStable() : reply.config().get();
        var version = new ConfigVersion(
                containsRejected ? Origin.SUBSTITUTE : reply.isLegacy() ? Origin.LEGACY : Origin.POLL,
                reply.etag(),
                containsRejected || reply.isStable(),
                config.revision(),
                config.layers(),
                containsRejected ? Set.of() : reply.rollouts());
        // A proxy may drop If-None-Match. An inherited rejection has no layers, and so is never the same.
        if (known != null && isSame(known, version)) {
            return unchanged;
        }
        legacy.received(version);
        return new PollResult<>(reply.etag(), Optional.of(new Offer<>(version, config)));
    }

    /** A program that is leaving needs no other values after a separate report has delivered its rejection. */
    private boolean isLastRejection(Poll poll, Poll rest) {
        lock.lock();
        try {
            return machine.isLeaving()
                    && poll.verdict() == Poll.Verdict.REJECTED
                    && rest.verdict() == Poll.Verdict.TRYING;
        } finally {
            lock.unlock();
        }
    }

    private static boolean isSame(ConfigVersion one, ConfigVersion other) {
        return one.etag.equals(other.etag)
                && one.origin == other.origin
                && one.layers.equals(other.layers)
                && one.rollouts.equals(other.rollouts);
    }

    /** @return whether the previous request had failed */
    private boolean succeeded(Poll poll, PollResult<T> result, boolean follows) {
        lock.lock();
        try {
            endRequest();
            Offer<T> received = result.offer().orElse(null);
            if (received == null) {
                machine.unchanged(poll, result.etag());
            } else if (machine.received(
                    poll, received.version(), received.config().overrides())) {
                offer = received;
            }
            boolean hasRecovered = failure != null;
            failure = null;
            isClosed |= !follows;
            changed();
            return hasRecovered;
        } finally {
            lock.unlock();
        }
    }

    /** @return whether the request was cancelled */
    private boolean endRequest() {
        lock.lock();
        try {
            boolean wasCancelled = isCancelled;
            waiting = null;
            isCancelled = false;
            Thread.interrupted(); // clears the interrupt of cancel()
            return wasCancelled || isClosed;
        } finally {
            lock.unlock();
        }
    }

    private void retryLater(Poll poll, RuntimeException thrown) throws InterruptedException {
        if (endRequest()) {
            return;
        }
        Duration delay = source.failed(thrown);
        lock.lock();
        try {
            failure = thrown;
            changed();
            pause(poll, delay);
            machine.expireCheck();
            changed();
        } finally {
            lock.unlock();
        }
    }

    private void pause(Poll last, Duration delay) throws InterruptedException {
        await(() -> isClosed || machine.isOutdated(last), delay);
    }
}
