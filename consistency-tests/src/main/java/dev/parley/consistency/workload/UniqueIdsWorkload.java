package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Random;

/** Takes the revisions of writes as ids. No two writes may ever have the same one. */
final class UniqueIdsWorkload implements Workload {
    static final String GUARANTEE = "no two writes get the same revision";

    private final String prefix;

    UniqueIdsWorkload(String prefix) {
        this.prefix = prefix + "/ids/";
    }

    @Override
    public Call next(int client, Random random) {
        return generate(prefix + client);
    }

    private static Call generate(String key) {
        return new Call("generate", "", Json.NULL, node -> generated(node, key));
    }

    private static Completion generated(NodeClient node, String key) {
        Store.Written written = Store.of(node).put(key, Json.of(1));
        return written.completion(written.revision());
    }

    @Override
    public List<Call> lastReads() {
        return List.of(generate(prefix + "last"));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("generate"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("unique-ids").orElseThrow();
    }
}
