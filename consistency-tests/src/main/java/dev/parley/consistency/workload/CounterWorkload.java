package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Additions to counters by conditional writes. Half of them carry an {@code Idempotency-Key} and are sent again while their outcome is unknown, as a careful
 * client does it. Finds additions that took effect twice, and answers that were not remembered.
 */
final class CounterWorkload implements Workload {
    static final String GUARANTEE = "additions take effect exactly once, even when clients retry them";

    private static final int COUNTERS = 4;
    private static final int ATTEMPTS = 4;

    private final String prefix;
    private final AtomicLong requests = new AtomicLong();

    CounterWorkload(String prefix) {
        this.prefix = prefix + "/counter/";
    }

    @Override
    public Call next(int client, Random random) {
        String key = prefix + random.nextInt(COUNTERS);
        if (random.nextInt(3) == 0) {
            return read(key);
        }
        long delta = 1 + random.nextInt(3);
        boolean again = random.nextBoolean();
        String id = prefix.replace('/', '-') + requests.incrementAndGet();
        return new Call(
                "add",
                key,
                Json.of(delta),
                node -> add(node, key, delta, again ? Map.of("Idempotency-Key", id) : Map.of()));
    }

    private static Call read(String key) {
        return new Call("read", key, Json.NULL, node -> Store.of(node)
                .get(key)
                .then(item -> Completion.ok(Json.of(item.number())).with("revision", Json.of(item.revision()))));
    }

    private static Completion add(NodeClient node, String key, long delta, Map<String, String> idempotency) {
        return Store.of(node).get(key).then(Json.of(delta), item -> {
            Map<String, String> headers = new HashMap<>(idempotency);
            headers.putAll(ParleyStore.condition(item));
            Json sum = Json.of(item.number() + delta);
            return send(node, key, sum, headers, Json.of(delta))
                    .with("condition", Json.of(item.revision()))
                    .with("sum", sum);
        });
    }

    /** Sends once, or with an Idempotency-Key up to {@value #ATTEMPTS} times. Then the last answer holds for all attempts. */
    private static Completion send(NodeClient node, String key, Json sum, Map<String, String> headers, Json delta) {
        int attempts = headers.containsKey("Idempotency-Key") ? ATTEMPTS : 1;
        Reply reply = new Reply.Lost(false, "not sent");
        boolean doubtful = false;
        int sent = 0;
        while (sent < attempts && (sent == 0 || doubtful && reply.effect() != Reply.Effect.DONE && !decided(reply))) {
            reply = ParleyStore.put(node, key, sum, headers);
            doubtful |= reply.effect() == Reply.Effect.UNKNOWN;
            sent++;
        }
        boolean open = doubtful && reply.effect() != Reply.Effect.DONE && !decided(reply);
        Completion completion = open ? Completion.unknown(delta, reply.describe()) : Completion.ofWrite(reply, delta);
        return completion.with("attempts", Json.of(sent));
    }

    /** Whether a refusal holds for the earlier attempts as well. A failed precondition is a remembered answer, but a node that is not ready knows nothing. */
    private static boolean decided(Reply reply) {
        return reply.status() == 412;
    }

    @Override
    public List<Call> lastReads() {
        return IntStream.range(0, COUNTERS).mapToObj(i -> read(prefix + i)).toList();
    }

    /** Another addition may lead to the same sum, so that only the absence of a sum proves something. */
    @Override
    public Optional<Trace> trace(HistoryEvent unanswered) {
        Json sum = unanswered.fields().get("sum");
        long base = unanswered.fields().get("condition").asLong(0);
        Json delta = unanswered.value();
        return Optional.of(new Trace(
                unanswered.key(), sum::equals, Trace.Evidence.AMBIGUOUS, base, version -> Completion.ok(delta)));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("add"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("counter").orElseThrow();
    }
}
