package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Writes keys, deletes them soon after, and reads them again and again. Finds deleted keys that come back. The first tables are so large that merges of the
 * later ones leave them out.
 */
public final class DeletionsWorkload implements Workload {
    private static final int LARGE_KEYS = 48;
    private static final int LARGE_BYTES = 32_000;
    /** A key is deleted after so many others were written, and read while it is among the last ones deleted. */
    private static final int WRITTEN_BEFORE = 40;

    private static final int READ_BACK = 60;

    private final String prefix;
    private final AtomicLong turns = new AtomicLong();

    public DeletionsWorkload(String prefix) {
        this.prefix = prefix + "/deletions/";
    }

    @Override
    public boolean prepare(List<NodeClient> nodes) {
        Json value = Json.of("x".repeat(LARGE_BYTES));
        return IntStream.range(0, LARGE_KEYS).allMatch(number -> Store.of(nodes.getFirst())
                .put(prefix + "large/" + number, value)
                .isDone());
    }

    private String key(long number) {
        return prefix + number;
    }

    /** In turn: writes the next key, deletes an older one, and reads one that is deleted already. */
    @Override
    public Call next(int client, Random random) {
        long turn = turns.getAndIncrement();
        long newest = turn / 3;
        long oldest = newest - WRITTEN_BEFORE;
        if (turn % 3 == 0) {
            return write(key(newest));
        }
        if (oldest < 0) {
            return RegisterWorkload.read(key(random.nextLong(newest + 1)));
        }
        return turn % 3 == 1
                ? delete(key(oldest))
                : RegisterWorkload.read(key(Math.max(0, oldest - random.nextInt(READ_BACK))));
    }

    private static Call write(String key) {
        Json value = Json.of(1);
        return new Call(
                "write", key, value, node -> Store.of(node).put(key, value).completion(value));
    }

    private static Call delete(String key) {
        return new Call(
                "write", key, Json.NULL, node -> Store.of(node).delete(key).completion(Json.NULL));
    }

    @Override
    public List<Call> lastReads() {
        long newest = turns.get() / 3;
        return LongStream.rangeClosed(Math.max(0, newest - 2 * READ_BACK), newest)
                .mapToObj(number -> RegisterWorkload.read(key(number)))
                .toList();
    }

    @Override
    public String guarantee() {
        return "a deleted key never comes back";
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("write"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("register").orElseThrow();
    }
}
