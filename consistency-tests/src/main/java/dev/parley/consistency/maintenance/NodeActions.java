package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;

/** The operator's tasks that take a voter away, for {@link PairActions}. No task stops {@link MaintenanceSite#target}, which others use. */
final class NodeActions {
    /** The configuration file that keeps a cluster in the state after an upgrade from version 1.5. */
    static final String HELD_LEVEL = "cluster: {format-level-max: 23}\n";

    private static final Duration DRAIN_TIME = Duration.ofSeconds(2);

    private NodeActions() {}

    /** Prefers ZooKeeper's leader, whose stop affects every request. */
    private static Machine nodeToStop(MaintenanceSite site) {
        return site.nodes().stream()
                .filter(node -> !node.equals(site.target()) && node.leadsZooKeeper())
                .findFirst()
                .orElse(site.nodes().getLast());
    }

    static String restart(MaintenanceSite site) {
        Machine node = nodeToStop(site);
        site.restart(node, () -> {});
        return node.name() + " restarted";
    }

    /** Only a restart ends a drain. */
    static String drain(MaintenanceSite site) {
        Machine node = nodeToStop(site);
        try (var admin = new NodeClient(node, MaintenanceSite.TIMEOUT)) {
            FailedCall.unlessSuccess(admin.send("POST", "/v1/members/self:drain"));
        }
        MaintenanceSite.sleep(DRAIN_TIME);
        site.restart(node, () -> {});
        return node.name() + " drained and restarted";
    }

    /** A new node replaces a voter. The bystanders know only the original addresses, so the new node is then replaced and removed in turn. */
    static String replace(MaintenanceSite site) {
        Machine voter = nodeToStop(site);
        Machine newcomer = site.cluster().grow();
        MaintenanceSite.awaitReady(newcomer);
        moveVote(site, voter, newcomer);
        moveVote(site, newcomer, voter);
        newcomer.stop();
        site.callWhenAllowed("DELETE", "/v1/members/" + newcomer.name(), "");
        List<Finding> errors = NodeInspection.loggedErrors(List.of(newcomer));
        site.cluster().shrink(newcomer);
        if (!errors.isEmpty()) {
            throw new FailedCall(errors.getFirst().sentence());
        }
        return "the vote of " + voter.name() + " moved to " + newcomer.name() + " and back";
    }

    private static void moveVote(MaintenanceSite site, Machine from, Machine to) {
        site.period("vote", from.name(), () -> {
            site.callWhenAllowed("POST", "/v1/members/" + from.name() + ":replace?timeout=50s&by=" + to.name(), "");
            return to.name() + " votes";
        });
    }

    /** Restarts the last node that holds the format level, so that the whole cluster changes to today's formats and rules. */
    static String finishUpgrade(MaintenanceSite site) {
        if (formatLevels(site).size() == 1) {
            throw new FailedCall("no node holds the format level");
        }
        Machine node = site.nodes().getLast();
        node.shell("echo '{}' > " + Docker.CONFIG_FILE);
        site.restart(node, () -> {});
        MaintenanceSite.await(
                () -> formatLevels(site).size() == 1, () -> node.name() + " still holds the format level");
        return "all nodes have format level " + formatLevels(site).getFirst().text();
    }

    private static List<Json> formatLevels(MaintenanceSite site) {
        return site.call("GET", "/v1/members?all=true", "").get("members").items().stream()
                .map(member -> member.get("format_level"))
                .distinct()
                .toList();
    }
}
