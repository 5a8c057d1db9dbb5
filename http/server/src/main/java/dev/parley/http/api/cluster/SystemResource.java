package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.chat.ChatStatus;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.plugin.PluginStatus;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.SecretHealth;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code /v1/system}, the parts of this node, and {@code /v1/health}, the cluster as this node sees it. */
public final class SystemResource implements Resource {
    private final MemberStates states;
    private final StatusBoard board;
    private final SecretHealth secrets;

    public SystemResource(MemberStates states, StatusBoard board, SecretHealth secrets) {
        this.states = states;
        this.board = board;
        this.secrets = secrets;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/system", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the overview of the cluster", this::system),
                Route.local("/v1/health", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the node's health", this::health));
    }

    private Answer system(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        Subsystems now = board.subsystems();
        JsonWriter json = new JsonWriter(256);
        json.object().name("status").text(board.isDraining() ? "leaving" : now.status());
        names(json, "expected", now.expected());
        names(json, "ready", now.in(Subsystems.State.READY));
        names(json, "missing", now.missing());
        names(json, "failed", now.in(Subsystems.State.FAILED));
        json.name("plugins").array();
        for (PluginStatus plugin : states.facts().plugins().statuses()) {
            json.object().name("file").text(plugin.file().toString());
            plugin.className().ifPresent(name -> json.name("class").text(name));
            plugin.error().ifPresent(error -> json.name("error").text(error));
            json.end();
        }
        json.endArray();
        return Answer.json(200, json.end());
    }

    private static void names(JsonWriter json, String field, List<String> names) {
        json.name(field).array();
        names.forEach(json::text);
        json.endArray();
    }

    /**
     * {@code critical} when writes through this node are refused, {@code degraded} when a member or a voter is not well, or when they wait, as they do
     * for a second when another node's ZooKeeper has to lead. A stored secret that this node cannot open also makes it {@code degraded},
     * and so do damaged tables and a member whose chat is not current.
     */
    private Answer health(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        Map<String, String> nodes = new TreeMap<>();
        request.replica().view().ifPresent(view -> {
            try (view) {
                Members.all(view).forEach(member -> nodes.put(member.node(), states.of(view, member.node())));
            }
        });
        Optional<VoterCount> voters = states.facts().voters().count();
        Optional<ChatFinding> ownChat = ChatFinding.of(states.chat().own());
        boolean well = nodes.values().stream().allMatch(MemberStates.READY::equals)
                && ownChat.isEmpty()
                && states.facts().tableDamage().isEmpty()
                && nodes.keySet().stream().map(states.chat()::of).allMatch(ChatStatus.CURRENT::equals)
                && voters.map(count -> count.missing().isEmpty()).orElse(true);
        SecretHealth.Summary stored = secrets.summary();
        Replica.Status own = request.replica().status();
        boolean refusesWrites = !own.accepting()
                || states.facts().isLogFull(own)
                || states.facts().diskShortage().isPresent()
                || states.facts().isDiskStalled();
        String status =
                refusesWrites ? "critical" : own.ready() && well && stored.unopenable() == 0 ? "healthy" : "degraded";
        JsonWriter json = new JsonWriter(256);
        json.object().name("status").text(status).name("nodes").array();
        nodes.forEach((node, state) -> {
            json.object().name("id").text(node).name("state").text(state);
            ChatFinding.writeStatus(json, states.chat().of(node));
            json.end();
        });
        json.endArray();
        ownChat.ifPresent(finding -> finding.writeTo(json));
        voters.ifPresent(count -> VoterJson.write(json, count, request.replica(), states.facts()));
        stored.writeTo(json);
        json.name("last_check").text(Times.format(board.lookedAtMillis()));
        return Answer.json(200, json.end());
    }
}
