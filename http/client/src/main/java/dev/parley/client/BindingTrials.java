package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.failover.ClientRequest;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps telling the cluster how one binding is doing with the values of unfinished roll-outs. A thread and a shutdown hook exist only while
 * there are such roll-outs. Thread-safe; no lock is held during a request or a call of the binding.
 */
final class BindingTrials {
    private static final System.Logger LOG = System.getLogger(BindingTrials.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(9);
    private static final int FAILURES_TO_REJECT = 3;

    /** The binding, as the thread of its trials calls it. */
    interface Subject {
        /** Why the program is not healthy; empty if it is. */
        Optional<String> checkHealth();

        /** Is called repeatedly for as long as a rejected roll-out lasts. */
        void rejected(long rollout, String reason);

        void finished(long rollout);
    }

    private enum Status {
        TRYING,
        HEALTHY,
        REJECTED,
        LEFT
    }

    private static final class Trial {
        private final long rollout;
        private volatile Optional<String> rejection = Optional.empty();
        private volatile @Nullable Status reported;
        private volatile long dueNanos;
        private volatile boolean finished;
        private volatile boolean over;

        /** False while the rejection of another roll-out keeps the values of this one from the program. */
        private volatile boolean delivered;

        Trial(long rollout) {
            this.rollout = rollout;
        }
    }

    private final Nodes nodes;
    private final String session;
    private final Subject subject;
    private final Map<Long, Trial> trials = new ConcurrentHashMap<>();
    private final Semaphore wakeups = new Semaphore(0);
    private volatile boolean settled;
    private volatile boolean closed;
    private boolean hasThread;

    BindingTrials(Nodes nodes, String session, Subject subject) {
        this.nodes = nodes;
        this.session = session;
        this.subject = subject;
    }

    /**
     * Announces that the program is about to get the values of these roll-outs, so that the cluster notices if they kill it.
     *
     * @return the reason if this client has rejected one of them already, perhaps before a restart
     */
    Optional<String> begin(Set<Long> rollouts) {
        boolean hasRefusedValues = !settled;
        settled = false;
        trials.keySet().retainAll(rollouts);
        if (hasRefusedValues && !closed && rejection().isEmpty()) {
            // A refusal is reported for a layer, and only the cluster knows which roll-outs it has rejected.
            trials.values().forEach(trial -> report(trial, Status.TRYING));
        }
        for (long rollout : rollouts) {
            Trial trial = new Trial(rollout);
            if (trials.putIfAbsent(rollout, trial) == null) {
                report(trial, closed ? Status.LEFT : Status.TRYING);
            }
        }
        startThread();
        Optional<String> rejection = rejection();
        if (rejection.isEmpty()) {
            trials.values().forEach(trial -> trial.delivered = true);
        }
        return rejection;
    }

    /** Whether this client has rejected every roll-out that the binding takes part in. */
    boolean rejectsAll() {
        return trials.values().stream().allMatch(trial -> trial.rejection.isPresent());
    }

    /** The program has taken the values. */
    void settle() {
        settled = true;
        wake();
    }

    /** @return false if no roll-out is under way */
    boolean reject(String reason) {
        List<Trial> open = trials.values().stream().filter(trial -> !trial.over).toList();
        List<Trial> suspects = open.stream().filter(trial -> trial.delivered).toList();
        suspects.forEach(trial -> trial.rejection = trial.rejection.or(() -> Optional.of(reason)));
        suspects.forEach(trial -> report(trial, Status.REJECTED));
        wake();
        return !open.isEmpty();
    }

    /** Announces an orderly stop, so that the next start does not look like the recovery from a crash. */
    void close() {
        closed = true;
        boolean interrupted = Thread.interrupted(); // a program that is stopping often interrupts its threads
        trials.values().forEach(trial -> reportIfDue(trial, Status.LEFT));
        trials.clear();
        wake();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<String> rejection() {
        return trials.values().stream()
                .flatMap(trial -> trial.rejection.stream())
                .findFirst();
    }

    private void wake() {
        wakeups.drainPermits();
        wakeups.release();
    }

    private synchronized void startThread() {
        if (!hasThread && keepsThread()) {
            Thread thread = new Thread(this::run, "parley-trials");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private synchronized boolean keepsThread() {
        hasThread = !closed && !trials.isEmpty();
        return hasThread;
    }

    private void run() {
        Thread hook = new Thread(this::close, "parley-trials-exit");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            judge();
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException | InterruptedException shuttingDown) {
            close();
        }
    }

    private void judge() throws InterruptedException {
        int failures = 0;
        boolean hasWaited = true;
        while (keepsThread()) {
            // After a rejection the program runs other values, so its health says nothing about any of the roll-outs.
            List<Trial> current = List.copyOf(trials.values());
            boolean runsValues = settled && rejection().isEmpty();
            if (!runsValues) {
                failures = 0;
            } else if (hasWaited || failures == 0) {
                Optional<String> failure = subject.checkHealth();
                failures = failure.isPresent() ? failures + 1 : 0;
                if (failures == FAILURES_TO_REJECT) {
                    reject(failure.orElseThrow());
                }
            }
            for (Trial trial : current) {
                reportIfDue(trial, runsValues && failures == 0 ? Status.HEALTHY : Status.TRYING);
                conclude(trial);
            }
            hasWaited = !wakeups.tryAcquire(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void conclude(Trial trial) {
        trial.rejection.ifPresent(reason -> subject.rejected(trial.rollout, reason));
        if (trial.over) {
            trials.remove(trial.rollout, trial);
            if (trial.finished) {
                subject.finished(trial.rollout);
            }
        }
    }

    private void reportIfDue(Trial trial, Status unlessRejected) {
        Status status = trial.rejection.isPresent() ? Status.REJECTED : unlessRejected;
        if (!trial.over && (status != trial.reported || System.nanoTime() - trial.dueNanos >= 0)) {
            report(trial, status);
        }
    }

    /** A report that no node takes stays due, so the next round repeats it. */
    private void report(Trial trial, Status status) {
        ObjectNode body = NodeReply.JSON
                .createObjectNode()
                .put("rollout", trial.rollout)
                .put("session", session)
                .put("status", status.name().toLowerCase(Locale.ROOT));
        trial.rejection.ifPresent(reason -> body.put("reason", reason));
        var request = ClientRequest.again("POST", "/v1/config-trials", ClientRequest.json(body))
                .with("Content-Type", "application/json");
        try {
            JsonNode response = nodes.send(
                            request,
                            Duration.ZERO,
                            Collections.min(
                                    List.of(REPORT_TIMEOUT, nodes.settings().timeout())))
                    .json();
            if (response.path("rejected").asBoolean()) {
                trial.rejection = Optional.of(response.path("reason").asText());
            }
            String state = response.path("state").asText();
            trial.dueNanos = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(response.path("interval_ms").asLong());
            trial.reported = status;
            trial.finished = state.equals("finished");
            trial.over = Set.of("finished", "stopped", "aborted").contains(state);
        } catch (ParleyException failure) {
            trial.over = Set.of("no-such-rollout", "not-in-trial").contains(failure.type());
            LOG.log(
                    trial.over ? Level.WARNING : Level.DEBUG,
                    "cannot report on roll-out " + trial.rollout + ": " + failure.getMessage());
        }
    }
}
