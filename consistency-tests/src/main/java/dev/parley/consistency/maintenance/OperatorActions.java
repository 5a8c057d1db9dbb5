package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An operator's routine tasks, for {@link PairActions}. No task stops {@link MaintenanceSite#target}, which the other action is using. */
final class OperatorActions {
    private static final Duration DRAIN_TIME = Duration.ofSeconds(2);

    /** A bystander's watch that is further behind has already failed its own check. */
    private static final int REVISIONS_KEPT = 500;

    private static final String ROTATING_USER = "rotating";

    private OperatorActions() {}

    static List<MaintenanceAction> stoppingANode() {
        return List.of(action("restart", OperatorActions::restart), action("drain", OperatorActions::drain));
    }

    static List<MaintenanceAction> others() {
        return List.of(
                action("backup", OperatorActions::backUp),
                action("compaction", OperatorActions::compact),
                new MaintenanceAction(
                        "new-token",
                        MaintenanceAction.Group.PAIRS,
                        site -> site.newUser(ROTATING_USER),
                        OperatorActions::issueAndRevokeToken));
    }

    private static MaintenanceAction action(String name, Function<MaintenanceSite, String> perform) {
        return new MaintenanceAction(name, MaintenanceAction.Group.PAIRS, site -> {}, perform);
    }

    /** Prefers ZooKeeper's leader, whose stop affects every request. */
    private static Machine nodeToStop(MaintenanceSite site) {
        return site.nodes().stream()
                .filter(node -> !node.equals(site.target()) && node.leadsZooKeeper())
                .findFirst()
                .orElse(site.nodes().getLast());
    }

    private static String restart(MaintenanceSite site) {
        Machine node = nodeToStop(site);
        site.restart(node, () -> {});
        return node.name() + " restarted";
    }

    /** Only a restart ends a drain. */
    private static String drain(MaintenanceSite site) {
        Machine node = nodeToStop(site);
        call(node, "POST", "/v1/members/self:drain", "");
        MaintenanceSite.sleep(DRAIN_TIME);
        site.restart(node, () -> {});
        return node.name() + " drained and restarted";
    }

    private static String backUp(MaintenanceSite site) {
        long acknowledged = write(site);
        try (var admin = new NodeClient(site.target(), MaintenanceSite.TIMEOUT)) {
            Path file = Files.createTempFile("maintenance-", ".backup");
            try {
                Reply reply = FailedCall.unlessSuccess(admin.save("/v1/backup", file, MaintenanceSite.TIMEOUT));
                long revision =
                        reply.header("parley-revision").map(Long::parseLong).orElse(0L);
                if (revision < acknowledged) {
                    throw new FailedCall("a backup ended at revision " + revision + ", before " + acknowledged);
                }
                return "a backup of " + Files.size(file) + " bytes";
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String compact(MaintenanceSite site) {
        long revision = write(site) - REVISIONS_KEPT;
        if (revision < 1) {
            return "no history to compact yet";
        }
        call(site.target(), "POST", "/v1/compact", "{\"revision\":" + revision + "}");
        return "compacted to revision " + revision;
    }

    private static String issueAndRevokeToken(MaintenanceSite site) {
        Machine node = site.target();
        Json issued = call(node, "POST", "/v1/access/tokens", "{\"user\":\"" + ROTATING_USER + "\"}");
        var credentials = node.credentials().withToken(issued.get("token").asText());
        try (var holder = new NodeClient(node, credentials, MaintenanceSite.TIMEOUT)) {
            FailedCall.unlessSuccess(holder.send("GET", "/v1/members"));
            call(node, "DELETE", "/v1/access/tokens/" + issued.get("id").asText(), "");
            Reply afterwards = holder.send("GET", "/v1/members");
            if (afterwards.status() != 401) {
                throw new FailedCall("a revoked token got " + afterwards.describe());
            }
        }
        return "a token worked until it was revoked";
    }

    /** Returns the revision of a new write. */
    private static long write(MaintenanceSite site) {
        return call(site.target(), "PUT", NodeClient.key("operator/mark"), "")
                .get("revision")
                .asLong(0);
    }

    private static Json call(Machine node, String method, String path, String body) {
        try (var admin = new NodeClient(node, MaintenanceSite.TIMEOUT)) {
            return FailedCall.unlessSuccess(admin.send(method, path, Map.of(), body))
                    .json();
        }
    }
}
