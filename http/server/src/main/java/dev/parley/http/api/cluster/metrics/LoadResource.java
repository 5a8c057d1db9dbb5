package dev.parley.http.api.cluster.metrics;

import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.turns.Party;
import dev.parley.store.turns.TurnUsage;
import io.javalin.http.Context;
import java.util.List;

/** {@code /v1/load}: what this node had to do during the last hour, and the room that it has. */
public final class LoadResource implements Resource {
    private final String node;
    private final Meters meters;
    private final NodeFacts facts;

    public LoadResource(String node, Meters meters, NodeFacts facts) {
        this.node = node;
        this.meters = meters;
        this.facts = facts;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/load", RouteRights.CLUSTER, AuditClass.CONTROL)
                .get("read the node's load", this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        JsonWriter json = new JsonWriter(16 << 10);
        json.object().name("node").text(node);
        json.name("table_bytes").number(facts.tableBytes());
        facts.diskSpace().ifPresent(space -> {
            json.name("disk").object().name("free_bytes").number(space.freeBytes());
            json.name("total_bytes").number(space.totalBytes()).end();
        });
        meters.lastHour().writeTo(json);
        meters.limits().writeTo(json, request.caller()::seesHoldingsOf);
        meters.recentTurns().ifPresent(recent -> write(json, recent));
        return Answer.json(200, json.end());
    }

    private static void write(JsonWriter json, TurnUsage.Recent recent) {
        Party heaviest = recent.heaviest();
        json.name("turns").object().name("waited_millis").number(recent.waited().toMillis());
        json.name("refused").number(recent.refused());
        json.name("worked_millis").number(recent.worked().toMillis());
        json.name("heaviest")
                .text(heaviest.user().isEmpty() ? "address " + heaviest.address() : "user " + heaviest.user());
        json.name("heaviest_millis")
                .number(recent.workedByHeaviest().toMillis())
                .end();
    }
}
