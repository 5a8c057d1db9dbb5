package dev.parley.http.cli.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * What the chart tells its Jobs about a release; see {@code parley.release} in its templates.
 *
 * @param name of the StatefulSet and of the clients' Service
 * @param hosts that the nodes' certificate must name
 * @param dataClaim the specification of a node's claim
 * @param backupClaim the specification of the backups' claim; empty if the chart is not to create one
 * @param tokens the users that need a token, such as {@code backup}, each with its permission
 * @param settings of the nodes, by their names in {@code node.example.yaml}
 */
record ChartRelease(
        String name,
        String namespace,
        int replicas,
        Source cluster,
        Source key,
        Source admin,
        Source tls,
        List<String> hosts,
        JsonNode dataClaim,
        JsonNode backupClaim,
        RestoreSource restore,
        Map<String, String> tokens,
        Map<String, String> settings) {

    /**
     * A Secret that the nodes need.
     *
     * @param value the chart's value by which the operator has named it; empty if the chart generates it
     * @param keys that it must have
     */
    record Source(String secret, String value, List<String> keys) {
        boolean isGenerated() {
            return value.isEmpty();
        }
    }

    /** @param backup empty unless the release is to begin with a backup */
    record RestoreSource(String backup, String claim) {}

    String authoritySecret() {
        return name + "-ca";
    }

    String backupsClaim() {
        return name + "-backups";
    }

    String firstDataClaim() {
        return "data-" + name + "-0";
    }

    boolean isDataClaim(String claim) {
        return claim.startsWith("data-")
                && ordinal(claim.substring("data-".length())).isPresent();
    }

    /** Empty for a node that is not a pod of this release. */
    OptionalInt ordinal(String node) {
        Matcher pod = Pattern.compile(Pattern.quote(name) + "-(\\d{1,9})").matcher(node);
        return pod.matches() ? OptionalInt.of(Integer.parseInt(pod.group(1))) : OptionalInt.empty();
    }
}
