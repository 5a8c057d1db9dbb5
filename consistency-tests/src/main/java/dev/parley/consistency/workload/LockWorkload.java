package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients acquire a lock, write what it protects under its fence, and release it. Some pause past their lease in the middle and then write on. Finds accepted
 * writes of former holders, and locks that two clients hold at once.
 */
final class LockWorkload implements Workload {
    static final String GUARANTEE = "writes from a previous holder of a lock are rejected";

    private static final int LOCKS = 3;

    private final String prefix;
    private final AtomicLong owners = new AtomicLong();

    LockWorkload(String prefix) {
        this.prefix = prefix + "/lock/";
    }

    @Override
    public Call next(int client, Random random) {
        String key = prefix + random.nextInt(LOCKS);
        String owner = "c" + client + "-" + owners.incrementAndGet();
        boolean pauses = random.nextInt(4) == 0;
        return new Call("hold", key, Json.of(owner), node -> hold(node, key, owner, pauses, random));
    }

    private static Completion hold(NodeClient node, String key, String owner, boolean pauses, Random random) {
        Optional<Store.Hold> held = Store.of(node).lock(key.replace('/', '-'), owner);
        if (held.isEmpty()) {
            return Completion.fail(Json.of(owner), "not acquired");
        }
        return Completion.ok(new Json.Obj(writeAndRelease(held.get(), key, owner, pauses, random)));
    }

    /** Writes three times under the fence, and returns the result of the hold, to which the caller may add fields. */
    static Map<String, Json> writeAndRelease(Store.Hold held, String key, String owner, boolean pauses, Random random) {
        List<Json> revisions = new ArrayList<>();
        for (int write = 0; write < 3; write++) {
            if (pauses && write == 1) {
                held.outlast(random);
            }
            Store.Written written = held.put(key, Json.of(owner + "." + write));
            if (written.isDone()) {
                revisions.add(written.revision());
            }
        }
        Map<String, Json> result = new LinkedHashMap<>();
        result.put("held", held.heldUntilNow());
        held.release();
        result.put("token", Json.of(held.token()));
        result.put("revisions", new Json.Array(revisions));
        return result;
    }

    @Override
    public List<Call> lastReads() {
        return List.of();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("hold"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("fenced-writes").orElseThrow();
    }
}
