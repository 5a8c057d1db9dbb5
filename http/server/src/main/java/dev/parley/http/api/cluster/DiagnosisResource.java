package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** {@code /v1/diagnosis}: what {@code parley doctor} asks of every node. It needs no quorum. */
public final class DiagnosisResource implements Resource {
    /** Peers need a few seconds to notice a node that has started. */
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(15);

    private final NodeCheckup checkup;
    private final MemberStates node;
    private final Mesh mesh;
    private final LongSupplier epochMillis;

    public DiagnosisResource(NodeCheckup checkup, MemberStates node, Mesh mesh, LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
        this.checkup = checkup;
        this.node = node;
        this.mesh = mesh;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/diagnosis", RouteRights.CLUSTER, AuditClass.CONTROL)
                .get("read the node's diagnosis", this::get));
    }

    private List<NodeFinding> findings() {
        List<NodeFinding> findings = new ArrayList<>(checkup.findings());
        List<String> oneWay = mesh.oneWay();
        if (!oneWay.isEmpty() && node.facts().uptime().compareTo(CONNECTED_WITHIN) > 0) {
            findings.addFirst(new NodeFinding(
                    "unreachable",
                    "reaches " + String.join(" and ", oneWay) + ", but gets no connection in return",
                    "check this node's http.advertise-url and http.address, and open its port in the firewall"));
        }
        return findings;
    }

    private Answer get(Context ctx) {
        ApiRequest.of(ctx).params(List.of());
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("node").text(node.self()).name("findings").array();
        for (NodeFinding finding : findings()) {
            json.object().name("kind").text(finding.kind());
            json.name("what").text(finding.what());
            json.name("remedy").text(finding.remedy()).end();
        }
        json.endArray().name("peers").array();
        Set<String> reachable = mesh.reachable();
        Set<String> ready = node.board().reports().recentlyReady();
        for (String peer : new TreeSet<>(mesh.peers())) {
            json.object().name("id").text(peer).name("reachable").bool(reachable.contains(peer));
            json.name("ready")
                    .bool(reachable.contains(peer) && ready.contains(peer))
                    .end();
        }
        json.endArray().name("settings").object();
        node.facts().sharedSettings().forEach((key, value) -> json.name(key).text(value));
        json.end().name("epoch_millis").number(epochMillis.getAsLong());
        return Answer.json(200, json.end());
    }
}
