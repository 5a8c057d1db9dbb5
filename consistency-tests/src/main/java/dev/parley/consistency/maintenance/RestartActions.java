package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.client.Api;
import dev.parley.consistency.cluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The actions in which the operator stops and starts nodes. */
final class RestartActions {
    private static final Duration BETWEEN_NODES = Duration.ofSeconds(2);
    private static final int MISSED_REVISIONS = 100_000;
    private static final int STREAMS = 30;
    private static final int WATCHES_PER_STREAM = 100;

    private RestartActions() {}

    static List<MaintenanceAction> all() {
        Consumer<MaintenanceSite> history = RestartActions::writeHistory;
        return List.of(
                action("restart", site -> {}, RestartActions::restartAll),
                action("resumed-watches", history, site -> resumeWatches(site, Api.PARLEY)),
                action("etcd-resumed-watches", history, site -> resumeWatches(site, Api.ETCD)));
    }

    private static MaintenanceAction action(
            String name, Consumer<MaintenanceSite> prepare, Function<MaintenanceSite, String> perform) {
        return new MaintenanceAction(name, MaintenanceAction.Group.RESTARTS, prepare, perform);
    }

    private static String restartAll(MaintenanceSite site) {
        int leaders = 0;
        for (Machine node : site.nodes()) {
            leaders += node.leadsZooKeeper() ? 1 : 0;
            site.restart(node, () -> {});
            MaintenanceSite.sleep(BETWEEN_NODES);
        }
        return site.nodes().size() + " nodes restarted, " + leaders + " as ZooKeeper's leader";
    }

    /** Each watch has one event after the unrelated revisions, whose arrival proves that the watch has caught up. */
    private static void writeHistory(MaintenanceSite site) {
        try (GreedyClient client = site.neighbour()) {
            client.callAll(MISSED_REVISIONS, 500, put -> client.etcd().call(EtcdRpc.put("busy/" + put % 500, "")));
            client.callAll(STREAMS, 1, stream -> client.etcd().call(EtcdRpc.putAll(quietDirectories(stream), "")));
        }
    }

    private static List<String> quietDirectories(int stream) {
        return IntStream.range(0, WATCHES_PER_STREAM)
                .mapToObj(watch -> "quiet/" + stream + "/" + watch + "/")
                .toList();
    }

    /** While a node stops, watches that have seen no event since the first revision arrive at the other nodes. */
    private static String resumeWatches(MaintenanceSite site, Api api) {
        try (GreedyClient client =
                site.neighbourOf(site.nodes().subList(1, site.nodes().size()))) {
            var crowd = new WatchCrowd(client, api);
            site.note(BystanderChecker.CATCH_UP, "begin", site.target().name());
            IntStream.range(0, STREAMS).forEach(stream -> crowd.open(quietDirectories(stream), 1));
            site.restart(site.target(), () -> {
                try {
                    site.note(BystanderChecker.CATCH_UP, "evidence", crowd.awaitEvents());
                } finally {
                    site.note(BystanderChecker.CATCH_UP, "end", "");
                }
            });
            MaintenanceSite.sleep(BETWEEN_NODES);
            return crowd.awaitEvents();
        }
    }
}
