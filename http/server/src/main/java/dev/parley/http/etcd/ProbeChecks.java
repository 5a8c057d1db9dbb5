package dev.parley.http.etcd;

import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The individual checks that etcd serves below {@code /livez} and {@code /readyz}. They respond in plain text, as in etcd. */
public final class ProbeChecks {
    private static final Map<String, Predicate<EtcdNode>> BY_PATH = Map.of(
            // A failed liveness probe kills the node, which would interrupt a node that is rebuilding its state.
            "/livez/serializable_read", node -> true,
            "/readyz/serializable_read", node -> node.replica().status().staleReady(),
            "/readyz/linearizable_read", node -> node.replica().status().ready(),
            "/readyz/data_corruption", node -> node.replica().status().problem().isEmpty(),
            "/readyz/non_learner", node -> !MemberCalls.isLearner(node.facts().voters(), node.name()));

    private ProbeChecks() {}

    public static boolean isCheck(String path) {
        return BY_PATH.containsKey(path);
    }

    static List<Route> routes(EtcdNode node) {
        return BY_PATH.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(check -> Route.local(check.getKey(), RouteRights.PUBLIC, AuditClass.NONE)
                        .undescribed()
                        .direct(
                                "GET",
                                "run a health check",
                                (request, rest) ->
                                        answer(check.getKey(), check.getValue().test(node))))
                .toList();
    }

    private static Answer answer(String path, boolean passed) {
        String text = passed ? "ok\n" : "[-]" + path.substring(path.lastIndexOf('/') + 1) + " failed\n";
        return Answer.of(passed ? 200 : 503).body("text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }
}
