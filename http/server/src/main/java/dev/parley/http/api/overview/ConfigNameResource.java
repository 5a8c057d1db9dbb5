package dev.parley.http.api.overview;

import dev.parley.coordination.config.read.NameSearch;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.config.ConfigAppListResource;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.KeyRange;
import io.javalin.http.Context;
import java.util.List;
import java.util.stream.Stream;

/** {@code /v1/config-names}: finds values by their names, in the layers that the caller may read. */
public final class ConfigNameResource implements Resource {
    private static final List<String> PARAMETERS =
            Stream.concat(Stream.of("find", "limit"), ReadLevel.NEWEST.stream()).toList();
    private static final int FIND_CHARS_MAX = 200;
    private static final long LIMIT_DEFAULT = 100;
    private static final long LIMIT_MAX = 1_000;

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/config-names", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                .get("search the names of values", this::find));
    }

    private Answer find(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(PARAMETERS);
        String text = params.text("find").orElse("");
        if (text.length() > FIND_CHARS_MAX) {
            throw Problem.parameter("find", "find can have at most " + FIND_CHARS_MAX + " characters.");
        }
        int limit = params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT).intValue();
        var search = new NameSearch(text, limit, request.heap()::require, request.heap()::release);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            search.examine(read, ConfigAppListResource.layers(read, KeyRange.ALL), request.caller()::may);

            JsonWriter json = new JsonWriter(1 << 10).object();
            json.name("revision").number(read.revision()).name("items").array();
            search.matches().forEach((match, profiles) -> {
                json.object().name("application").text(match.application());
                json.name("name").text(match.name());
                ConfigJson.texts(json, "profiles", List.copyOf(profiles));
                json.end();
            });
            json.endArray().name("truncated").bool(search.isTruncated());
            request.caller().markFiltered(json, AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }
}
