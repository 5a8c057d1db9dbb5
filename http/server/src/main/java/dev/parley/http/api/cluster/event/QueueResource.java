package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.EventLog;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import io.javalin.http.Context;
import java.util.List;

/** {@code /v1/queue}: whether this node holds events back. */
public final class QueueResource implements Resource {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final EventLog events;
    private final Environment ambient;

    public QueueResource(EventLog events, Environment ambient) {
        this.events = events;
        this.ambient = ambient;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/queue", RouteRights.CLUSTER, AuditClass.CONTROL)
                .get("read the queue of events", this::get));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(List.of());
        EventLog.Level level = events.level();
        JsonWriter json = new JsonWriter(96);
        json.object().name("level").number(level.level()).name("depth").number(level.depth());
        json.name("reset_at");
        level.fallsAtNanos()
                .ifPresentOrElse(
                        at -> json.text(Times.format(ambient.epochMillis().getAsLong()
                                + Math.max(0, at - ambient.nanos().getAsLong()) / NANOS_PER_MILLI)),
                        json::nothing);
        return Answer.json(200, json.end());
    }
}
