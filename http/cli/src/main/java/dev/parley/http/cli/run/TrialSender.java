package dev.parley.http.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.run.TrialHeartbeat.Beat;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends a {@link TrialHeartbeat} for each roll-out in which this instance takes part, and collects the cluster's verdicts. All reports are
 * idempotent. The sending thread exists only during roll-outs. Thread-safe.
 */
final class TrialSender {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private record DueReport(long rollout, Beat beat, Optional<String> rejection) {}

    /** Identifies this process, so that the cluster notices when the instance restarts without having left. */
    private final String session = UUID.randomUUID().toString();

    private final ConfigNodes nodes;
    private final String client;
    private final Wakeups wakeups;
    private final Consumer<String> log;
    private final Map<Long, TrialHeartbeat> heartbeats = new HashMap<>();
    private final List<TrialVerdict> verdicts = new ArrayList<>();
    private Set<Long> joined = Set.of();
    private boolean isSending;
    private boolean isLeaving;

    /** Of the sending thread. */
    private boolean isRefusalLogged;

    /** @param client a name and its labels */
    TrialSender(ConfigNodes nodes, String client, Wakeups wakeups, Consumer<String> log) {
        this.nodes = nodes;
        this.client = client;
        this.wakeups = wakeups;
        this.log = log;
    }

    String session() {
        return session;
    }

    /**
     * Announces the roll-outs of the newest read, and waits briefly for the responses. This happens before the program gets their values,
     * because a value may kill {@code run} along with the program, or may have been rejected before a restart.
     */
    synchronized void join(Set<Long> rollouts) throws InterruptedException {
        rollouts.stream().filter(rollout -> !joined.contains(rollout)).forEach(this::heartbeat);
        joined = rollouts;
        if (isLeaving) {
            leave();
        }
        await(
                () -> rollouts.stream().map(heartbeats::get).allMatch(each -> each == null || each.isAnnounced()),
                System.nanoTime() + REQUEST_TIMEOUT.toNanos());
    }

    synchronized void confirm(long rollout) {
        TrialHeartbeat heartbeat = heartbeats.get(rollout);
        if (heartbeat != null) {
            heartbeat.probePassed(System.nanoTime());
            notifyAll();
        }
    }

    synchronized void reject(long rollout, String reason) {
        heartbeat(rollout).reject(reason);
    }

    /** Tells the cluster that this instance is ending for a reason that has nothing to do with the values. */
    synchronized void leave() {
        isLeaving = true;
        heartbeats.values().forEach(TrialHeartbeat::leave);
        notifyAll();
    }

    synchronized boolean hasVerdicts() {
        return !verdicts.isEmpty();
    }

    synchronized List<TrialVerdict> takeVerdicts() {
        List<TrialVerdict> taken = List.copyOf(verdicts);
        verdicts.clear();
        return taken;
    }

    /**
     * Waits for the reports after {@link #leave}, and then stops sending.
     *
     * @param deadline by {@link System#nanoTime}
     * @return the reasons of the rejections that no node has confirmed, by roll-out
     */
    synchronized Map<Long, String> flush(long deadline) {
        try {
            await(heartbeats::isEmpty, deadline);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        Map<Long, String> undelivered = new HashMap<>();
        heartbeats.forEach((rollout, heartbeat) -> {
            log.accept("no node confirmed this instance's last status report for roll-out " + rollout);
            heartbeat.rejection().ifPresent(reason -> undelivered.put(rollout, reason));
        });
        heartbeats.clear();
        return undelivered;
    }

    private synchronized TrialHeartbeat heartbeat(long rollout) {
        if (!isSending) {
            isSending = true;
            Thread.ofPlatform().daemon().name("trials").start(this::sendAll);
        }
        notifyAll();
        return heartbeats.computeIfAbsent(rollout, absent -> new TrialHeartbeat(System.nanoTime()));
    }

    private synchronized void await(BooleanSupplier condition, long deadline) throws InterruptedException {
        while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    private void sendAll() {
        // The feed trims the heap too, but with --once the feed has ended.
        var heap = new HeapTrimmer();
        try {
            for (List<Long> due = awaitDue(); !due.isEmpty(); due = awaitDue()) {
                for (long rollout : due) {
                    Optional<DueReport> report = take(rollout);
                    if (report.isPresent() && !send(report.get())) {
                        Thread.sleep(RETRY_DELAY);
                    }
                }
                heap.trim();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return the roll-outs whose reports are due; empty if no roll-out is left, in which case the thread must end */
    private synchronized List<Long> awaitDue() throws InterruptedException {
        List<Long> due = new ArrayList<>();
        while (due.isEmpty() && !heartbeats.isEmpty()) {
            long shortestWait = Long.MAX_VALUE;
            for (Map.Entry<Long, TrialHeartbeat> each : heartbeats.entrySet()) {
                long wait = each.getValue().nanosUntilDue(System.nanoTime());
                shortestWait = Math.min(shortestWait, wait);
                if (wait <= 0) {
                    due.add(each.getKey());
                }
            }
            TimeUnit.NANOSECONDS.timedWait(this, shortestWait);
        }
        isSending = !due.isEmpty();
        return due;
    }

    private synchronized Optional<DueReport> take(long rollout) {
        return Optional.ofNullable(heartbeats.get(rollout))
                .map(heartbeat -> new DueReport(rollout, heartbeat.take(System.nanoTime()), heartbeat.rejection()));
    }

    /** @return false if the request failed, and a later one may succeed */
    private boolean send(DueReport report) {
        ObjectNode body = Endpoint.JSON
                .createObjectNode()
                .put("rollout", report.rollout())
                .put("client", client)
                .put("session", session)
                .put("status", report.beat().name().toLowerCase(Locale.ROOT));
        report.rejection().ifPresent(reason -> body.put("reason", ReportSender.shortened(reason)));
        try {
            byte[] json = body.toString().getBytes(StandardCharsets.UTF_8);
            delivered(
                    report,
                    nodes.ask("POST", "/v1/config-trials", json, AskingCommand.JSON, REQUEST_TIMEOUT)
                            .json());
            isRefusalLogged = false;
            return true;
        } catch (CommandFailure failure) {
            if (!ConfigNodes.isTemporary(failure) && !isRefusalLogged) {
                isRefusalLogged = true;
                log.accept("this instance's status report for roll-out " + report.rollout() + " was refused: "
                        + failure.getMessage());
            }
            // Other refusals can pass, for example when an expired token is replaced.
            boolean isNotInRollout = failure.status() == 404 || failure.status() == 409;
            if (isNotInRollout) {
                end(report.rollout(), Optional.empty());
            }
            return isNotInRollout;
        }
    }

    private synchronized void delivered(DueReport report, JsonNode response) {
        TrialHeartbeat heartbeat = heartbeats.get(report.rollout());
        if (heartbeat == null) {
            return;
        }
        boolean isOver = Set.of("finished", "stopped", "aborted")
                .contains(response.path("state").asText());
        if (response.path("rejected").asBoolean()) {
            end(report.rollout(), Optional.of(response.path("reason").asText()));
        } else if (isOver || report.beat().isFinal()) {
            end(report.rollout(), Optional.empty());
        } else {
            heartbeat.delivered(
                    Duration.ofMillis(Math.max(response.path("interval_ms").asLong(), RETRY_DELAY.toMillis())));
            notifyAll();
        }
    }

    private synchronized void end(long rollout, Optional<String> rejection) {
        heartbeats.remove(rollout);
        verdicts.add(new TrialVerdict(rollout, rejection));
        notifyAll();
        wakeups.wake();
    }
}
