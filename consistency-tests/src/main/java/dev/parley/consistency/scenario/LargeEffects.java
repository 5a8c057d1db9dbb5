package dev.parley.consistency.scenario;

import dev.parley.consistency.client.EtcdMessages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.scenario.Crowd.Burst;
import dev.parley.consistency.scenario.Crowd.Request;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Small, legal requests that make the nodes read, change or check a lot. Each method prepares its data, sends its bursts, checks their effects,
 * and deletes what is large.
 *
 * @param prefix begins the names of everything that this round creates
 */
record LargeEffects(TestContext context, Crowd crowd, String prefix) {
    private static final int CATALOG_KEYS = 1_000;
    private static final int CATALOG_VALUE_BYTES = 3_000;

    /** Such a response can still be remembered, and those of all clients exceed the 64 MiB that the cluster remembers. */
    private static final int REMEMBERED_KEYS = 75;

    private static final int RESTORED_KEYS = 15;
    private static final int RESTORED_VALUE_BYTES = 1_000_000;
    private static final int RESTORED_VERSIONS = 3;
    private static final int KEYS_PER_LEASE = 9_000;
    private static final String LONG_SUFFIX = "/" + "k".repeat(980);
    private static final int PATHS_PER_ROLLOUT = 10_000;
    private static final int SCHEMA_CLIENTS = 6;
    private static final int SCHEMA_TYPES = 12;
    private static final int CONSTANTS = 250;
    private static final int WRONG_VALUES = 10_000;

    void loadCatalog() {
        crowd.load(CATALOG_KEYS, key -> put("catalog/" + key, randomText(CATALOG_VALUE_BYTES)));
    }

    /** Each transaction puts a key and reads 3 MB. A quarter of the clients use etcd's API, or three quarters if {@code mostlyEtcd}. */
    void transactions(boolean mostlyEtcd) {
        Burst burst = crowd.burst(
                "transactions",
                Crowd.CLIENTS,
                client -> (client % 4 == 0) == mostlyEtcd
                        ? transaction("joined/" + client, CATALOG_KEYS)
                        : etcdTransaction("joined/" + client));
        expectReadsAndPuts(burst, CATALOG_KEYS, "joined/");
    }

    /**
     * The cluster must forget some responses, and then every client repeats its request. The digests do not cover remembered responses, but a
     * node that has forgotten other ones than its peers now applies other requests.
     */
    void rememberedTransactions() {
        IntFunction<Request> requests =
                client -> transaction("remembered/" + client, REMEMBERED_KEYS).withIdempotencyKey(prefix + client);
        Burst first = crowd.burst("transactions with an Idempotency-Key", Crowd.CLIENTS, requests);
        expectReadsAndPuts(first, REMEMBERED_KEYS, "remembered/");
        expectReads(crowd.burst("repeated transactions", Crowd.CLIENTS, requests), REMEMBERED_KEYS);
        if (list("remembered/").stream().allMatch(item -> item.get("version").asLong(0) == 1)) {
            throw new ClusterException("the cluster forgot none of the responses");
        }
    }

    private Request transaction(String key, int keysRead) {
        return new Request("POST", "/v1/txn", """
                {"success":[{"put":{%s}},{"range":{"prefix":"%scatalog/","limit":%d}}]}
                """.formatted(put(key, "x"), prefix, keysRead));
    }

    private Request etcdTransaction(String key) {
        return new Request("POST", "/v3/kv/txn", """
                {"success":[{"request_put":{"key":%s}},{"request_range":{"key":%s,"range_end":%s}}]}
                """.formatted(etcdKey(key), etcdKey("catalog/"), etcdKey("catalog0")));
    }

    private String etcdKey(String key) {
        return EtcdMessages.bytes(prefix + key).text();
    }

    private void expectReadsAndPuts(Burst burst, int keysRead, String directory) {
        expectReads(burst, keysRead);
        Set<String> keys =
                list(directory).stream().map(item -> item.get("key").asText()).collect(Collectors.toSet());
        crowd.expectEffects(burst, client -> keys.contains(prefix + directory + client));
    }

    private void expectReads(Burst burst, int keysRead) {
        if (burst.count(response -> response.reply().success() && response.bytes() < keysRead * CATALOG_VALUE_BYTES)
                > 0) {
            context.reportViolation(
                    "wrong-response", "A response to the " + burst.name() + " lacks values that the request read.");
        }
    }

