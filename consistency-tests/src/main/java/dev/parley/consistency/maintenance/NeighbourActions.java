package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The greedy neighbours. Every load is legitimate, and the sizes of the requests come from docs/reference/limits.md. */
final class NeighbourActions {
    /** How many calls a neighbour makes at once if each is costly but transfers little. */
    private static final int MANY = 48;

    /** How many calls a neighbour makes at once if each transfers about a megabyte or more. */
    private static final int FEW = 8;

    private static final String PODS = "pods/";
    private static final int POD_BATCHES = 600;
    private static final int BATCH_KEYS = 100;
    private static final int PAGE_ITEMS = 1_000;
    private static final int RELEASE_CHANGES = 10_000;
    private static final int USERS = 4 * MANY;
    private static final int PASSWORD_BYTES = 72;
    private static final int LARGE_EVENT_WATCHES = 400;
    private static final int LARGE_EVENT_BYTES = 900_000;
    private static final int AUDIT_BATCHES_MAX = 40;
    private static final String LOADED_VALUE = "v".repeat(4_000);
    private static final String AUDIT_SEARCH = "/v1/audit?text=absent&limit=" + PAGE_ITEMS;

    private NeighbourActions() {}

    static List<MaintenanceAction> all() {
        Consumer<MaintenanceSite> nothing = site -> {};
        Consumer<MaintenanceSite> pods = data(NeighbourActions::writePods);
        Consumer<MaintenanceSite> users = data(NeighbourActions::createUsers);
        return List.of(
                reader("lists", pods, MANY, "/v1/kv?contains=absent&limit=" + PAGE_ITEMS + "&prefix=" + PODS),
                reader("etcd-lists", pods, MANY, EtcdRpc.newest(PODS)),
                reader("counts", pods, MANY, "/v1/kv?count_only=true&prefix=" + PODS),
                reader("etcd-counts", pods, MANY, EtcdRpc.count(PODS)),
                reader("exports", pods, FEW, "/v1/export?prefix=" + PODS),
                reader("etcd-exports", pods, FEW, EtcdRpc.list(PODS)),
                action("etcd-cancels", pods, NeighbourActions::cancel),
                reader(
                        "history",
                        data(NeighbourActions::writeVersions),
                        FEW,
                        "/v1/history/versioned?limit=" + PAGE_ITEMS),
                reader("audit-searches", data(NeighbourActions::fillAuditLog), MANY, AUDIT_SEARCH),
                action("plans", nothing, NeighbourActions::plan),
                action("schema-checks", data(NeighbourActions::attachSchema), NeighbourActions::setCheckedValues),
                action("passwords", users, client -> client.flood(MANY, call -> setPassword(client, Api.PARLEY, call))),
                action(
                        "etcd-passwords",
                        users,
                        client -> client.flood(MANY, call -> setPassword(client, Api.ETCD, call))),
                action("lock-waiters", nothing, client -> IdleLockWaiters.perform(client, Api.PARLEY)),
                action("etcd-lock-waiters", nothing, client -> IdleLockWaiters.perform(client, Api.ETCD)),
                action("large-event", nothing, client -> putUnderWatches(client, Api.PARLEY)),
                action("etcd-large-event", nothing, client -> putUnderWatches(client, Api.ETCD)),
                action("loads", nothing, client -> client.flood(FEW, call -> load(client, Api.PARLEY, call))),
                action("etcd-loads", nothing, client -> client.flood(FEW, call -> load(client, Api.ETCD, call))));
    }

    private static MaintenanceAction action(
            String name, Consumer<MaintenanceSite> prepare, Function<GreedyClient, String> load) {
        return new MaintenanceAction(name, MaintenanceAction.Group.NEIGHBOURS, prepare, site -> {
            try (GreedyClient client = site.neighbour()) {
                return load.apply(client);
            }
        });
    }

    private static MaintenanceAction reader(
            String name, Consumer<MaintenanceSite> prepare, int concurrency, String path) {
        return action(name, prepare, client -> client.flood(concurrency, call -> client.get(path)));
    }

    private static MaintenanceAction reader(
            String name, Consumer<MaintenanceSite> prepare, int concurrency, EtcdRpc rpc) {
        return action(
                name,
                prepare,
                client -> client.flood(concurrency, call -> client.etcd().call(rpc)));
    }

    private static Consumer<MaintenanceSite> data(Consumer<GreedyClient> write) {
        return site -> {
            try (GreedyClient client = site.neighbour()) {
                write.accept(client);
            }
        };
    }

    private static List<String> batch(String directory, int number) {
        return IntStream.range(0, BATCH_KEYS)
                .mapToObj(key -> directory + number + "/" + key)
                .toList();
    }

