package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes at random moments, each to a key of its own, and reads nothing until the end. Finds the one acknowledged write that is missing among very many.
 */
public final class ManyWritesWorkload implements Workload {
    private static final Duration PAUSE_MAX = Duration.ofMillis(300);

    private final String prefix;
    private final AtomicLong elements = new AtomicLong();

    public ManyWritesWorkload(String prefix) {
        this.prefix = prefix + "/many/";
    }

    @Override
    public Call next(int client, Random random) {
        LockSupport.parkNanos((long) (PAUSE_MAX.toNanos() * random.nextDouble()));
        Json element = Json.of(elements.incrementAndGet());
        return new Call("add", "", element, node -> Store.of(node)
                .put(prefix + element.text(), element)
                .completion(element));
    }

    @Override
    public List<Call> lastReads() {
        return List.of(new Call("read", "", Json.NULL, node -> Store.of(node)
                .list(prefix)
                .then(listing -> Completion.ok(SetWorkload.elements(listing)))));
    }

    @Override
    public String guarantee() {
        return "no acknowledged write is lost";
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("add"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("set-full").orElseThrow();
    }
}
