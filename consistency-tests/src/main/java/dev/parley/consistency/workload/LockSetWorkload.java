package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.SetFullChecker;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A set in one value that is read and written back under a lock and its fence, without any condition. Some clients pause past their lease between the two.
 * Finds elements that such a client overwrites.
 */
final class LockSetWorkload implements Workload {
    static final String GUARANTEE = "no element is lost in a set that clients change under a lock";

    private final KeyChoice sets;
    private final AtomicLong elements = new AtomicLong();

    LockSetWorkload(String prefix) {
        this.sets = new KeyChoice(prefix + "/lock-set", 2, 100);
    }

    @Override
    public Call next(int client, Random random) {
        String set = sets.next(random);
        if (random.nextInt(4) == 0) {
            return read(set);
        }
        long element = elements.incrementAndGet();
        boolean pauses = random.nextInt(5) == 0;
        return new Call("add", set, Json.of(element), node -> add(node, set, Json.of(element), pauses, random));
    }

    private static Completion add(NodeClient node, String set, Json element, boolean pauses, Random random) {
        Optional<Store.Hold> held = Store.of(node).lock(set.replace('/', '-'), "c" + element.text());
        if (held.isEmpty()) {
            return Completion.fail(element, "not acquired");
        }
        Completion completion = Store.of(node).get(set).then(element, item -> {
            if (pauses) {
                held.get().outlast(random);
            }
            List<Json> all = new ArrayList<>(item.value().items());
            all.add(element);
            return held.get().put(set, new Json.Array(all)).completion(element);
        });
        held.get().release();
        return completion;
    }

    private static Call read(String set) {
        return new Call("read", set, Json.NULL, node -> Store.of(node)
                .get(set)
                .then(item -> Completion.ok(new Json.Array(item.value().items()))));
    }

    @Override
    public List<Call> lastReads() {
        return sets.used().stream().map(LockSetWorkload::read).toList();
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
        Checker linearizable = Checkers.named("set").orElseThrow();
        // While nodes are down, there are sets to which nothing is added successfully.
        Checker elementwise = new SetFullChecker(true, true);
        return (history, limits) -> linearizable.check(history, limits).and(elementwise.check(history, limits));
    }
}
