package dev.parley.http.api.config;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.poll.LongPoll;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.read.WaitingClients;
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
import dev.parley.http.message.Percent;
import dev.parley.http.message.Preferences;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigEntry;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /v1/config/<path>}: one entry of the configuration, changed by agreement of the members. */
public final class ConfigResource implements Resource {
    public static final List<String> WRITE_PARAMETERS = List.of(
            "quorum", "applied", "timeout", ChangeRequests.ALLOW, ChangeRequests.UNSEAL, ChangeRequests.EMERGENCY);
    static final int COMMENT_CHARS_MAX = 1_000;

    private static final List<String> READ_PARAMETERS = Stream.concat(
                    ReadLevel.PARAMETERS.stream(), Stream.of(ConfigClients.PARAMETER))
            .toList();

    /** Of one path; several have their comment in the body. */
    private static final List<String> PATH_PARAMETERS = List.of(
            "quorum",
            "applied",
            "timeout",
            "comment",
            ChangeRequests.ALLOW,
            ChangeRequests.UNSEAL,
            ChangeRequests.EMERGENCY);

    private final ConfigService service;
    private final LongPoll longPoll;
    private final ConfigClients clients;
    private final WaitingClients waiting;

    public ConfigResource(ConfigService service, LongPoll longPoll, ConfigClients clients, WaitingClients waiting) {
        this.waiting = waiting;
        this.service = service;
        this.longPoll = longPoll;
        this.clients = clients;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/config/<path>", RouteRights.key(AccessKind.CONFIG), AuditClass.CONTROL)
                .get("read <path>", this::get)
                .put("set <path>", this::put)
                .delete("delete <path>", this::delete));
    }

    // -- reading --------------------------------------------------------------------------------------------------

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key path = PathKeys.ofPath(ctx.pathParam("path"));
        Params params = request.params(READ_PARAMETERS);
        ReadLevel level = ReadLevel.of(params);
        Replica seen = clients.seenBy(request, params, request.replica());
        Conditions conditions = Conditions.of(request);
        Optional<Duration> wait = Preferences.wait(request);
        if (wait.isEmpty() || !conditions.hasIfNoneMatch() || level.revision().isPresent()) {
            var redactor = new HistoryRedactor(request.caller()::may);
            return ConfigReads.answer(level, seen, read -> evaluate(read.redactedBy(redactor), path, conditions));
        }
        Supplier<Answer> answer = () -> longPoll.on(seen)
                .await(request, level, Keyspace.CONFIG, path, wait.get(), read -> evaluate(read, path, conditions));
        return waiting.during(request, params, KeyRange.single(path), answer);
    }

    private static Answer evaluate(OpenRead read, Key path, Conditions conditions) {
        Optional<Version.Live> found = read.get(Keyspace.CONFIG, path);
        long modRevision = found.map(Version.Live::modRevision).orElse(0L);
        read.require(conditions, modRevision);
        if (found.isEmpty()) {
            throw read.mark(Problem.of(ProblemType.NO_SUCH_PATH, "There is no configuration entry " + path + "."));
        }
        Version.Live live = found.get();
        Answer answer = Answer.of(conditions.isKnown(modRevision) ? 304 : 200)
                .etag(modRevision)
                .header("Parley-Create-Revision", live.createRevision())
                .header("Parley-Version", live.version());
        if (answer.status() == 200) {
            answer.stored(Answer.JSON, ConfigEntry.of(live).json().unsafeArray());
        }
        return read.mark(answer);
    }

    // -- writing --------------------------------------------------------------------------------------------------

    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key path = PathKeys.ofPath(ctx.pathParam("path"));
        Params params = request.params(PATH_PARAMETERS);
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(Limits.VALUE_BYTES_MAX);
        Bytes json = JsonReader.written(request, content, Limits.VALUE_BYTES_MAX);
        Released released = commit(
                request,
                ChangeRequests.context(request, companions, content, params.timeout()),
                new ConfigChange(path, Optional.of(json)),
                ReleaseBody.terms(params, conditions, comment(params)));
        Agreed agreed = released.agreed();
        JsonWriter body = new JsonWriter(json.size() + 256);
        body.object().name("path").utf8(path.bytes().unsafeArray());
        body.name("value").json(json.unsafeArray());
        ChangeJson.warningsIfAny(body, released.warnings());
        describe(body, agreed);
        int status = agreed.committed().pending().isEmpty() ? isNew(request.replica(), path, agreed) ? 201 : 200 : 202;
        Answer answer = answer(status, body, agreed).etag(agreed.committed().revision());
        return status == 201
                ? answer.header(
                        "Location",
                        "/v1/config/" + Percent.encodePath(path.bytes().unsafeArray()))
                : answer;
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Key path = PathKeys.ofPath(ctx.pathParam("path"));
        Params params = request.params(PATH_PARAMETERS);
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Released released = commit(
                request,
                ChangeRequests.context(request, companions, Bytes.EMPTY, params.timeout()),
                new ConfigChange(path, Optional.empty()),
                ReleaseBody.terms(params, conditions, comment(params)));
        Agreed agreed = released.agreed();
        long revision = agreed.committed().revision();
        if (!agreed.committed().pending().isEmpty()) {
            JsonWriter body = new JsonWriter(256);
            body.object().name("path").utf8(path.bytes().unsafeArray());
            describe(body, agreed);
            return ChangeJson.withWarningsHeader(answer(202, body, agreed), released.warnings());
        }
        Answer answer = ChangeJson.withWarningsHeader(Answer.of(204).revision(revision), released.warnings());
        mark(answer, agreed);
        boolean wasElement = !released.changes().getFirst().path().equals(path);
        return answer.header(
                "Parley-Deleted",
                wasElement || changed(request.replica(), path, agreed).isPresent() ? 1 : 0);
    }

    private Released commit(ApiRequest request, ChangeContext context, ConfigChange change, ReleaseTerms terms) {
        request.trail().quote(terms.comment());
        Release release = ChangeProblems.orRefuse(
                request, service.prepare(context, List.of(change), terms.from(ReleaseBody.sourceOf(request))));
        return ChangeProblems.orRefuse(request, service.commit(context, release));
    }

    public static String comment(Params params) {
        String comment = params.text("comment").orElse("");
        if (comment.length() > COMMENT_CHARS_MAX) {
            throw Problem.parameter("comment", "comment must be at most " + COMMENT_CHARS_MAX + " characters long.");
        }
        return comment;
    }

    /** What the commit made of the path; empty when it left it as it was. */
    private Optional<Version> changed(Replica replica, Key path, Agreed agreed) {
        Optional<StateView> view = replica.view();
        if (view.isEmpty()) {
            return Optional.empty();
        }
        try (StateView open = view.get()) {
            return open.at(Keyspace.CONFIG, path, agreed.committed().revision())
                    .filter(version ->
                            version.modRevision() == agreed.committed().revision());
        }
    }

    private boolean isNew(Replica replica, Key path, Agreed agreed) {
        return changed(replica, path, agreed)
                .filter(version -> version instanceof Version.Live live && live.version() == 1)
                .isPresent();
    }

    /** The rest of what every change by agreement answers, and the end of the object. */
    static void describe(JsonWriter json, Agreed agreed) {
        json.name("revision").number(agreed.committed().revision());
        json.name("proposal").text(ConfigJson.id(agreed.committed().proposal()));
        ConfigJson.votes(json, agreed.committed().proposal().votes());
        json.name("applied").object();
        agreed.committed().appliedMillis().forEach((member, millis) -> json.name(member)
                .object()
                .name("after_ms")
                .number(millis)
                .end());
        json.end();
        if (!agreed.committed().pending().isEmpty()) {
            json.name("pending").array();
            agreed.committed().pending().forEach(json::text);
            json.endArray();
        }
        json.end();
    }

    static Answer answer(int status, JsonWriter body, Agreed agreed) {
        Answer answer = Answer.json(status, body).revision(agreed.committed().revision());
        mark(answer, agreed);
        return answer;
    }

    private static void mark(Answer answer, Agreed agreed) {
        if (agreed.replayed()) {
            answer.header("Idempotent-Replay", "true");
        }
    }
}
