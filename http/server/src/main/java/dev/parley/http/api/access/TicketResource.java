package dev.parley.http.api.access;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import io.javalin.http.Context;
import java.util.List;

/** {@code /v1/access/tickets}: for pages that open a stream whose request can have no header. */
public final class TicketResource implements Resource {
    private final AccessControl access;

    public TicketResource(AccessControl access) {
        this.access = access;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/access/tickets", RouteRights.ANY_USER, AuditClass.ACCESS)
                .fencing(Route.Fencing.NEEDLESS)
                .post("create a ticket for a stream", this::make));
    }

    private Answer make(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        JsonWriter json = new JsonWriter(128);
        json.object().name("ticket").text(access.ticketFor(request));
        json.name("ttl").text(Tickets.VALID_FOR.toSeconds() + "s").end();
        return Answer.json(201, json).header("Cache-Control", "no-store");
    }
}
