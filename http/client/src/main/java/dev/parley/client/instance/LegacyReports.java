package dev.parley.client.instance;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.instance.ConfigVersion.Origin;
import dev.parley.client.instance.Poll.Verdict;
import dev.parley.client.instance.ReportLedger.Account;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates verdicts into separate requests: a trial for each roll-out, and an ack for each layer.
 *
 * <p>A version needs this if it came from a watch. A stable version also gets its acks from here if the node lacks
 * something to derive them from: the verdicts of the client's other bindings, or the cached layers that a failed start is compared with.
 */
final class LegacyReports {
    private static final class Trial {
        private Optional<String> rejection = Optional.empty();
        private boolean isAnnounced;
        private boolean isOver;
    }

    private final InstanceSource<?> source;
    private final String client;
    private final String session;
    private final Account account;

    /** The roll-outs of the newest legacy response. */
    private final Map<Long, Trial> trials = new TreeMap<>();

    private Duration interval = Duration.ofSeconds(2);

    /** A trial has been rejected or has ended, which changes what the program should get even if no poll or watch says so. */
    private boolean mustReadAgain;

    /** The layers that have changed since they were last reported as applied, also if they have changed back. */
    private final Set<String> unconfirmed = new TreeSet<>();

    private Map<String, String> newestLayers = Map.of();

    /** Of the last stable version that the program ran well, or of the cache. */
    private Map<String, String> stableLayers;

    LegacyReports(
            InstanceSource<?> source, String client, String session, Account account, Map<String, String> cached) {
        this.source = source;
        this.client = client;
        this.session = session;
        this.account = account;
        this.stableLayers = cached;
    }

    /** Sends the reports that the verdict needs. Returns what is left for the poll to say, or nothing if no poll is needed. */
    Optional<Poll> report(Poll poll) {
        ConfigVersion version = poll.version();
        boolean isLegacy = version != null && version.origin != Origin.POLL;
        if (version != null && isLegacy && poll.verdict() == Verdict.REJECTED && !poll.waits()) {
            Set<Long> blamed = new HashSet<>(version.rollouts);
            ConfigVersion running = earlierRunning(poll);
            if (running != null) {
                blamed.removeAll(running.rollouts);
            }
            blamed.forEach(rollout -> reject(rollout, poll.reason()));
        }
        trials.forEach((rollout, trial) -> send(rollout, trial, poll));

        boolean isFailedStart = poll.verdict() == Verdict.REJECTED && poll.running() == null && !stableLayers.isEmpty();
        boolean sendsAcks = isLegacy || (version != null && version.isStable && (account.isShared() || isFailedStart));
        if (poll.verdict() == Verdict.LEAVING) {
            account.close();
        } else if (version != null && poll.verdict() != Verdict.TRYING && !poll.waits()) {
            recordLayers(poll, version, sendsAcks);
        }
        // The node derives acks from every rejection in a poll. Those from here correct them, and so wait for the next
        // call.
        if (isLegacy || poll.verdict() != Verdict.REJECTED || poll.waits()) {
            account.flush(this::acknowledge);
        }

        if (!isLegacy) {
            boolean hidesVerdict = sendsAcks && poll.verdict() == Verdict.HEALTHY;
            return Optional.of(
                    hidesVerdict
                            ? new Poll(Verdict.TRYING, version, version, "", poll.overrides(), poll.waits())
                            : poll);
        }
        if (poll.verdict() == Verdict.LEAVING) {
            return Optional.empty();
        }
        ConfigVersion known = mustReadAgain ? null : version;
        return Optional.of(new Poll(Verdict.TRYING, known, null, "", poll.overrides(), poll.waits() && known != null));
    }

    /** A watch does not end when the node needs a confirmation, so one is sent in every interval. */
    Duration limit(Duration hold) {
        return trials.values().stream().allMatch(trial -> trial.isOver)
                ? hold
                : Collections.min(List.of(hold, interval));
    }

    /**
     * Announces the roll-outs of a response before the program gets their values, which may kill it.
     *
     * @return whether this client has rejected one of them, perhaps before a restart
     */
    boolean announce(Poll sent, PollReply<?> reply) {
        mustReadAgain = false;
        trials.keySet().retainAll(reply.rollouts());
        for (long rollout : reply.rollouts()) {
            Trial trial = trials.computeIfAbsent(rollout, absent -> new Trial());
            if (!trial.isAnnounced) {
                send(rollout, trial, sent);
            }
        }
        return trials.values().stream().anyMatch(trial -> trial.rejection.isPresent());
    }

