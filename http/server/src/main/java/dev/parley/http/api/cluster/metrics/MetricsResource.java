package dev.parley.http.api.cluster.metrics;

import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code /metrics}, for Prometheus. */
public final class MetricsResource implements Resource {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final Meters meters;
    private final boolean isPublic;

    /** @param isPublic whether {@code access.open} lists the metrics */
    public MetricsResource(Meters meters, boolean isPublic) {
        this.isPublic = isPublic;
        this.meters = meters;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/metrics", isPublic ? RouteRights.PUBLIC : RouteRights.CLUSTER, AuditClass.NONE)
                .get("read the metrics", this::get));
    }

    private Answer get(Context ctx) {
        return Answer.of(200).body(TEXT, meters.scrape().getBytes(StandardCharsets.UTF_8));
    }
}
