package dev.parley.http.api.config;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigSchemas;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/config-schemas/<prefix>}: by which JSON Schema the members judge values. */
public final class ConfigSchemaResource implements Resource {
    /** Either of two permissions allows a change, so the handlers check those. */
    private static final RouteRights PREFIX_RIGHTS = RouteRights.of((request, prefix) -> request.changes()
            ? List.of()
            : List.of(Need.of(Verb.READ, AccessKind.CONFIG, new SchemaScope(PathKeys.ofPath(prefix)).writtenRange())));

    private final ConfigService service;

    public ConfigSchemaResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated(
                                "/v1/config-schemas",
                                RouteRights.always(new Need.Somewhere(Verb.READ, AccessKind.CONFIG)),
                                AuditClass.CONTROL)
                        .get("list the schemas", this::list),
                Route.conditional("/v1/config-schemas/<prefix>", PREFIX_RIGHTS, AuditClass.CONTROL)
                        .get("read the schema of <prefix>", this::get)
                        .put("save the schema of <prefix>", this::put)
                        .delete("delete the schema of <prefix>", this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(512);
            json.object().name("revision").number(read.revision()).name("items").array();
            Caller caller = request.caller();
            ConfigSchemas.all(read.view(), read.revision()).stream()
                    .filter(schema -> caller.may(Need.of(
                            Verb.READ,
                            AccessKind.CONFIG,
                            KeyRange.prefix(schema.prefix().bytes()))))
                    .forEach(schema -> json.object()
                            .name("prefix")
                            .utf8(schema.prefix().bytes().unsafeArray())
                            .name("mod_revision")
                            .number(schema.revision())
                            .end());
            caller.markFiltered(json.endArray(), AccessKind.CONFIG);
            json.end();
            return read.mark(Answer.json(200, json));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = PathKeys.ofPath(ctx.pathParam("prefix"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Conditions conditions = Conditions.of(request);
        try (OpenRead read = level.open(request.replica())) {
            Optional<Version.Live> schema = read.get(Keyspace.CONFIG_SCHEMA, prefix);
            read.require(conditions, schema.map(Version.Live::modRevision).orElse(0L));
            if (schema.isEmpty()) {
                throw read.mark(
                        Outcomes.problem(new Outcome.SchemaUnknown(prefix), read.revision(), Outcomes.Asked.NOTHING));
            }
            return read.mark(Answer.of(200)
                    .etag(schema.get().modRevision())
                    .stored(Answer.JSON, schema.get().value().unsafeArray()));
        }
    }

    private Key prefixToChange(Context ctx) {
        Key prefix = PathKeys.ofPath(ctx.pathParam("prefix"));
        ApiRequest request = ApiRequest.of(ctx);
        return ChangeProblems.orRefuse(request, service.authorizeSchema(ChangeRequests.readOnly(request), prefix));
    }

    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = prefixToChange(ctx);
        Params params = request.params(List.of("force", "timeout", ChangeRequests.ALLOW, ChangeRequests.EMERGENCY));
        boolean force = params.flag("force");
        Duration timeout = params.timeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(Limits.VALUE_BYTES_MAX);
        Bytes schema = JsonReader.written(request, content, Limits.VALUE_BYTES_MAX);
        ChangeContext context = ChangeRequests.context(request, companions, content, timeout);
        Submitted put = ChangeProblems.orRefuse(
                request, service.putSchema(context, prefix, schema, conditions.forWrite(), force));
        return Outcomes.answer(put.result(), ChangeProblems.asked(request.caller(), put.command()));
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = prefixToChange(ctx);
        Duration timeout =
                request.params(List.of("timeout", ChangeRequests.EMERGENCY)).timeout();
        Command command = Conditions.of(request).before(new ConfigCommand.DeleteSchema(prefix));
        ChangeContext context = ChangeRequests.context(request, WriteHeaders.of(request), Bytes.EMPTY, timeout);
        Submitted deleted = ChangeProblems.orRefuse(request, service.submit(context, command));
        return Outcomes.answer(deleted.result(), Outcomes.Asked.of(deleted.command()));
    }
}
