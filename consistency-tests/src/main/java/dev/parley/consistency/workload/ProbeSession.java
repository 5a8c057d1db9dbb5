package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.LiveStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.client.RequestLog;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One execution of a {@link PromiseProbe}. It records what the client expected and what it saw, which the model {@code probes} compares.
 *
 * <p>The script writes through the client's {@link #own} node and reads through {@link #other}, so every read also tests that it is
 * linearizable. A request that gets no definite answer ends the probe with {@link InconclusiveProbe}; earlier observations still count.
 */
final class ProbeSession implements AutoCloseable {
    /** Requests and streams that wait must outlast the longest wait of {@link HealthyTime}. */
    static final Duration LONG_WAIT = Duration.ofMinutes(4);

    private final String name;
    private final NodeClient own;
    private final NodeClient other;
    private final Random random;
    private final RequestLog log = new RequestLog();

    /** The checks of the cluster's health are no part of the script, so their requests are not logged. */
    private final Store health;

    private final List<Json> observations = new ArrayList<>();
    private final List<String> removals = new ArrayList<>();
    private final List<LiveStream> streams = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private boolean hasMissedDeadline;
    private Optional<Json> requestsUpToViolation = Optional.empty();

    ProbeSession(String name, NodeClient own, NodeClient other, Random random) {
        this.name = name;
        this.own = own.loggingTo(log);
        this.other = other.loggingTo(log);
        this.health = Store.of(other);
        this.random = random;
    }

    /** Returns the name with which all items of this execution begin. */
    String name() {
        return name;
    }

    NodeClient own() {
        return own;
    }

    NodeClient other() {
        return other;
    }

    Random random() {
        return random;
    }

    /** Returns the URL path of one of this execution's keys. */
    String key(String suffix) {
        return "/v1/kv/" + name + "/" + suffix;
    }

    /** Returns the URL path of one of this execution's entries in the configuration. */
    String entry(String suffix) {
        return "/v1/config/" + name + "/prod/" + suffix;
    }

    Reply write(ProbeRequest request) {
        return succeed(own, request);
    }

    Reply read(String target) {
        return succeed(other, ProbeRequest.get(target));
    }

    Reply succeed(NodeClient node, ProbeRequest request) {
        Reply reply = request.sendTo(node);
        require(reply.success(), request + " got " + reply.describe());
        return reply;
    }

    /** Returns the body of an item, or {@code missing}. */
    String value(String target) {
        Reply reply = other.send("GET", target);
        require(reply.success() || reply.status() == 404, "GET " + target + " got " + reply.describe());
        return reply.success() ? reply.text().strip() : "missing";
    }

    void require(boolean canContinue, String reason) {
        if (!canContinue) {
            throw new InconclusiveProbe(reason);
        }
    }

    static long revision(Reply reply) {
        return reply.header("parley-revision").map(Long::parseLong).orElse(0L);
    }

    /** Returns one field of each item, as text. */
    static List<String> column(Json items, String field) {
        return items.items().stream().map(item -> item.get(field).plainText()).toList();
    }

    /** Grants a lease that outlasts the probe. */
    String lease() {
        String id = write(ProbeRequest.post("/v1/leases", "{'ttl':'10m'}"))
                .member("id")
                .asText();
        removeAtEnd("/v1/leases/" + id);
        return id;
    }

    /** @param subject names what was seen, as the beginning of a sentence */
    void expect(Rule rule, String subject, Object expected, Object seen) {
        observe(rule, subject, Map.of("expected", Json.of(expected.toString()), "seen", Json.of(seen.toString())));
        if (!expected.toString().equals(seen.toString())) {
            noteViolation();
        }
    }

    private void noteViolation() {
        requestsUpToViolation = requestsUpToViolation.or(() -> Optional.of(log.upToViolation()));
    }

    /** Sends a write to the other node, which must not apply it. */
    void expectRefusal(Rule rule, ProbeRequest request) {
        expect(rule, "The outcome of " + request, "refused", isApplied(request.sendTo(other)) ? "applied" : "refused");
    }

    /** A transaction and a bulk load report a refusal in a successful response. A refusal for lack of time or a quorum proves nothing. */
    boolean isApplied(Reply reply) {
        Json first = reply.text().lines().findFirst().map(EventStream::parse).orElse(Json.NULL);
        long status = first.get("problem").get("status").asLong(reply.status());
        require(status >= 200 && status < 500 && status != 403 && status != 429, "a write got " + reply.describe());
        return status < 300 && !first.get("succeeded").equals(Json.of(false));
    }

