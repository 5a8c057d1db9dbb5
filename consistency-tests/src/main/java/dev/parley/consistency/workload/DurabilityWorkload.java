package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.DurabilityChecker;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes without a pause, for runs that go on for long. Most keys are written once and never again; the others are written again and again, each time until it
 * is acknowledged, through one node after the other under one {@code Idempotency-Key}. The checker needs time in proportion to the history only.
 */
public final class DurabilityWorkload implements Workload {
    private static final Duration ACKNOWLEDGED_WITHIN = Duration.ofSeconds(60);
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMillis(60);

    private final String prefix;
    private final int valueBytes;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLongArray counts = new AtomicLongArray(64);
    private volatile String newest = "";
    private volatile List<NodeClient> nodes = List.of();
    private volatile int directory;

    /** @param valueBytes how long values are, about */
    public DurabilityWorkload(String prefix, int valueBytes) {
        this.prefix = prefix + "/durable/";
        this.valueBytes = valueBytes;
    }

    /** From now on keys are written to a directory of their own, so that only the newest ones have to be listed one by one. */
    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        directory++;
        newest = "";
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        String known = newest;
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> count(client % counts.length());
            case 4, 5, 6 -> known.isEmpty() ? put() : get(known);
            default -> put();
        };
    }

    private Call put() {
        String key = directory(directory) + numbers.incrementAndGet();
        return new Call("put", key, Json.NULL, node -> {
            Reply reply = node.send("PUT", NodeClient.key(key), Map.of(), value(key));
            if (reply.effect() == Reply.Effect.DONE) {
                newest = key;
            }
            return Completion.ofWrite(reply, Json.NULL, "revision");
        });
    }

    private String directory(int number) {
        return prefix + "once/" + String.format("%03d/", number);
    }

    private String value(String key) {
        return key + "/".repeat(Math.max(0, valueBytes - key.length()));
    }

    private Call count(int counter) {
        String key = prefix + "counted/" + counter;
        return new Call("count", key, Json.NULL, node -> {
            long number = counts.incrementAndGet(counter);
            Map<String, String> headers = Map.of("Idempotency-Key", key.replace('/', '-') + "-" + number);
            long end = System.nanoTime() + ACKNOWLEDGED_WITHIN.toNanos();
            Reply reply = new Reply.Lost(false, "not sent");
            for (int turn = nodes.indexOf(node); System.nanoTime() - end < 0; turn++) {
                reply = nodes.get(turn % nodes.size()).send("PUT", NodeClient.key(key), headers, value(key));
                if (reply.success() || reply.status() == 422) {
                    Completion completion = Completion.ofWrite(reply, Json.NULL);
                    return reply.header("idempotent-replay").isPresent()
                            ? completion.with("replayed", Json.of(true))
                            : completion;
                }
                LockSupport.parkNanos(PAUSE_AFTER_REFUSAL.toNanos());
            }
            return Completion.unknown(Json.NULL, reply.describe());
        });
    }

    private Call get(String key) {
        return new Call("get", key, Json.NULL, node -> {
            Reply reply = node.send("GET", NodeClient.key(key));
            return switch (reply.status()) {
                case 200 -> Completion.ok(Json.of(reply.text().equals(value(key)) ? "right" : "wrong"));
                case 404 -> Completion.ok(Json.of("missing"));
                default -> Completion.readFailed(reply);
            };
        });
    }

    /** The newest directory and the counted keys are listed; of the earlier directories every node says how many keys they have. */
    @Override
    public List<Call> lastReads() {
        List<Call> calls = new ArrayList<>(List.of(list(directory(directory)), list(prefix + "counted/")));
        for (int earlier = 1; earlier < directory; earlier++) {
            calls.add(total(directory(earlier)));
        }
        return calls;
    }

    private Call list(String keys) {
        return new Call("list", keys, Json.NULL, node -> {
            Pages pages = Pages.read(node, "/v1/kv?prefix=" + NodeClient.encode(keys), "after");
            Map<String, Json> found = new LinkedHashMap<>();
            for (Json item : pages.items()) {
                String key = item.get("key").asText();
                boolean right = item.get("value").equals(Json.of(value(key)));
                found.put(key, Json.array(item.get("mod_revision"), item.get("version"), Json.of(right)));
            }
            return pages.complete() ? Completion.ok(new Json.Obj(found)) : Completion.readFailed(pages.last());
        });
    }

    private static Call total(String keys) {
        return new Call("total", keys, Json.NULL, node -> {
            Reply reply = node.send("GET", "/v1/kv?count_only=true&prefix=" + NodeClient.encode(keys));
            return reply.status() == 200 ? Completion.ok(reply.member("count")) : Completion.readFailed(reply);
        });
    }

    @Override
    public String guarantee() {
        return "no acknowledged write is lost or applied twice";
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("put"), RequiredOperation.named("get"));
    }

    @Override
    public Checker checker() {
        return new DurabilityChecker();
    }
}
