package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** {@code /v1/events}: what happened on this node and in the cluster, as a page or as a stream. */
public final class EventsResource implements Resource {
    private static final List<String> PARAMETERS = List.of("after", "category", "limit");
    private static final List<String> CATEGORIES = List.of(
            Event.SYSTEM, Event.CLUSTER, Event.LEADERSHIP, Event.PROCESSES, Event.INTEGRITY, Event.HOOKS, Event.QUEUE);
    private static final int LIMIT_MAX = 1_000;
    private static final long LIMIT_USUAL = 100;

    private final EventLog events;
    private final BooleanSupplier stopping;
    private final LongSupplier nanos;

    public EventsResource(EventLog events, BooleanSupplier stopping, LongSupplier nanos) {
        this.events = events;
        this.stopping = stopping;
        this.nanos = nanos;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/events", RouteRights.CLUSTER, AuditClass.CONTROL)
                .withEvents()
                .direct("GET", "read the cluster's events", this::get));
    }

    private Answer get(ApiRequest request, String rest) {
        Params params = request.params(PARAMETERS);
        String category = params.text("category").orElse("");
        if (!category.isEmpty() && !CATEGORIES.contains(category)) {
            throw Problem.parameter("category", "category must be one of " + String.join(", ", CATEGORIES) + ".");
        }
        int limit =
                (int) params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_USUAL).longValue();
        if (EventWriter.isWantedBy(request)) {
            Optional<String> last = request.header("Last-Event-ID").or(() -> params.text("after"));
            return EventWriter.answer(new Flow(position(last), category));
        }
        EventLog.Page page = events.after(position(params.text("after")), category, limit);
        JsonWriter json = new JsonWriter(1 << 12);
        json.object().name("events").array();
        page.events().forEach(event -> EventJson.write(json, event));
        json.endArray().name("next").text(events.cursor(page.position()));
        return Answer.json(200, json.end());
    }

    private long position(Optional<String> after) {
        return after.map(events::positionOf).orElse(0L);
    }

    /** Every event from a place on, until the client or the node goes. */
    private final class Flow implements Answer.Stream {
        private final String category;
        private long position;

        Flow(long position, String category) {
            this.position = position;
            this.category = category;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            EventWriter writer = new EventWriter(out, nanos);
            while (!stopping.getAsBoolean()) {
                EventLog.Page page = events.after(position, category, LIMIT_MAX);
                position = page.position();
                for (Event event : page.events()) {
                    writer.event("", event.id(), json -> EventJson.write(json, event));
                }
                writer.flushOrKeepAlive();
                events.await(position, EventWriter.SLICE);
            }
            writer.closing();
        }

        @Override
        public void close() {}
    }
}
