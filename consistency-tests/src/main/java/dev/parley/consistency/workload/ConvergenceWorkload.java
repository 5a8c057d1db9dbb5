package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Writes of every kind. Each key must end with the result of its last write, and every run compares the nodes at its end. */
final class ConvergenceWorkload implements Workload {
    static final String GUARANTEE = "all nodes have the same content after writes of every kind";

    private static final int KEYS = 300;

    private final String prefix;
    private final AtomicLong values = new AtomicLong();

    ConvergenceWorkload(String prefix) {
        this.prefix = prefix + "/mixed/";
    }

    @Override
    public Call next(int client, Random random) {
        String key = prefix + random.nextInt(KEYS);
        Json value = Json.of(values.incrementAndGet());
        return switch (random.nextInt(8)) {
            case 0 -> write("delete", key, Json.NULL, store -> store.delete(key));
            case 1 -> {
                String range = key.length() > 1 ? key.substring(0, key.length() - 1) + "9" : key;
                yield write("delete-range", range, Json.NULL, store -> store.deleteAll(range));
            }
            case 2, 3 -> {
                Map<String, Json> both = new LinkedHashMap<>();
                both.put(key, value);
                both.put(prefix + "pair/" + random.nextInt(KEYS), value);
                yield write("txn", key, value, store -> store.exchange(Map.of(), both));
            }
            default -> write("put", key, value, store -> store.put(key, value));
        };
    }

    private static Call write(String f, String key, Json value, Function<Store, Store.Written> write) {
        return new Call(f, key, value, node -> write.apply(Store.of(node)).completion(value));
    }

    @Override
    public List<Call> lastReads() {
        return List.of(new Call(
                "list", "", Json.NULL, node -> Store.of(node).list(prefix).then(this::values)));
    }

    /** The history does not name the second key of a transaction, so only the comparison of the nodes covers those keys. */
    private Completion values(Store.Listing listing) {
        Map<String, Json> values = new TreeMap<>();
        listing.items().forEach((key, item) -> values.put(key, item.value()));
        values.keySet().removeIf(key -> key.startsWith(prefix + "pair/"));
        return Completion.ok(Store.object(values));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("put", "txn"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("final-values").orElseThrow();
    }
}
