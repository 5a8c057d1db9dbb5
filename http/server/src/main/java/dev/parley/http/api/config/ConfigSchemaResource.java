package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker;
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
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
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
import dev.parley.store.data.Texts;
import dev.parley.store.data.Version;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigSchemas;
import dev.parley.store.view.Rollouts;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** {@code /v1/config-schemas/<prefix>}: by which JSON Schema the members judge values. */
public final class ConfigSchemaResource implements Resource {
    private static final RouteRights PREFIX_RIGHTS = RouteRights.of((request, prefix) -> List.of(Need.of(
            RouteRights.adminVerb(request),
            AccessKind.CONFIG,
            new SchemaScope(PathKeys.ofPath(prefix)).writtenRange())));

    private static final int PATHS_TOLD_MAX = 100;
    private static final int PATHS_IN_DETAIL_MAX = 5;
    private static final int RULE_CHARS_MAX = 200;

    private final ConfigChecker judge;
    private final LongSupplier nanos;

    public ConfigSchemaResource(ConfigChecker judge, LongSupplier nanos) {
        this.judge = judge;
        this.nanos = nanos;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated(
                                "/v1/config-schemas",
                                RouteRights.always(new Need.Somewhere(Verb.READ, AccessKind.CONFIG)),
                                AuditClass.CONTROL)
                        .get(this::list),
                Route.conditional("/v1/config-schemas/<prefix>", PREFIX_RIGHTS, AuditClass.CONTROL)
                        .get(this::get)
                        .put(this::put)
                        .delete(this::delete));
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

    /** Judged here, stored only if what was judged is still what is there; otherwise judged again. */
    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = PathKeys.ofPath(ctx.pathParam("prefix"));
        Params params = request.params(List.of("force", "timeout", EmergencyParameter.NAME));
        boolean force = params.flag("force");
        long deadline = nanos.getAsLong() + params.timeout().toNanos();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(Limits.VALUE_BYTES_MAX);
        Bytes schema = JsonReader.written(request, content, Limits.VALUE_BYTES_MAX);
        judge.malformation(schema).ifPresent(why -> {
            throw Problem.of(ProblemType.REJECTED, "The schema is not a valid JSON Schema: " + why + ".")
                    .with(json -> {
                        json.name("errors").array().object();
                        json.name("field").text("").name("rule").text(why).end().endArray();
                    });
        });
        for (long attempt = 0; ; attempt++) {
            Duration left = Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
            long judged = force ? 0 : judge(request, prefix, schema, left);
            Command command = EmergencyParameter.apply(
                    request, conditions.before(new ConfigCommand.PutSchema(prefix, schema, judged)));
            Result result = request.replica().submit(companions.part(command, request, content, attempt), left);
            boolean again = Outcomes.first(result) instanceof Result.Decided(Outcome.Superseded changed, long at)
                    && deadline - nanos.getAsLong() > 0;
            if (!again) {
                return Outcomes.answer(result, ConfigChanges.asked(request.caller(), command));
            }
        }
    }

    /** @return the revision as of which every value holds */
    private long judge(ApiRequest request, Key prefix, Bytes schema, Duration timeout) {
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            Caller caller = request.caller();
            Map<Key, String> violating = violations(read, caller, new SchemaScope(prefix), schema);
            if (!violating.isEmpty()) {
                violating.keySet().removeIf(path -> !caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
                throw read.mark(Problem.of(ProblemType.SCHEMA_VIOLATED, describe(violating))
                        .with(json -> {
                            json.name("paths").array();
                            violating.keySet().forEach(path -> json.text(path.toString()));
                            caller.markFiltered(json.endArray(), AccessKind.CONFIG);
                        }));
            }
            return Math.max(1, read.revision());
        }
    }

    /** The first broken rule of each entry whose stable value, or whose value in a roll-out, violates the schema. */
    private Map<Key, String> violations(OpenRead read, Caller caller, SchemaScope scope, Bytes schema) {
        Map<Key, String> rules = new TreeMap<>();
        BiConsumer<Key, Bytes> check =
                (path, json) -> judge.faultsIn(scope, schema, path, json, ConfigChanges.mayOpen(caller))
                        .forEach(fault -> rules.putIfAbsent(path, fault.rule()));
        read.scan(Keyspace.CONFIG, scope.range(), false, (path, live) -> {
            check.accept(path, ConfigEntry.of(live).json());
            return rules.size() < PATHS_TOLD_MAX;
        });
        read.scan(Keyspace.CONFIG_TRAIL, scope.range(), false, (path, trail) -> {
            // The state machine refuses a schema while a path with its literal prefix is being rolled out.
            if (!scope.matchesLiterally(path)) {
                Rollouts.stagedValue(read.view(), path, read.revision()).ifPresent(json -> check.accept(path, json));
            }
            return rules.size() < PATHS_TOLD_MAX;
        });
        return rules;
    }

    private static String describe(Map<Key, String> rules) {
        String named = rules.entrySet().stream()
                .limit(PATHS_IN_DETAIL_MAX)
                .map(rule -> rule.getKey() + ": " + Texts.shortened(rule.getValue(), RULE_CHARS_MAX) + "; ")
                .collect(Collectors.joining());
        return named + (rules.size() > PATHS_IN_DETAIL_MAX ? "and others; " : "")
                + "use force=true to attach the schema despite the existing values.";
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key prefix = PathKeys.ofPath(ctx.pathParam("prefix"));
        Duration timeout =
                request.params(List.of("timeout", EmergencyParameter.NAME)).timeout();
        Command command = EmergencyParameter.apply(
                request, Conditions.of(request).before(new ConfigCommand.DeleteSchema(prefix)));
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }
}
