package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code /v1/config-apps}: the applications and profiles that have entries and that the caller may read. */
public final class ConfigAppListResource implements Resource {
    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/config-apps", ApplicationReads.RIGHTS, AuditClass.CONTROL)
                .get("list the services", this::list));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            Caller caller = request.caller();
            Map<String, List<String>> applications = new TreeMap<>();
            for (String layer : layers(read, KeyRange.ALL)) {
                if (caller.may(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(layer))))) {
                    applications
                            .computeIfAbsent(LayerNames.applicationOf(layer), absent -> new ArrayList<>())
                            .add(LayerNames.profileOf(layer));
                }
            }
            JsonWriter json = new JsonWriter(1 << 10);
            json.object()
                    .name("revision")
                    .number(read.revision())
                    .name("applications")
                    .array();
            applications.forEach((name, profiles) -> {
                json.object().name("name").text(name).name("profiles").array();
                profiles.forEach(json::text);
                json.endArray().end();
            });
            caller.markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    public static List<String> layers(OpenRead read, KeyRange range) {
        return StoredLayers.list(range, (part, visitor) -> read.scan(Keyspace.CONFIG, part, false, visitor))
                .orElseThrow(() -> read.mark(Problem.of(ProblemType.ANSWER_TOO_LARGE, StoredLayers.TOO_MANY)));
    }
}
