package dev.parley.http.cli.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.parley.http.cli.bench.load.BenchPlan.Workload;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the requests of one plan. Confined to one thread, but for the counter of a fill, which all share. */
final class Requests {
    private static final int POOL_BYTES = 1 << 16;
    private static final String KEY_PREFIX = "bench/";

    /** Of one transaction, where --max-txn-ops says nothing else. */
    private static final int ETCD_OPERATIONS_MAX = 128;

    private static final Pattern TOKEN = Pattern.compile("\"token\":(\\d+)");
    private static final Pattern LOCK_KEY = Pattern.compile("\"key\":\"([^\"]+)\"");

    private final BenchPlan plan;
    private final SplittableRandom random;
    private final AtomicInteger filled;
    private final String lockPrefix;
    private final byte[] pool;

    /** What every request begins with. */
    private final String common;

    /** @param run names the run, since a lock that was held at the end of one stays held for a minute */
    Requests(BenchPlan plan, SplittableRandom random, AtomicInteger filled, long run) {
        lockPrefix = "bench-" + Long.toHexString(run) + "-";
        this.plan = plan;
        this.random = random;
        this.filled = filled;
        var first = plan.targets().getFirst();
        common = "Host: " + first.getHostString() + ":" + first.getPort() + "\r\n"
                + plan.access().header();
        pool = new byte[POOL_BYTES + plan.valueBytes()];
        for (int i = 0; i < pool.length; i++) {
            pool[i] = (byte) ('a' + random.nextInt(26));
        }
    }

    /** @return false when there is nothing left to do, which only a fill can say */
    boolean hasNext() {
        return plan.workload() != BenchPlan.Workload.FILL || filled.get() < plan.keys();
    }

    Outgoing next() {
        return switch (plan.workload()) {
            case PUT -> put(random.nextInt(plan.keys()));
            case GET -> get(random.nextInt(plan.keys()), false);
            case GET_STALE -> get(random.nextInt(plan.keys()), true);
            case MIXED ->
                random.nextInt(100) < plan.readPercent()
                        ? get(random.nextInt(plan.keys()), false)
                        : put(random.nextInt(plan.keys()));
            case LOCK -> lock(lockPrefix + random.nextInt(Math.max(1, plan.connections() / Workload.CLIENTS_PER_LOCK)));
            case EVENTS, KUBERNETES, FLEET ->
                throw new IllegalStateException(plan.workload() + " makes its own requests");
            case FILL -> put(filled.getAndIncrement() % plan.keys());
            case BULK ->
                switch (plan.protocol()) {
                    case PARLEY -> new BulkRequest(common, plan.linesPerBulk(), this);
                    case ETCD, GRPC -> transaction(Math.min(plan.linesPerBulk(), ETCD_OPERATIONS_MAX));
                };
        };
    }

    /** What comes nearest to a bulk request. A key may stand only once in it. */
    private Outgoing transaction(int puts) {
        int first = random.nextInt(plan.keys());
        String operations = IntStream.range(0, Math.min(puts, plan.keys()))
                .mapToObj(i -> "{\"requestPut\":" + etcdPut((first + i) % plan.keys()) + "}")
                .collect(Collectors.joining(","));
        return json("/v3/kv/txn", "{\"success\":[" + operations + "]}", Math.min(puts, plan.keys()));
    }

    private Outgoing put(int key) {
        return switch (plan.protocol()) {
            case PARLEY -> {
                byte[] value = value();
                yield message(
                        "PUT /v1/kv/" + key(key),
                        "Content-Type: application/octet-stream\r\nContent-Length: " + value.length + "\r\n",
                        value,
                        1);
            }
            case ETCD, GRPC -> json("/v3/kv/put", etcdPut(key), 1);
        };
    }

    /** The key of the next call by gRPC. */
    ByteString nextKey() {
        boolean isFill = plan.workload() == Workload.FILL;
        return ByteString.copyFromUtf8(
                key(isFill ? filled.getAndIncrement() % plan.keys() : random.nextInt(plan.keys())));
    }