    /**
     * Waits for something that a healthy cluster must do by itself, and ends the probe unless it happens.
     *
     * @param failure says what did not happen, as the beginning of a sentence
     * @param hasHappened returns nothing if the node did not respond
     */
    void expectEventually(Rule rule, String failure, Supplier<Optional<Boolean>> hasHappened) {
        Map<String, Json> wait = HealthyTime.await(() -> {
            Observation seen = Observation.of(hasHappened.get(), () -> HealthyTime.ofCluster(health, name + "-health"));
            boolean isBroken = streams.stream().anyMatch(LiveStream::hasEnded);
            return isBroken && !(seen instanceof Observation.Happened) ? new Observation.Moot() : seen;
        });
        observe(rule, failure, wait);
        hasMissedDeadline = wait.getOrDefault("healthy_ms", Json.NULL).asLong(0) >= Rule.DEADLINE.toMillis();
        boolean hasSucceeded = Json.of(true).equals(wait.get("happened"));
        if (hasMissedDeadline && !hasSucceeded) {
            noteViolation();
        }
        require(hasSucceeded, "a wait ended without its result");
    }

    /** Returns a test of the other node's response, for {@link #expectEventually}. */
    Supplier<Optional<Boolean>> shows(String target, Predicate<Json> test) {
        return () -> Optional.of(other.send("GET", target))
                .filter(reply -> reply.success() || reply.status() == 404)
                .map(reply -> test.test(reply.json()));
    }

    /** Waits for a state that the next step needs, but that the manual does not promise within a time. */
    void await(String target, Predicate<Json> test) {
        Supplier<Optional<Boolean>> look = shows(target, test);
        require(
                Polling.await(() -> look.get().orElse(false), Duration.ofSeconds(5)),
                target + " did not reach the state that the probe needs");
    }

    private void observe(Rule rule, String subject, Map<String, Json> details) {
        Map<String, Json> observation = new TreeMap<>(details);
        observation.put("rule", Json.of(rule.toString()));
        observation.put("subject", Json.of(subject));
        observations.add(new Json.Obj(observation));
    }

    /** Sends a request that may wait for long. Cancelling the result closes the request's connection. */
    Future<Reply> begin(NodeClient node, ProbeRequest request) {
        return threads.submit(() -> request.sendTo(node.withTimeout(LONG_WAIT)));
    }

    /** Sends two requests to different nodes at the same time, and returns how many were applied. */
    int race(ProbeRequest one, ProbeRequest another) {
        Future<Reply> first = threads.submit(() -> one.sendTo(own));
        boolean isSecondApplied = isApplied(another.sendTo(other));
        return (isApplied(result(first)) ? 1 : 0) + (isSecondApplied ? 1 : 0);
    }

    /** Sends a request at an offset from a deadline. Each request has a thread of its own, so a slow one delays no other. */
    Future<Reply> aim(NodeClient node, ProbeRequest request, Deadline deadline, Duration offset) {
        return threads.submit(() -> {
            deadline.await(offset);
            return request.sendTo(node);
        });
    }

    /** Ends the probe if the node has started after the given time, and otherwise returns the name that the node has in the cluster. */
    String requireRunningSince(NodeClient node, long nanos) {
        Json status = succeed(node, ProbeRequest.get("/v1/status")).json();
        long uptime = TimeUnit.SECONDS.toNanos(status.get("uptime_seconds").asLong(0));
        require(uptime > System.nanoTime() - nanos, "the node has just started");
        return status.get("node").asText();
    }

    <T> Future<T> inBackground(Callable<T> task) {
        return threads.submit(task);
    }

    <T> T result(Future<T> task) {
        try {
            return task.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InconclusiveProbe("the client was interrupted");
        }
    }

    /** Opens a stream of server-sent events at the other node. */
    LiveStream stream(String target) {
        return opened(other.events(target, threads), target);
    }

    /** Opens a WebSocket at the other node, and sends one message. */
    LiveStream socket(String target, String message) {
        return opened(other.socket(target, ProbeRequest.doubleQuoted(message)), target);
    }

    private LiveStream opened(Optional<LiveStream> stream, String target) {
        streams.add(stream.orElseThrow(() -> new InconclusiveProbe("the node did not open " + target)));
        return streams.getLast();
    }

    /** Call this method before the request that creates the item, because that request may take effect without an answer. */
    void removeAtEnd(String target) {
        removals.add(target);
    }

    List<String> removals() {
        return List.copyOf(removals.reversed());
    }

    boolean hasMissedDeadline() {
        return hasMissedDeadline;
    }

    /** Adds what a reader needs to follow a violation: the items' name, the second node and, after a violation, the requests. */
    Completion explain(Completion completion) {
        Completion named = completion.with("item", Json.of(name)).with("other", Json.of(other.name()));
        return requestsUpToViolation
                .map(requests -> named.with(RecordedRequest.FIELD, requests))
                .orElse(named);
    }

    Json observations() {
        return new Json.Array(observations);
    }

    @Override
    public void close() {
        streams.forEach(LiveStream::close);
        threads.shutdownNow();
    }
}
