package dev.parley.http.api.config;

import dev.parley.coordination.config.queue.ChangedPaths;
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
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.config.SchemaScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.ConfigSchemas;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/** {@code /v1/config-schemas/<prefix>}: by which JSON Schema the members judge values. */
public final class ConfigSchemaResource implements Resource {
    /** Either of two permissions allows a change, so the handlers check those. */
    private static final RouteRights PREFIX_RIGHTS = RouteRights.of((request, prefix) -> request.changes()
            ? List.of()
            : List.of(Need.of(Verb.READ, AccessKind.CONFIG, new SchemaScope(PathKeys.ofPath(prefix)).writtenRange())));

    private final PrefixSchemaCheck check;
    private final ConfigChanges changes;

    public ConfigSchemaResource(ConfigChanges changes) {
        this.check = new PrefixSchemaCheck(changes.applications().checker());
        this.changes = changes;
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

    private static Key prefixToChange(Context ctx) {
        Key prefix = PathKeys.ofPath(ctx.pathParam("prefix"));
        Caller caller = ApiRequest.of(ctx).caller();
        SchemaPermission.require(
                caller, CommandNeeds.toChangeSchema(new SchemaScope(prefix).writtenRange(), caller::may));
        return prefix;
    }

    /** Judged here, stored only if what was judged is still what is there; otherwise judged again. */
    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = prefixToChange(ctx);
        Params params = request.params(List.of("force", "timeout", EmergencyParameter.NAME));
        boolean force = params.flag("force");
        Duration timeout = params.timeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(Limits.VALUE_BYTES_MAX);
        Bytes schema = JsonReader.written(request, content, Limits.VALUE_BYTES_MAX);
        PrefixSchemaCheck.requireReadable(request.caller(), prefix);
        check.requireWellFormed(schema, "");
        var attempts = new ChangeAttempts(changes, request, companions, content, timeout);
        if (!force) {
            attempts.catchUp();
        }
        LongFunction<Command> checkedAt = revision -> EmergencyParameter.apply(
                request, conditions.before(new ConfigCommand.PutSchema(prefix, schema, revision)));
        Result result = attempts.runWithoutVote(ChangeComputation.of(
                ChangeFootprint.ofSchema(prefix),
                ChangedPaths.of(List.of(), List.of(prefix)),
                List.of(new ConfigChange(prefix, Optional.of(schema))),
                () -> checkedAt.apply(force ? 0 : judge(request, attempts, prefix, schema))));
        return Outcomes.answer(result, ConfigChanges.asked(request.caller(), checkedAt.apply(0)));
    }

    /** @return the revision as of which every value holds */
    private long judge(ApiRequest request, ChangeAttempts attempts, Key prefix, Bytes schema) {
        try (OpenRead read = attempts.read()) {
            check.requireSatisfied(read, request.caller(), prefix, schema, Set.of());
            return Math.max(1, read.revision());
        }
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = prefixToChange(ctx);
        Duration timeout =
                request.params(List.of("timeout", EmergencyParameter.NAME)).timeout();
        Command command = EmergencyParameter.apply(
                request, Conditions.of(request).before(new ConfigCommand.DeleteSchema(prefix)));
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }
}
