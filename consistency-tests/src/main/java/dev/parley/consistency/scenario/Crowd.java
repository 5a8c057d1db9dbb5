package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Many clients of one user, who send their requests in bursts. After each burst, no node may have exited, every response must be one that an
 * overloaded node may give, and the nodes' digests must be equal. Used by one thread.
 */
final class Crowd {
    static final int CLIENTS = 500;

    /** Twice the longest {@code timeout} of a request. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The responses of a burst can total gigabytes, so only small bodies are kept. */
    private static final int KEPT_BODY_BYTES = 16 << 10;

    private static final Executor THREADS = Thread::startVirtualThread;

    private final TestContext context;
    private final ClusterCredentials credentials;
    private final List<Machine> machines;
    private final List<String> summaries = new ArrayList<>();
    private Optional<Restart> restart = Optional.empty();

    private record Restart(Machine node, Runnable action) {}

    record Request(String method, String path, Map<String, String> headers, String body) {
        Request(String method, String path, String body) {
            this(method, path, Map.of(), body);
        }

        Request withIdempotencyKey(String key) {
            Map<String, String> all = new HashMap<>(headers);
            all.put("Idempotency-Key", key);
            return new Request(method, path, all, body);
        }

        private boolean isEtcd() {
            return path.startsWith("/v3/");
        }

        private Reply send(NodeClient node) {
            return node.send(
                    method, path + (isEtcd() ? "" : (path.contains("?") ? "&" : "?") + "timeout=60s"), headers, body);
        }
    }

    /** @param reply lacks a large body, whose size is in {@code bytes} */
    record Response(String node, Reply reply, Reply.Effect effect, int bytes) {
        private static Response of(Request request, NodeClient node) {
            Reply reply = request.send(node);
            // In etcd's API, a 503 does not say whether the write has happened.
            Reply.Effect effect = request.isEtcd() && reply.status() == 503 ? Reply.Effect.UNKNOWN : reply.effect();
            if (!(reply instanceof Reply.Answer(int status, Map<String, String> headers, byte[] body))) {
                return new Response(node.name(), reply, effect, 0);
            }
            Reply kept = body.length <= KEPT_BODY_BYTES ? reply : new Reply.Answer(status, headers, new byte[0]);
            return new Response(node.name(), kept, effect, body.length);
        }

        private boolean isAllowed() {
            return reply instanceof Reply.Lost lost
                    ? !lost.sent()
                    : reply.status() < 500 || reply.status() == 503 || reply.status() == 504;
        }
    }

    /** @param responses by the number of the client */
    record Burst(String name, List<Response> responses) {
        long count(Predicate<Response> matches) {
            return responses.stream().filter(matches).count();
        }

        private Map<String, Long> statuses() {
            return responses.stream()
                    .collect(Collectors.groupingBy(
                            response -> response.reply().describe(), TreeMap::new, Collectors.counting()));
        }
    }

    Crowd(TestContext context, ClusterCredentials credentials) {
        this.context = context;
        this.credentials = credentials;
        this.machines = context.cluster().machines();
    }

    /** Restarts a node while the requests of the next burst are in flight. Requests to that node may then get no response. */
    void restartDuringNextBurst(Machine node, Runnable action) {
        restart = Optional.of(new Restart(node, action));
    }

    /** As {@link #burst(String, int, Predicate, IntFunction)}, for requests of which at least one must succeed. */
    Burst burst(String name, int clients, IntFunction<Request> requests) {
        return burst(name, clients, Reply::success, requests);
    }