    ByteString nextValue() {
        return UnsafeByteOperations.unsafeWrap(pool, random.nextInt(POOL_BYTES), plan.valueBytes());
    }

    private String etcdPut(int key) {
        return "{\"key\":\"" + etcdKey(key) + "\",\"value\":\"" + base64(value()) + "\"}";
    }

    private static String etcdKey(int key) {
        return base64(key(key).getBytes(StandardCharsets.ISO_8859_1));
    }

    private Outgoing get(int key, boolean stale) {
        return switch (plan.protocol()) {
            case PARLEY -> message("GET /v1/kv/" + key(key) + (stale ? "?consistency=stale" : ""), "", new byte[0], 1);
            case ETCD, GRPC ->
                json(
                        "/v3/kv/range",
                        "{\"key\":\"" + etcdKey(key) + "\"" + (stale ? ",\"serializable\":true" : "") + "}",
                        1);
        };
    }

    /** Acquires and then releases; the owner is new each time, as a repetition would be taken for the same request. */
    private Outgoing lock(String name) {
        return switch (plan.protocol()) {
            case PARLEY -> {
                String wanted =
                        "{\"owner\":\"" + Long.toHexString(random.nextLong()) + "\",\"ttl\":\"1m\",\"wait\":\"1m\"}";
                yield new Outgoing.First(
                        json("/v1/locks/" + name, wanted, 1).piece(),
                        1,
                        granted -> message(
                                "DELETE /v1/locks/" + name + "/holders/" + find(TOKEN, granted), "", new byte[0], 0));
            }
            case ETCD, GRPC -> {
                String wanted = "{\"name\":\"" + base64(name.getBytes(StandardCharsets.ISO_8859_1)) + "\"}";
                yield new Outgoing.First(
                        json("/v3/lock/lock", wanted, 1).piece(),
                        1,
                        granted -> json("/v3/lock/unlock", "{\"key\":\"" + find(LOCK_KEY, granted) + "\"}", 0));
            }
        };
    }

    private static String find(Pattern pattern, String answer) {
        Matcher found = pattern.matcher(answer);
        if (!found.find()) {
            throw new IllegalStateException(
                    "the response that granted the lock does not identify the holder: " + answer);
        }
        return found.group(1);
    }

    /** Asks for all events of what is put. */
    Outgoing watch() {
        return switch (plan.protocol()) {
            case PARLEY ->
                message("GET /v1/watch?prefix=" + KEY_PREFIX, "Accept: text/event-stream\r\n", new byte[0], 0);
            case ETCD, GRPC -> {
                byte[] end = KEY_PREFIX.getBytes(StandardCharsets.ISO_8859_1);
                end[end.length - 1]++;
                String range = "\"key\":\"" + base64(KEY_PREFIX.getBytes(StandardCharsets.ISO_8859_1))
                        + "\",\"range_end\":\"" + base64(end) + "\"";
                yield json("/v3/watch", "{\"create_request\":{" + range + "}}", 0);
            }
        };
    }

    private Outgoing json(String path, String json, int operations) {
        byte[] body = json.getBytes(StandardCharsets.ISO_8859_1);
        return message(
                "POST " + path,
                "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n",
                body,
                operations);
    }

    private Outgoing message(String line, String headers, byte[] body, int operations) {
        byte[] head = (line + " HTTP/1.1\r\n" + common + headers + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.allocate(head.length + body.length);
        bytes.put(head).put(body).flip();
        return new Outgoing.Whole(bytes, operations);
    }

    /** One line of a bulk request, ready to send. */
    String bulkLine() {
        return "{\"put\":{\"key\":\"" + key(random.nextInt(plan.keys())) + "\",\"value\":\""
                + new String(value(), StandardCharsets.ISO_8859_1) + "\"}}\n";
    }

    private static String key(int number) {
        String digits = Integer.toString(number);
        return KEY_PREFIX + "0".repeat(9 - digits.length()) + digits;
    }

    private byte[] value() {
        int start = random.nextInt(POOL_BYTES);
        return java.util.Arrays.copyOfRange(pool, start, start + plan.valueBytes());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
