package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Candidates are elected, write under the fence of their term, and resign. Some pause past their lease while they lead, and then write on. Other clients ask
 * who leads. Finds two leaders at once, leaders out of order, and accepted writes of former leaders.
 */
final class ElectionWorkload implements Workload {
    static final String GUARANTEE = "there is one leader at a time, and clients see leaders in order";

    private static final int ELECTIONS = 3;

    private final String prefix;
    private final AtomicLong candidates = new AtomicLong();

    ElectionWorkload(String prefix) {
        this.prefix = prefix + "/election/";
    }

    @Override
    public Call next(int client, Random random) {
        String key = prefix + random.nextInt(ELECTIONS);
        if (random.nextInt(3) > 0) {
            return leader(key);
        }
        String candidate = "c" + client + "-" + candidates.incrementAndGet();
        boolean pauses = random.nextInt(5) == 0;
        return new Call("hold", key, Json.of(candidate), node -> hold(node, key, candidate, pauses, random));
    }

    private static String name(String key) {
        return key.replace('/', '-');
    }

    private static Completion hold(NodeClient node, String key, String candidate, boolean pauses, Random random) {
        Optional<Store.Hold> term = Lease.stand(node, name(key), candidate);
        if (term.isEmpty()) {
            return Completion.fail(Json.of(candidate), "not elected");
        }
        List<Json> revisions = new ArrayList<>();
        for (int write = 0; write < 2; write++) {
            if (pauses && write == 1) {
                term.get().outlast(random);
            }
            Store.Written written = term.get().put(key, Json.of(candidate + "." + write));
            if (written.isDone()) {
                revisions.add(written.revision());
            }
        }
        Map<String, Json> result = new LinkedHashMap<>();
        result.put("held", term.get().heldUntilNow());
        boolean resigned = term.get().release();
        result.put("candidate", Json.of(candidate));
        result.put("token", Json.of(term.get().token()));
        result.put("revisions", new Json.Array(revisions));
        result.put("resigned", Json.of(resigned));
        return Completion.ok(new Json.Obj(result));
    }

    private static Call leader(String key) {
        return new Call("leader", key, Json.NULL, node -> {
            Reply reply = node.send("GET", "/v1/elections/" + name(key));
            if (reply.status() != 200 && reply.status() != 404) {
                return Completion.readFailed(reply);
            }
            Json leader = reply.member("leader");
            return Completion.ok(
                    leader.isNull()
                            ? leader
                            : Store.object(Map.of("candidate", leader.get("candidate"), "token", leader.get("token"))));
        });
    }

    @Override
    public List<Call> lastReads() {
        return IntStream.range(0, ELECTIONS)
                .mapToObj(number -> leader(prefix + number))
                .toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("hold"), RequiredOperation.named("leader"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("elections").orElseThrow();
    }
}
