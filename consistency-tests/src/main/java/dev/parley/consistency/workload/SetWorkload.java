package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.SetFullChecker;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Unique elements, each a key of its own, which are read by lists. Finds acknowledged writes that are lost, and stale lists. */
final class SetWorkload implements Workload {
    static final String GUARANTEE = "no acknowledged element of a set is lost, and no list is stale";

    private final KeyChoice sets;
    private final AtomicLong elements = new AtomicLong();

    SetWorkload(String prefix) {
        this.sets = new KeyChoice(prefix + "/set", 1, 400);
    }

    @Override
    public Call next(int client, Random random) {
        String set = sets.next(random);
        if (random.nextInt(5) == 0) {
            return read(set);
        }
        Json element = Json.of(elements.incrementAndGet());
        String key = set + "/" + element.text();
        Optional<Duration> timeout = random.nextInt(3) == 0 ? Optional.of(shortTimeout(random)) : Optional.empty();
        return new Call(
                "add", set, element, node -> timeout.map(limit -> Store.of(node).putWithin(limit, key, element))
                        .orElseGet(() -> Store.of(node).put(key, element))
                        .completion(element));
    }

    /**
     * By default, the client gives up as early as the node, and never learns what the node says about a write that ran out of time. These
     * timeouts, from 250 ms to 4 s, end in every phase of a failover.
     */
    private static Duration shortTimeout(Random random) {
        return Duration.ofMillis((long) (250 * Math.pow(16, random.nextDouble())));
    }

    static Call read(String set) {
        return new Call("read", set, Json.NULL, node -> Store.of(node)
                .list(set + "/")
                .then(listing -> Completion.ok(elements(listing)).with("revision", Json.of(listing.revision()))));
    }

    static Json elements(Store.Listing listing) {
        return new Json.Array(
                listing.items().values().stream().map(Store.Item::value).toList());
    }

    @Override
    public List<Call> lastReads() {
        return sets.used().stream().map(SetWorkload::read).toList();
    }

    @Override
    public Optional<Trace> trace(HistoryEvent unanswered) {
        Json element = unanswered.value();
        return Optional.of(Trace.ofValue(unanswered.key() + "/" + element.text(), element, 0));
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
