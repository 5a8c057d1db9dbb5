package dev.parley.http.api.cluster.audit;

import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditLog;
import dev.parley.http.audit.AuditPage;
import dev.parley.http.audit.AuditQuery;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.KeyRange;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/** {@code /v1/audit}: searches this node's audit log. */
public final class AuditResource implements Resource {
    /** The log names users and the objects of their requests, as the report of refusals does, and so needs the same permission. */
    public static final RouteRights RIGHTS = RouteRights.always(Need.of(Verb.READ, AccessKind.ACCESS, KeyRange.ALL));

    public static final List<String> PARAMETERS =
            List.of("user", "text", "refused", "fold", "until", "before", "limit");

    private static final long LIMIT_DEFAULT = 100;
    private static final long LIMIT_MAX = 1_000;

    private final AuditLog log;

    public AuditResource(AuditLog log) {
        this.log = log;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/audit", RIGHTS, AuditClass.ACCESS).get("search the audit log", this::search));
    }

    private Answer search(Context ctx) {
        AuditPage page;
        try {
            page = log.search(query(ApiRequest.of(ctx).params(PARAMETERS)));
        } catch (IOException unreadable) {
            throw Problem.of(ProblemType.NOT_READY, "Node " + log.node() + " cannot read its audit log: " + unreadable);
        }
        JsonWriter json = new JsonWriter(16 << 10);
        json.object().name("entries").array();
        page.lines().forEach(json::json);
        json.endArray().name("damaged").number(page.damaged());
        json.name("more").bool(page.next().isPresent()).name("next");
        page.next().ifPresentOrElse(next -> json.text(next.toString()), json::nothing);
        return Answer.json(200, json.end());
    }

    private static AuditQuery query(Params params) {
        return new AuditQuery(
                params.text("user"),
                params.text("text").orElse(""),
                params.flag("refused"),
                params.flag("fold"),
                params.text("until").map(AuditResource::time),
                params.text("before").map(AuditResource::cursor),
                params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT).intValue());
    }

    private static Instant time(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException malformed) {
            throw Problem.parameter("until", "until must be a time such as 2026-01-31T12:00:00Z.");
        }
    }

    private static AuditPage.Cursor cursor(String text) {
        return AuditPage.Cursor.parse(text)
                .orElseThrow(() ->
                        Problem.parameter("before", "before must be the value of \"next\" from the previous page."));
    }
}
