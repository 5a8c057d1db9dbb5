package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Random;

/** Reads, writes and compare-and-sets of small numbers on many keys. Finds stale reads and lost updates. */
final class RegisterWorkload implements Workload {
    static final String GUARANTEE = "reads, writes and compare-and-sets of single keys are linearizable";

    private static final int VALUES = 5;

    private final KeyChoice keys;

    RegisterWorkload(String prefix) {
        this.keys = new KeyChoice(prefix + "/register", 4, 120);
    }

    @Override
    public Call next(int client, Random random) {
        String key = keys.next(random);
        // One of four clients only reads, so that there are enough reads when writes are slow.
        int kind = client % 4 == 3 ? 0 : random.nextInt(4);
        return switch (kind) {
            case 0, 1 -> read(key);
            case 2 -> {
                Json value = Json.of(random.nextInt(VALUES));
                yield new Call("write", key, value, node -> Store.of(node)
                        .put(key, value)
                        .completion(value));
            }
            default -> {
                Json from = Json.of(random.nextInt(VALUES));
                Json to = Json.of(random.nextInt(VALUES));
                Json exchange = Json.array(from, to);
                yield new Call("cas", key, exchange, node -> Store.of(node)
                        .compareAndSet(key, from, to)
                        .completion(exchange));
            }
        };
    }

    static Call read(String key) {
        return new Call("read", key, Json.NULL, node -> Store.of(node).get(key).then(item -> Completion.ok(item.value())
                .with("revision", Json.of(item.revision()))));
    }

    @Override
    public List<Call> lastReads() {
        return keys.used().stream().map(RegisterWorkload::read).toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write", "cas"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("cas-register").orElseThrow();
    }
}
