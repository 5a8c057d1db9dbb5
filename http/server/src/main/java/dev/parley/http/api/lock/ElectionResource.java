package dev.parley.http.api.lock;

import dev.parley.http.api.answer.LockAnswers;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.LockCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.view.Locks;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** {@code /v1/elections}: an exclusive lock whose holder says something of itself that others may watch. */
public final class ElectionResource implements Resource {
    private static final LockName.Kind KIND = LockName.Kind.ELECTION;

    private final LockResource locks;
    private final WatcherRegistry watches;
    private final Environment ambient;

    public ElectionResource(LockResource locks, WatcherRegistry watches, Environment ambient) {
        this.locks = locks;
        this.watches = watches;
        this.ambient = ambient;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/elections/<name>", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .post("campaign in the election <name>", ctx -> locks.acquire(ctx, KIND))
                        .get("read the election <name>", this::get),
                Route.replicated("/v1/elections/<name>/watch", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .withEvents()
                        .direct("GET", "watch the election <name>", this::watch),
                Route.replicated(
                                "/v1/elections/<name>/holders/<token>",
                                RouteRights.named(AccessKind.LOCK),
                                AuditClass.DATA)
                        .delete("resign from the election <name>", ctx -> locks.release(ctx, KIND)),
                Route.replicated(
                                "/v1/elections/<name>/holders/<token>/value",
                                RouteRights.named(AccessKind.LOCK),
                                AuditClass.DATA)
                        .put("set the leader's value in the election <name>", this::setValue),
                Route.replicated(
                                "/v1/elections/<name>/holders/<token>/returned",
                                RouteRights.named(AccessKind.LOCK),
                                AuditClass.DATA)
                        .put("mark the leader's function as returned in the election <name>", this::markReturned));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        LockName name = LockResource.name(KIND, ctx.pathParam("name"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            Optional<Lock> election = Locks.find(read.view(), name);
            JsonWriter json = new JsonWriter(512);
            json.object().name("name").text(name.name());
            leader(json, read.view(), name, election.flatMap(lock -> lock.holders().stream()
                    .findFirst()));
            LockAnswers.waiting(json, KIND, election.map(Lock::waiters).orElse(List.of()));
            LockAnswers.heldAs(json, read.view(), name);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    static void leader(JsonWriter json, MapView view, LockName name, Optional<Lock.Holder> leader) {
        json.name("leader");
        if (leader.isEmpty()) {
            json.nothing();
            return;
        }
        json.object();
        LockAnswers.fields(json, KIND, leader.get());
        LockAnswers.returned(json, view, name, leader.get());
        json.end();
    }

    private Answer watch(ApiRequest request, String rest) {
        LockName name = LockResource.name(KIND, rest);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            return read.mark(Answer.of(200))
                    .events(new ElectionStream(request.replica(), ambient.nanos(), watches::isStopping, name));
        }
    }

    private Answer markReturned(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        LockName name = LockResource.name(KIND, ctx.pathParam("name"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        if (content.size() > 0) {
            JsonObject.read(request, content, body -> body.only(List.of()));
        }
        Command command = new LockCommand.MarkReturned(name, LockResource.token(ctx.pathParam("token")));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    /** The body is the value; an object whose only field is {@code value} or {@code value_base64} carries it. */
    private Answer setValue(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        LockName name = LockResource.name(KIND, ctx.pathParam("name"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command =
                new LockCommand.SetCandidateValue(name, LockResource.token(ctx.pathParam("token")), value(content));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private static Bytes value(Bytes content) {
        return isWrapped(content) ? LockBody.value(JsonObject.parse(content)) : LockBody.bounded(content, "body");
    }

    private static boolean isWrapped(Bytes content) {
        if (content.size() > 2 * Limits.CANDIDATE_VALUE_BYTES_MAX) {
            return false;
        }
        try {
            JsonNode json = JsonReader.stored(TextEncoding.repaired(content));
            return json.isObject()
                    && json.size() == 1
                    && (json.path("value").isString()
                            || json.path("value_base64").isString());
        } catch (Problem noJson) {
            return false;
        }
    }
}