    /** Each restore rewrites 15 MB, unless the one before it has restored the same version. */
    void restores(int clients) {
        long[] revisions = new long[RESTORED_VERSIONS];
        for (int version = 0; version < RESTORED_VERSIONS; version++) {
            crowd.load(RESTORED_KEYS, key -> put("restored/" + key, randomText(RESTORED_VALUE_BYTES)));
            revisions[version] = revision();
        }
        long before = versions("restored/");
        try (var watch = new CountingWatch(context, prefix + "restored/", revision())) {
            Burst burst = crowd.burst(
                    "restores", clients, client -> restore("restored/", revisions[client % RESTORED_VERSIONS]));
            long acknowledged = burst.responses().stream()
                    .filter(response -> response.reply().success())
                    .mapToLong(response -> response.reply().member("restored").asLong(0))
                    .sum();
            long inDoubt = RESTORED_KEYS * burst.count(response -> response.effect() == Reply.Effect.UNKNOWN);
            long written = versions("restored/") - before;
            if (written < acknowledged || written > acknowledged + inDoubt) {
                context.reportViolation(
                        written < acknowledged ? "lost-write" : "refused-write-happened",
                        "The restores wrote " + written + " keys, but acknowledged " + acknowledged + " and left "
                                + inDoubt + " in doubt.");
            }
            watch.expectBalance(written);
        }
        delete("restored/");
    }

    private Request restore(String directory, long revision) {
        return new Request(
                "POST", "/v1/restore", "{\"prefix\":\"" + prefix + directory + "\",\"revision\":" + revision + "}");
    }

    private long versions(String directory) {
        return list(directory).stream()
                .mapToLong(item -> item.get("version").asLong(0))
                .sum();
    }

    /** Leases with many long keys end together, by expiry or revocation. Their keys are then restored, and deleted as ranges. */
    void leases(int count, boolean expire) {
        List<String> ids = expire ? leasesAboutToExpire(count) : lastingLeases(count);
        long loaded = revision();
        try (var watch = new CountingWatch(context, prefix + "claimed/", loaded)) {
            if (!expire) {
                Burst revocations = crowd.burst(
                        "revocations", count, lease -> new Request("DELETE", "/v1/leases/" + ids.get(lease), ""));
                crowd.expectEffects(revocations, lease -> count(claimedBy(lease)) == 0);
                delete("claimed/");
            }
            crowd.await("the end of the leases", () -> Optional.of(count("claimed/"))
                    .filter(keys -> keys == 0));
            Burst restores = crowd.burst("restores of long keys", count, lease -> restore(claimedBy(lease), loaded));
            crowd.expectEffects(restores, lease -> count(claimedBy(lease)) == KEYS_PER_LEASE);
            List<String> restored = IntStream.range(0, count)
                    .filter(lease -> restores.responses().get(lease).reply().success())
                    .mapToObj(LargeEffects::claimedBy)
                    .toList();
            Burst deletions = crowd.burst(
                    "range deletions",
                    restored.size(),
                    client -> new Request("DELETE", "/v1/kv?prefix=" + prefix + restored.get(client), ""));
            crowd.expectEffects(deletions, client -> count(restored.get(client)) == 0);
            delete("claimed/");
            watch.expectBalance((long) -count * KEYS_PER_LEASE);
        }
    }

    private List<String> leasesAboutToExpire(int count) {
        try (var leases = new RenewedLeases(context, crowd, count)) {
            return attachKeys(leases.ids());
        }
    }

    private List<String> lastingLeases(int count) {
        return attachKeys(IntStream.range(0, count)
                .mapToObj(lease -> crowd.write("POST", "/v1/leases", "{\"ttl\":\"1h\"}")
                        .get("id")
                        .asText())
                .toList());
    }

    private List<String> attachKeys(List<String> leases) {
        IntStream.range(0, leases.size())
                .forEach(lease -> crowd.load(
                        KEYS_PER_LEASE,
                        key -> put(claimedBy(lease) + key + LONG_SUFFIX, "1") + ",\"lease\":\"" + leases.get(lease)
                                + "\""));
        return leases;
    }

    private static String claimedBy(int lease) {
        return "claimed/" + lease + "/";
    }

