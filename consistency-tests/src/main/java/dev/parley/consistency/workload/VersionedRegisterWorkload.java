package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** As the workload {@code register}, with unique values and with the version and revision of every answer. Finds wrong revisions as well. */
final class VersionedRegisterWorkload implements Workload {
    static final String GUARANTEE =
            "single keys are linearizable, including the version and revision of every response";

    private final KeyChoice keys;
    private final AtomicLong values = new AtomicLong();

    VersionedRegisterWorkload(String prefix) {
        this.keys = new KeyChoice(prefix + "/versioned", 4, 150);
    }

    @Override
    public Call next(int client, Random random) {
        String key = keys.next(random);
        int kind = client % 4 == 3 ? 0 : random.nextInt(4);
        return switch (kind) {
            case 0, 1 -> random.nextInt(3) == 0 ? read(key, store -> store.snapshot(List.of(key))) : read(key);
            case 2 -> {
                Json value = Json.of(values.incrementAndGet());
                yield new Call("write", key, value, node -> Store.of(node)
                        .put(key, value)
                        .numbered(value));
            }
            default -> {
                Json value = Json.of(values.incrementAndGet());
                yield new Call("write", key, value, node -> exchange(node, key, value));
            }
        };
    }

    private static Call read(String key) {
        return read(key, store -> store.snapshot(key));
    }

    /** @param request a plain read, or a transaction that only reads */
    private static Call read(String key, Function<Store, Store.Read<Store.Listing>> request) {
        return new Call(
                "read", key, Json.NULL, node -> request.apply(Store.of(node)).then(snapshot -> {
                    Store.Item item = snapshot.item(key);
                    return Completion.ok(item.value())
                            .with("revision", Json.of(item.revision()))
                            .with("version", Json.of(item.version()))
                            .with("store_revision", Json.of(snapshot.revision()));
                }));
    }

    /** Writes on condition of the revision that was just read. For the model this is a write that happened or did not. */
    private static Completion exchange(NodeClient node, String key, Json value) {
        Store store = Store.of(node);
        return store.get(key).then(value, item -> store.exchange(key, item, value)
                .numbered(value)
                .with("condition", Json.of(item.revision())));
    }

    @Override
    public List<Call> lastReads() {
        return keys.used().stream().map(VersionedRegisterWorkload::read).toList();
    }

    @Override
    public Optional<Trace> trace(HistoryEvent unanswered) {
        long base = unanswered.fields().get("condition").asLong(0);
        return Optional.of(Trace.ofValue(unanswered.key(), unanswered.value(), base));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("versioned-register").orElseThrow();
    }
}
