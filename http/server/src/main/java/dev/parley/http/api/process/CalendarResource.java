package dev.parley.http.api.process;

import dev.parley.coordination.process.cron.CronTimes;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** {@code /v1/calendar}: when a schedule is due by this node's clock, so that no client library has to parse cron expressions. */
public final class CalendarResource implements Resource {
    private static final List<String> PARAMETERS = List.of("schedule", "zone", "from", "timeout");

    /** Today's time in milliseconds is larger, so a client that confuses the units is refused. */
    private static final long FROM_MAX = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

    private final LongSupplier epochMillis;

    public CalendarResource(LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/calendar", RouteRights.ANY_USER, AuditClass.DATA)
                .get("read the due times of a schedule", ctx -> get(ApiRequest.of(ctx))));
    }

    private Answer get(ApiRequest request) {
        Params params = request.params(PARAMETERS);
        params.timeout(); // Clients send it with every request, but this one never waits.
        CronTimes times = times(params);
        Optional<Instant> from = params.number("from", 0, FROM_MAX).map(Instant::ofEpochSecond);
        Instant now = Instant.ofEpochMilli(epochMillis.getAsLong());
        Instant next = times.after(now)
                .orElseThrow(() -> Problem.parameter("schedule", "schedule names a time that never comes."));

        JsonWriter json = new JsonWriter(64);
        json.object().name("now").number(now.getEpochSecond()).name("due");
        from.flatMap(start -> times.latest(start, now))
                .ifPresentOrElse(due -> json.number(due.getEpochSecond()), json::nothing);
        json.name("next").number(next.getEpochSecond());
        return Answer.json(200, json.end());
    }

    private static CronTimes times(Params params) {
        String expression = params.text("schedule")
                .orElseThrow(() -> Problem.parameter(
                        "schedule", "schedule is required. It is a cron expression, such as 0 2 * * * or @daily."));
        try {
            return CronTimes.parse(
                    expression, params.text("zone").map(ZoneId::of).orElse(CronTimes.ZONE_DEFAULT));
        } catch (DateTimeException unknown) {
            throw Problem.parameter("zone", "zone must be a time zone such as Europe/Berlin.");
        } catch (IllegalArgumentException malformed) {
            throw Problem.parameter("schedule", "schedule must be a cron expression: " + malformed.getMessage());
        }
    }
}
