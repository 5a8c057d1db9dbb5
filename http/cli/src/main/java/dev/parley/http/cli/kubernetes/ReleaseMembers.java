package dev.parley.http.cli.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Removes the members whose pods a smaller release no longer has. Kubernetes would stop them all at once and begin to restart the others
 * while the stopped ones still vote, which loses the majority.
 */
final class ReleaseMembers {
    private final ChartRelease release;
    private final ReleaseNamespace namespace;
    private final JsonApi parley;
    private final JobRetries retries;
    private final Consumer<String> log;

    ReleaseMembers(
            ChartRelease release,
            ReleaseNamespace namespace,
            JsonApi parley,
            JobRetries retries,
            Consumer<String> log) {
        this.release = release;
        this.namespace = namespace;
        this.parley = parley;
        this.retries = retries;
        this.log = log;
    }

    /** Stops and removes one node at a time, and only while all nodes that stay are up. */
    void shrink() {
        List<String> surplus = list("?all=true").stream()
                .map(member -> member.path("id").asString(""))
                .filter(node -> ordinal(node) >= release.replicas())
                .sorted(Comparator.comparingInt(this::ordinal).reversed())
                .toList();
        for (String node : surplus) {
            List<String> down = retries.until(this::remainingNodesDown, List::isEmpty);
            if (!down.isEmpty()) {
                throw new JobFailure("replicas: cannot shrink to " + release.replicas()
                        + " while these nodes are down: " + String.join(", ", down));
            }
            if (namespace.replicas().orElse(0) > ordinal(node)) {
                namespace.scale(ordinal(node));
            }
            // The cluster refuses until the node has stopped.
            JsonApi.Result result = retries.until(
                    () -> parley.send("DELETE", "/v1/members/" + node + "?timeout=15s"),
                    answer -> answer.status() != 409);
            if (result.status() != 404) {
                result.require("remove the member " + node);
            }
            log.accept("removed the member " + node);
        }
    }

    private int ordinal(String node) {
        return release.ordinal(node).orElse(-1);
    }

    private List<String> remainingNodesDown() {
        Set<String> up = list("").stream()
                .filter(member -> member.path("state").asString("").equals("ready")
                        && !member.at("/chat/state").asString("").equals("copying"))
                .map(member -> member.path("id").asString(""))
                .collect(Collectors.toSet());
        return IntStream.range(0, release.replicas())
                .mapToObj(ordinal -> release.name() + "-" + ordinal)
                .filter(node -> !up.contains(node))
                .toList();
    }

    private List<JsonNode> list(String query) {
        JsonApi.Result result = parley.send("GET", "/v1/members" + query);
        if (result.status() == 401 || result.status() == 403) {
            throw new JobFailure("the cluster refuses the token in the Secret "
                    + release.admin().secret() + "; put an administrator's access file there: " + result.reason());
        }
        return result.require("list the members").path("members").valueStream().toList();
    }
}
