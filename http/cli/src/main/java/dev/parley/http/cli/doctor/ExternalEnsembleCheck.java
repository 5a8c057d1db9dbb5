package dev.parley.http.cli.doctor;

import dev.parley.coordination.zookeeper.log.EnsembleQuota.HardLimits;
import dev.parley.coordination.zookeeper.log.EnsembleSurvey;
import dev.parley.http.node.ExternalServers;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Units;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.runtime.StartFailure;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks what a client can see of an external ZooKeeper ensemble. */
public final class ExternalEnsembleCheck {
    private ExternalEnsembleCheck() {}

    /** Empty for a node with an embedded server. */
    public static List<Diagnosis> of(NodeConfig config) {
        if (!(config.zookeeper() instanceof ZooKeeperSettings.External ensemble)) {
            return List.of();
        }
        try {
            return of(ExternalServers.survey(config, ensemble), config.storage().logBytesMax());
        } catch (StartFailure | UncheckedIOException unreadable) {
            return List.of(Diagnosis.warning(
                    "ZooKeeper was not checked: " + unreadable.getMessage(),
                    "fix that problem, and run parley doctor again"));
        }
    }

    static List<Diagnosis> of(Map<String, EnsembleSurvey> servers, long logBytesMax) {
        List<Diagnosis> findings = new ArrayList<>();
        servers.forEach((server, survey) -> findings.add(ofServer("ZooKeeper at " + server, survey)));
        if (servers.values().stream().allMatch(EnsembleSurvey.Silent.class::isInstance)) {
            findings.add(Diagnosis.error(
                    "no ZooKeeper server responds, so the node could not serve requests",
                    "start ZooKeeper, or fix the connections that are listed above"));
        }
        // All servers have the same znodes.
        servers.values().stream()
                .filter(EnsembleSurvey.Usable.class::isInstance)
                .map(EnsembleSurvey.Usable.class::cast)
                .findFirst()
                .ifPresent(usable -> {
                    findings.add(ofLog(usable.log()));
                    usable.quota().ifPresent(quota -> findings.addAll(ofQuota(quota, logBytesMax)));
                });
        return findings;
    }

    private static Diagnosis ofServer(String server, EnsembleSurvey survey) {
        return switch (survey) {
            case EnsembleSurvey.Silent silent ->
                Diagnosis.warning(
                        server + " does not respond, or has no quorum",
                        "check zookeeper.connect, the network, and whether both sides use TLS");
            case EnsembleSurvey.Unusable(String reason) -> Diagnosis.error(server + " cannot be used", reason);
            case EnsembleSurvey.Usable usable ->
                Diagnosis.ok(server + " is 3.6 or newer, and accepts connections from this node");
        };
    }

    private static Diagnosis ofLog(EnsembleSurvey.LogState log) {
        return switch (log) {
            case NONE -> Diagnosis.ok("ZooKeeper has no log of this cluster yet, and lets this node create it");
            case OPEN -> Diagnosis.ok("this node can open the cluster's log without sending the secret to ZooKeeper");
            case NEEDS_SECRET ->
                Diagnosis.warning(
                        "nodes send the cluster's secret to this ZooKeeper",
                        "this is expected if ZooKeeper is embedded in Parley's nodes; otherwise upgrade"
                                + " all nodes, and then rotate the cluster's secret");
        };
    }

    private static List<Diagnosis> ofQuota(HardLimits quota, long logBytesMax) {
        List<Diagnosis> findings = new ArrayList<>();
        if (quota.isTightFor(logBytesMax)) {
            findings.add(Diagnosis.warning(
                    "the hard quota of " + quota.bytes() + " bytes on " + quota.path()
                            + " is less than twice log.bytes-max",
                    "ask the ZooKeeper administrator for at least " + Units.formatBytes(2 * logBytesMax)
                            + ", or lower log.bytes-max"));
        }
        if (quota.znodes() >= 0) {
            findings.add(Diagnosis.warning(
                    "a hard quota limits " + quota.path() + " to " + quota.znodes() + " znodes",
                    "ask the ZooKeeper administrator to remove this limit, because each log entry is a znode"));
        }
        return findings;
    }
}