    private static String array(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(",", "[", "]"));
    }

    private static String release(int changes, String prefix, String value) {
        return "{\"changes\":"
                + array(changes, path -> "{\"path\":\"" + prefix + path + "\",\"value\":\"" + value + "\"}") + "}";
    }

    private static void writePods(GreedyClient client) {
        client.callAll(
                POD_BATCHES, FEW, number -> client.etcd().call(EtcdRpc.putAll(batch(PODS, number), "v".repeat(100))));
    }

    /** Fills one page of a key's history, both in items and in bytes. */
    private static void writeVersions(GreedyClient client) {
        client.callAll(PAGE_ITEMS, MANY, version -> client.etcd().call(EtcdRpc.put("versioned", "v".repeat(8_000))));
    }

    /** Makes changes with long audit lines until the log is longer than what one search examines. */
    private static void fillAuditLog(GreedyClient client) {
        for (int batch = 0; !client.get(AUDIT_SEARCH).member("more").isTrue(); batch++) {
            if (batch == AUDIT_BATCHES_MAX) {
                throw new ClusterException("the audit log did not grow beyond one search");
            }
            String value = "batch " + batch;
            client.callAll(
                    100,
                    FEW,
                    number -> client.send(
                            "POST",
                            "/v1/config-releases?timeout=60s",
                            release(10, "audited/" + number + "p".repeat(900), value)));
        }
    }

    /** Cancels lists at various early moments. A watch on the same connection must survive that. */
    private static String cancel(GreedyClient client) {
        var witness = new WatchCrowd(client, Api.ETCD);
        witness.open(List.of("witness/"), nextRevision(client));
        witness.awaitCreated();
        String evidence = client.flood(FEW, number -> {
            EtcdChannel.OpenCall list = client.etcd().open(EtcdRpc.newest(PODS));
            MaintenanceSite.sleep(Duration.ofMillis(number % 20));
            list.close();
            client.etcd().call(EtcdRpc.put("cancelled", ""));
        });
        client.etcd().call(EtcdRpc.put("witness/key", ""));
        witness.awaitEvents();
        return evidence;
    }

    private static String plan(GreedyClient client) {
        String release = release(RELEASE_CHANGES, "planned/prod/name", "v".repeat(95));
        return client.flood(FEW, call -> client.send("POST", "/v1/config-plans?timeout=60s", release));
    }

    private static void attachSchema(GreedyClient client) {
        client.send(
                "PUT",
                "/v1/config-schemas/checked/",
                "{\"type\":\"array\",\"uniqueItems\":true,\"items\":{\"pattern\":\"^[a-z]+-[0-9]+$\"}}");
    }

    /** Every node checks such a value before it votes, as it does for the bystanders' {@code setClusterWide}. */
    private static String setCheckedValues(GreedyClient client) {
        String hosts = array(75_000, host -> "\"host-" + host + "\"");
        return client.flood(FEW, call -> client.send("PUT", "/v1/config/checked/" + call + "?timeout=60s", hosts));
    }

    private static void createUsers(GreedyClient client) {
        client.callAll(USERS, FEW, number -> client.send("PUT", "/v1/access/users/" + user(number), "{\"roles\":[]}"));
    }

    /** Concurrent calls get different users, because two changes of one user conflict. */
    private static String user(int call) {
        return "user-" + call % USERS;
    }

    /** A node remembers the passwords that it has verified, but must hash each new one. */
    private static void setPassword(GreedyClient client, Api api, int number) {
        String password = (number + "p".repeat(PASSWORD_BYTES)).substring(0, PASSWORD_BYTES);
        switch (api) {
            case PARLEY ->
                client.send(
                        "PUT",
                        "/v1/access/users/" + user(number) + "?timeout=60s",
                        "{\"roles\":[],\"password\":\"" + password + "\"}");
            case ETCD -> client.etcd().call(EtcdRpc.changePassword(user(number), password));
        }
    }

    private static String putUnderWatches(GreedyClient client, Api api) {
        String directory = "routes/" + api + "/";
        long from = nextRevision(client);
        var crowd = new WatchCrowd(client, api);
        for (int watches = 1; watches <= LARGE_EVENT_WATCHES; watches++) {
            crowd.open(List.of(directory), from);
            if (watches % MANY == 0) {
                crowd.awaitCreated();
            }
        }
        crowd.awaitCreated();
        client.send("PUT", NodeClient.key(directory + "all"), "r".repeat(LARGE_EVENT_BYTES));
        return crowd.awaitEvents();
    }

    private static long nextRevision(GreedyClient client) {
        return EtcdRpc.revisionOf(client.etcd().call(EtcdRpc.get("absent"))) + 1;
    }

    private static void load(GreedyClient client, Api api, int number) {
        List<String> keys = batch("loaded/" + api + "/", number);
        IntFunction<String> put =
                key -> "{\"put\":{\"key\":\"" + keys.get(key) + "\",\"value\":\"" + LOADED_VALUE + "\"}}";
        switch (api) {
            case PARLEY -> client.send("POST", "/v1/txn?timeout=60s", "{\"success\":" + array(keys.size(), put) + "}");
            case ETCD -> client.etcd().call(EtcdRpc.putAll(keys, LOADED_VALUE));
        }
    }
}
