package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.released.ReleasedDataClient.Answer;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Changes one service's configuration in rounds. A round sends all kinds of change at once, spread over the nodes, so that they overtake each
 * other. If an old and a new node decided such a race differently, their histories would diverge.
 */
final class ReleasedDataChanges implements AutoCloseable {
    static final String SERVICE = "parallel";
    static final String LAYER = SERVICE + "/prod/";

    private static final long PAUSE_NANOS_MIN = 500_000_000;
    private static final long PAUSE_NANOS_MAX = 3_000_000_000L;
    private static final String TIMEOUT = "timeout=15s";

    /**
     * The method, the path and the body. Nothing changes {@code fixed}, so its rollback is empty. The fixture protects a profile of every
     * service, and with it the service's schema.
     */
    private static final List<String> KINDS = """
            PUT /v1/config/parallel/prod/pool ROUND
            PUT /v1/config/parallel/prod/city "M\\u00fcnchen ROUND"
            PUT /v1/config/parallel/prod/password SEALED
            POST /v1/config-releases {"changes":[{"path":"parallel/prod/db/host","value":"db-ROUND"},{"path":"parallel/prod/db/port","value":ROUND}]}
            POST /v1/config-rollbacks {"prefix":"parallel/prod/db/","revision":FIRST}
            POST /v1/config-rollbacks {"path":"parallel/prod/fixed","revision":FIRST}
            PUT /v1/config-schemas/parallel/prod/db/port {"type":"integer","minimum":-ROUND}
            PUT /v1/config/parallel/_schema?emergency=upgrade {"properties":{"pool":{"type":"integer","minimum":-ROUND}}}
            """.lines().toList();

    private record Attempt(int kind, int node) {}

    private final List<ReleasedDataClient> nodes;
    private final long firstRevision;
    private final String sealed;
    private final Set<Attempt> succeeded = ConcurrentHashMap.newKeySet();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Thread rounds;
    private volatile String lastRefusal = "";
    private volatile boolean stopping;

    ReleasedDataChanges(List<ReleasedDataClient> nodes) {
        this.nodes = nodes;
        firstRevision =
                post("/v1/config-releases?" + TIMEOUT, """
                {"changes":[{"path":"parallel/prod/db/host","value":"db-0"},{"path":"parallel/prod/db/port","value":0},
                {"path":"parallel/prod/fixed","value":true}]}""").path("revision").asLong();
        sealed = post("/v1/config-seals", "{\"layer\":\"" + LAYER + "\",\"value\":\"hunter2\"}")
                .path("sealed")
                .toString();
        rounds = Thread.ofVirtual().start(this::sendRounds);
    }

    /** Whether an item of a list is about the changed service, which no fixture has. */
    static boolean owns(JsonNode item) {
        return item.path("application").asString().equals(SERVICE)
                || item.path("prefix").asString().startsWith(SERVICE + "/");
    }

    long firstRevision() {
        return firstRevision;
    }

    /** Runs the checks, and waits until every kind of change has succeeded through every node since they began. */
    void awaitProgressBeside(Runnable checks) {
        succeeded.clear();
        checks.run();
        assertTrue(
                ReleasedDataNode.isInTime(() -> hasProgressed() || !violations.isEmpty()),
                () -> "only " + succeeded + " succeeded; " + lastRefusal);
        assertEquals(List.of(), List.copyOf(violations));
    }

    /** Ends the rounds, and returns the revisions of all acknowledged changes of entries. */
    Set<Long> finish() {
        close();
        assertEquals(List.of(), List.copyOf(violations));
        return Set.copyOf(acknowledged);
    }

    private JsonNode post(String path, String body) {
        Answer answer = nodes.getFirst().sendJson("POST", path, body);
        assertEquals(200, answer.status(), answer::body);
        return answer.json();
    }

    private boolean hasProgressed() {
        return succeeded.size() == KINDS.size() * nodes.size();
    }

    private void sendRounds() {
        for (int round = 1; !stopping; round++) {
            long start = System.nanoTime();
            sendRound(round);
            if (hasProgressed()) {
                // On a slow machine, rounds without a long pause would starve the node that is starting.
                LockSupport.parkNanos(Math.clamp(2 * (System.nanoTime() - start), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
            }
        }
    }

    private void sendRound(int round) {
        Queue<Attempt> failed = new ConcurrentLinkedQueue<>();
        try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int kind = 0; kind < KINDS.size(); kind++) {
                var attempt = new Attempt(kind, (kind + round) % nodes.size());
                senders.execute(() -> {
                    if (!change(attempt, round)) {
                        failed.add(attempt);
                    }
                });
            }
        }
        // Otherwise, a change that a restart has interrupted would have to wait for its next turn at that node.
        failed.stream().filter(attempt -> !succeeded.contains(attempt)).forEach(attempt -> change(attempt, round));
    }

    /** Sends a change, and repeats it at the next node, which may run the other version. Returns whether the first node acknowledged it. */
    private boolean change(Attempt attempt, int round) {
        String request = KINDS.get(attempt.kind())
                .replace("ROUND", Integer.toString(round))
                .replace("FIRST", Long.toString(firstRevision))
                .replace("SEALED", sealed);
        String key = UUID.randomUUID().toString();
        Optional<JsonNode> first = send(attempt.node(), request, key);
        Optional<JsonNode> second = send((attempt.node() + 1) % nodes.size(), request, key);
        List<JsonNode> results = Stream.concat(first.stream(), second.stream()).toList();
        if (results.stream().map(result -> result.path("revision")).distinct().count() > 1) {
            violations.add(request + " and its repetition got " + results);
        }
        first.ifPresent(result -> succeeded.add(attempt));
        return first.isPresent();
    }

    /** Empty unless the change was acknowledged. */
    private Optional<JsonNode> send(int node, String request, String key) {
        String[] parts = request.split(" ", 3);
        String target = parts[1] + (parts[1].contains("?") ? "&" : "?") + TIMEOUT;
        Answer answer;
        try {
            answer = nodes.get(node).sendJson(parts[0], target, parts[2], "Idempotency-Key", key);
        } catch (UncheckedIOException beingReplaced) {
            return Optional.empty();
        }
        if (answer.status() / 100 == 2) {
            JsonNode result = answer.json();
            if (result.has("proposal")) {
                acknowledged.add(result.path("revision").asLong());
            }
            return Optional.of(result);
        }
        String refusal = request + " through node " + (node + 1) + " got " + answer;
        lastRefusal = refusal;
        if (answer.status() != 503 && answer.status() != 504) {
            violations.add(refusal);
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        stopping = true;
        try {
            rounds.join();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }
}
