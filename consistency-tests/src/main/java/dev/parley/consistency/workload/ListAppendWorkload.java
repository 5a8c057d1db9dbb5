package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Transactions that read lists and append to them, over several keys. Finds partial transactions, lost updates, and appends that took effect twice. */
final class ListAppendWorkload implements Workload {
    static final String GUARANTEE = "transactions over several lists are strictly serializable";

    private static final int STEPS_MAX = 4;

    private final KeyChoice keys;
    private final AtomicLong elements = new AtomicLong();

    ListAppendWorkload(String prefix) {
        this.keys = new KeyChoice(prefix + "/list", 4, 100);
    }

    @Override
    public Call next(int client, Random random) {
        List<Json> steps = new ArrayList<>();
        int count = 1 + random.nextInt(STEPS_MAX);
        for (int i = 0; i < count; i++) {
            Json key = Json.of(keys.next(random));
            steps.add(
                    random.nextBoolean()
                            ? Json.array(Json.of("append"), key, Json.of(elements.incrementAndGet()))
                            : Json.array(Json.of("r"), key, Json.NULL));
        }
        return transaction(steps);
    }

    private static Call transaction(List<Json> steps) {
        return new Call("txn", "", new Json.Array(steps), node -> perform(node, steps));
    }

    private static String key(Json step) {
        return step.items().get(1).asText();
    }

    private static boolean appends(Json step) {
        return step.items().getFirst().asText().equals("append");
    }

    /** Reads all lists at one revision, then writes the longer ones if none of the lists has changed since. */
    private static Completion perform(NodeClient node, List<Json> steps) {
        List<String> keys =
                steps.stream().map(ListAppendWorkload::key).distinct().toList();
        return Store.of(node).getAll(keys).then(new Json.Array(steps), items -> {
            Map<String, Store.Item> found = new LinkedHashMap<>();
            for (int i = 0; i < keys.size(); i++) {
                found.put(keys.get(i), items.get(i));
            }
            return commit(node, steps, found);
        });
    }

    private static Completion commit(NodeClient node, List<Json> steps, Map<String, Store.Item> found) {
        Map<String, List<Json>> lists = new LinkedHashMap<>();
        Map<String, Long> revisions = new LinkedHashMap<>();
        found.forEach((key, item) -> {
            lists.put(key, new ArrayList<>(item.value().items()));
            revisions.put(key, item.revision());
        });
        Map<String, Json> written = new LinkedHashMap<>();
        List<Json> results = new ArrayList<>();
        for (Json step : steps) {
            List<Json> list = lists.computeIfAbsent(key(step), none -> new ArrayList<>());
            if (appends(step)) {
                list.add(step.items().get(2));
                written.put(key(step), new Json.Array(list));
                results.add(step);
            } else {
                results.add(Json.array(Json.of("r"), Json.of(key(step)), new Json.Array(list)));
            }
        }
        if (written.isEmpty()) {
            return Completion.ok(new Json.Array(results));
        }
        Completion completion = Store.of(node).exchange(revisions, written).completion(new Json.Array(steps));
        return switch (completion.type()) {
            case OK -> Completion.ok(new Json.Array(results));
            case INFO -> completion.with("would_be", new Json.Array(results)).with("conditions", revisionsOf(found));
            case INVOKE, FAIL -> completion;
        };
    }

    private static Json revisionsOf(Map<String, Store.Item> found) {
        Map<String, Json> revisions = new LinkedHashMap<>();
        found.forEach((key, item) -> revisions.put(key, Json.of(item.revision())));
        return new Json.Obj(revisions);
    }

    @Override
    public List<Call> lastReads() {
        return keys.used().stream()
                .map(key -> transaction(List.of(Json.array(Json.of("r"), Json.of(key), Json.NULL))))
                .toList();
    }

    /** One of the lists is enough, because a transaction writes all of them or none. */
    @Override
    public Optional<Trace> trace(HistoryEvent unanswered) {
        Json results = unanswered.fields().get("would_be");
        return unanswered.value().items().stream()
                .filter(step -> appends(step) && !results.isNull())
                .findFirst()
                .map(step -> new Trace(
                        key(step),
                        list -> list.items().contains(step.items().get(2)),
                        Trace.Evidence.KEPT,
                        unanswered.fields().get("conditions").get(key(step)).asLong(0),
                        version -> Completion.ok(results)));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(
                new RequiredOperation("txn that appends", (call, completion) -> call.value().items().stream()
                        .anyMatch(ListAppendWorkload::appends)),
                new RequiredOperation("txn that reads", (call, completion) -> !call.value().items().stream()
                        .allMatch(ListAppendWorkload::appends)));
    }

    @Override
    public Checker checker() {
        return Checkers.named("list-append").orElseThrow();
    }
}