    /**
     * Sends one request of each client, all at once.
     *
     * @param evidence accepts a response which shows that a node has done the work
     * @throws ClusterException if a node has exited, or no response is evidence
     */
    Burst burst(String name, int clients, Predicate<Reply> evidence, IntFunction<Request> requests) {
        long begun = System.nanoTime();
        context.recorder().note("step", Json.of(name), Map.of());
        var burst = new Burst(name, sendAtOnce(name, clients, requests));
        Optional<String> restarted = restart.map(done -> done.node().name());
        restart = Optional.empty();
        burst.responses().stream()
                .filter(response -> !response.isAllowed())
                .filter(response ->
                        !(response.reply() instanceof Reply.Lost && restarted.equals(Optional.of(response.node()))))
                .findFirst()
                .ifPresent(wrong -> context.reportViolation(
                        "wrong-response",
                        "One of the " + name + " through " + wrong.node() + " ended with "
                                + wrong.reply().describe() + ". The responses were " + burst.statuses() + "."));
        compareDigests(name);
        if (burst.count(response -> evidence.test(response.reply())) == 0) {
            throw new ClusterException("none of the " + name + " was carried out: " + burst.statuses());
        }
        summaries.add(name + " " + burst.statuses() + " in "
                + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s");
        return burst;
    }

    private List<Response> sendAtOnce(String name, int clients, IntFunction<Request> requests) {
        List<NodeClient> nodes = machines.stream().map(this::connect).toList();
        // A node batches only its own requests into a log entry, so most clients use the same node.
        int crowded = context.random().nextInt(nodes.size());
        try {
            List<CompletableFuture<Response>> pending = IntStream.range(0, clients)
                    .mapToObj(client -> {
                        Request request = requests.apply(client);
                        NodeClient node = nodes.get(client % 3 == 0 ? client / 3 % nodes.size() : crowded);
                        return CompletableFuture.supplyAsync(() -> Response.of(request, node), THREADS);
                    })
                    .toList();
            restart.ifPresent(planned -> {
                Polling.await(() -> pending.stream().anyMatch(CompletableFuture::isDone), TIMEOUT);
                planned.action().run();
            });
            return await("the " + name, () -> Optional.of(pending)
                    .filter(all -> all.stream().allMatch(CompletableFuture::isDone))
                    .map(all -> all.stream().map(CompletableFuture::join).toList()));
        } finally {
            nodes.forEach(NodeClient::close);
        }
    }

    private void compareDigests(String name) {
        Json first = require(machines.getFirst(), new Request("GET", "/v1/digest", ""), Reply::success);
        String revision = first.get("revision").text();
        for (Machine other : machines.subList(1, machines.size())) {
            Json own = require(other, new Request("GET", "/v1/digest?revision=" + revision, ""), Reply::success);
            if (!own.get("digest").equals(first.get("digest"))) {
                context.reportViolation(
                        "diverged",
                        "After the " + name + ", " + machines.getFirst().name() + " and " + other.name()
                                + " have different digests at revision " + revision + ".");
            }
        }
    }

    /** Checks that every acknowledged write of a burst has happened, and no refused one. */
    void expectEffects(Burst burst, IntPredicate hasHappened) {
        for (int client = 0; client < burst.responses().size(); client++) {
            Response response = burst.responses().get(client);
            boolean isAcknowledged = response.effect() == Reply.Effect.DONE;
            if (response.effect() != Reply.Effect.UNKNOWN && hasHappened.test(client) != isAcknowledged) {
                context.reportViolation(
                        isAcknowledged ? "lost-write" : "refused-write-happened",
                        "Request " + client + " of the " + burst.name() + " got "
                                + response.reply().describe() + " from " + response.node() + ", but has "
                                + (isAcknowledged ? "had no" : "taken") + " effect.");
                return;
            }
        }
    }

    /** Repeats a write until it succeeds. */
    Json write(String method, String path, String body) {
        return require(
                new Request(method, path, body)
                        .withIdempotencyKey(UUID.randomUUID().toString()),
                Reply::success);
    }

    /** Returns the body of a successful read, or of a 404. */
    Json read(String path) {
        return require(new Request("GET", path, ""), reply -> reply.success() || reply.status() == 404);
    }

    /** Puts many keys. The function returns the JSON members of one put. */
    void load(int count, IntFunction<String> put) {
        String lines = IntStream.range(0, count)
                .mapToObj(line -> "{\"put\":{" + put.apply(line) + "}}\n")
                .collect(Collectors.joining());
        require(new Request("POST", "/v1/bulk", Map.of("Parley-Half-Duplex", "true"), lines), reply -> reply.text()
                .contains("\"applied\":" + count + ","));
    }

    /** Repeats a request until its response is final, and returns the body of that response. */
    Json require(Request request, Predicate<Reply> isFinal) {
        return require(context.anyMachine(), request, isFinal);
    }

    private Json require(Machine machine, Request request, Predicate<Reply> isFinal) {
        String description = request.method() + " " + request.path() + " through " + machine.name();
        try (NodeClient node = connect(machine)) {
            return await(description, () -> {
                Reply reply = request.send(node);
                if (isFinal.test(reply)) {
                    return Optional.of(reply.json());
                }
                if (reply.status() == 500) {
                    context.reportViolation("wrong-response", description + " got " + reply.text());
                }
                if (reply.status() >= 400 && reply.status() <= 500) {
                    throw new ClusterException(description + " got " + reply.text());
                }
                return Optional.empty();
            });
        }
    }

    private NodeClient connect(Machine machine) {
        return new NodeClient(machine, credentials, TIMEOUT);
    }

    /** Polls for a result, but gives up as soon as a node has exited. */
    <T> T await(String description, Supplier<Optional<T>> result) {
        return Polling.find(
                        () -> {
                            Optional<T> found = result.get();
                            machines.forEach(machine -> requireRunning(machine, description));
                            return found;
                        },
                        TIMEOUT.multipliedBy(2))
                .orElseThrow(() -> new ClusterException("gave up waiting for " + description));
    }

    private void requireRunning(Machine machine, String description) {
        if (machine.state() == Machine.State.DOWN) {
            String exit = machine.name() + " exited with " + machine.exitCodes().getLast() + " during " + description
                    + (machine.searchLog("OutOfMemoryError").isEmpty() ? "" : ", because it ran out of memory");
            context.reportViolation("node-exited", exit + ".");
            throw new ClusterException(exit);
        }
    }

    /** Returns the responses and the duration of each burst so far. */
    String summary() {
        return String.join("; ", summaries);
    }
}