    /** Clients of one service report while other services roll out 10,000 paths each. Then those roll-outs are aborted together. */
    void reportsBesideRollouts(int count) {
        List<String> rollouts =
                IntStream.range(0, count).mapToObj(this::startRollout).toList();
        String layer = prefix + "billing/prod/";
        long revision = crowd.write("PUT", "/v1/config/" + layer + "pool", "5")
                .get("revision")
                .asLong(0);
        Burst reports = crowd.burst(
                "reports",
                Crowd.CLIENTS,
                client -> new Request("POST", "/v1/config-acks", """
                {"client":"%s","prefix":"%s","revision":%d,"status":"applied"}
                """.formatted(prefix + client, layer, revision)));
        Set<String> reported = crowd.read("/v1/config-acks?limit=1000&prefix=" + layer).get("items").items().stream()
                .map(report -> report.get("client").asText())
                .collect(Collectors.toSet());
        crowd.expectEffects(reports, client -> reported.contains(prefix + client));
        Burst aborts = crowd.burst("aborts", count, client -> new Request("POST", rollouts.get(client) + ":abort", ""));
        crowd.expectEffects(
                aborts,
                client -> crowd.read(rollouts.get(client)).get("state").asText().equals("aborted"));
    }

    /** Returns the path of the new roll-out. */
    private String startRollout(int service) {
        String changes = joined(
                PATHS_PER_ROLLOUT,
                path -> "{\"path\":\"" + prefix + "shop" + service + "/prod/label-" + path + "\",\"value\":1}");
        Json rollout = crowd.write("POST", "/v1/config-rollouts", """
                {"changes":[%s],"stages":[{"percent":10,"for":"1h"},{"percent":100,"for":"1h"}]}
                """.formatted(changes));
        return "/v1/config-rollouts/" + rollout.get("id").asText();
    }

    /** Every type of the schema refers to all the others. A node may attach such a schema, or refuse it. */
    void recursiveSchemas() {
        String properties =
                joined(SCHEMA_TYPES, type -> "\"type" + type + "\":{\"$ref\":\"#/$defs/type" + type + "\"}");
        String types = joined(
                SCHEMA_TYPES, type -> "\"type" + type + "\":{\"type\":\"object\",\"properties\":{" + properties + "}}");
        IntFunction<String> path = client -> "/v1/config-schemas/" + prefix + "pages" + client + "/";
        Burst burst = crowd.burst(
                "recursive schemas",
                SCHEMA_CLIENTS,
                reply -> reply.success() || reply.status() == 422,
                client -> new Request(
                        "PUT", path.apply(client), "{\"$ref\":\"#/$defs/type0\",\"$defs\":{" + types + "}}"));
        crowd.expectEffects(burst, client -> exists(path.apply(client)));
    }

    /** Each of 10,000 items fails each of the 250 alternatives of a schema. */
    void wrongValues() {
        crowd.write(
                "PUT",
                "/v1/config-schemas/" + prefix + "countries/",
                "{\"items\":{\"oneOf\":[" + joined(CONSTANTS, constant -> "{\"const\":\"c" + constant + "\"}") + "]}}");
        IntFunction<String> path = client -> "/v1/config/" + prefix + "countries/prod/list" + client;
        Burst burst = crowd.burst(
                "wrong values",
                SCHEMA_CLIENTS,
                reply -> reply.status() == 422,
                client -> new Request("PUT", path.apply(client), "[" + joined(WRONG_VALUES, item -> "0") + "]"));
        if (burst.count(response -> response.reply().success()) > 0) {
            context.reportViolation("wrong-response", "A value that violates its schema was accepted.");
        }
        crowd.expectEffects(burst, client -> exists(path.apply(client)));
    }

    void delete(String directory) {
        crowd.write("DELETE", "/v1/kv?prefix=" + prefix + directory, "");
    }

    private boolean exists(String path) {
        return crowd.read(path).get("status").asLong(0) != 404;
    }

    private List<Json> list(String directory) {
        return crowd.read("/v1/kv?keys_only&limit=1000&prefix=" + prefix + directory)
                .get("items")
                .items();
    }

    private long count(String directory) {
        return crowd.read("/v1/kv?count_only&prefix=" + prefix + directory)
                .get("count")
                .asLong(-1);
    }

    long revision() {
        return crowd.read("/v1/digest").get("revision").asLong(0);
    }

    private String put(String key, String value) {
        return "\"key\":\"" + prefix + key + "\",\"value\":\"" + value + "\"";
    }

    /** Compression must not make the values small. */
    private String randomText(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        context.random().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }
}