    void received(ConfigVersion version) {
        // A secret that was sealed again looks unchanged once it is opened.
        unconfirmed.addAll(changedOrAll(version.layers, newestLayers));
        newestLayers = version.layers;
    }

    /** The version that the program keeps after an early failure, and whose roll-outs are therefore spared. */
    private static @Nullable ConfigVersion earlierRunning(Poll poll) {
        return poll.running() == poll.version() ? null : poll.running();
    }

    private void reject(long rollout, String reason) {
        Trial trial = trials.computeIfAbsent(rollout, absent -> new Trial());
        trial.rejection = trial.rejection.or(() -> Optional.of(reason));
        mustReadAgain = true;
    }

    private void send(long rollout, Trial trial, Poll poll) {
        if (trial.isOver) {
            return;
        }
        boolean isRunning = poll.version() != null
                && poll.version().rollouts.contains(rollout)
                && !poll.version().restart.isOnTrial();
        String status =
                switch (poll.verdict()) {
                    case HEALTHY -> isRunning ? "healthy" : "trying";
                    case LEAVING -> "left";
                    case TRYING, REJECTED -> "trying";
                };
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("rollout", rollout)
                .put("client", client)
                .put("session", session)
                .put("status", status);
        trial.rejection.ifPresent(reason -> body.put("status", "rejected").put("reason", reason));
        JsonNode response = source.report(poll.withEnding(post("/v1/config-trials", body)));

        trial.isAnnounced = true;
        interval = Duration.ofSeconds(Math.max(response.path("interval_ms").asLong(0) / 1_000, 2));
        if (response.path("rejected").asBoolean(false) && trial.rejection.isEmpty()) {
            reject(rollout, response.path("reason").asString(""));
        }
        trial.isOver = response.isMissingNode()
                || Set.of("finished", "stopped", "aborted")
                        .contains(response.path("state").asString(""));
        mustReadAgain |= trial.isOver;
    }

    /** @param sendsAcks false if the node derives the acks, and only the client's other bindings need to know */
    private void recordLayers(Poll poll, ConfigVersion version, boolean sendsAcks) {
        Set<String> blamed = Set.of();
        if (poll.verdict() == Verdict.REJECTED) {
            ConfigVersion running = earlierRunning(poll);
            blamed = changedOrAll(version.layers, running == null ? stableLayers : running.layers);
            // An ack rejects every roll-out in its layer, and nothing tells which layers a spared roll-out has changed.
            boolean sparesRollout = trials.values().stream().anyMatch(each -> !each.isOver && each.rejection.isEmpty());
            if (sparesRollout || (!version.isStable && (version.origin == Origin.POLL || version.layers.isEmpty()))) {
                return;
            }
            unconfirmed.addAll(blamed);
        } else if (version.isStable) {
            stableLayers = version.layers;
        }
        for (String layer : unconfirmed) {
            Optional<String> rejection = blamed.contains(layer) ? Optional.of(poll.reason()) : Optional.empty();
            account.record(
                    layer,
                    new ReportLedger.Verdict(version.revision, version.layers.getOrDefault(layer, ""), rejection));
            if (!sendsAcks) {
                account.markSent(layer);
            }
        }
        unconfirmed.retainAll(blamed);
    }

    private static Set<String> changedOrAll(Map<String, String> layers, Map<String, String> former) {
        Set<String> changed = new TreeSet<>(layers.keySet());
        changed.addAll(former.keySet());
        changed.removeIf(layer -> Objects.equals(layers.get(layer), former.get(layer)));
        return changed.isEmpty() ? layers.keySet() : changed;
    }

    private void acknowledge(String scope, ReportLedger.Verdict verdict) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("client", client.split(",", 2)[0].strip())
                .put(scope.endsWith("/") ? "prefix" : "path", scope)
                .put("revision", verdict.revision())
                .put("status", "applied");
        verdict.rejection().ifPresent(reason -> body.put("status", "rejected").put("reason", reason));
        source.report(post("/v1/config-acks", body));
    }

    private static ClientRequest post(String path, ObjectNode body) {
        return ClientRequest.again("POST", path, ClientRequest.json(body)).with("Content-Type", "application/json");
    }
}
