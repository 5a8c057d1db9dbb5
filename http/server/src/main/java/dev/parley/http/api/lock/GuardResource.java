package dev.parley.http.api.lock;

import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.FinalStar;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.LockCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.TypedPrefix;
import dev.parley.store.state.Guards;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/locks/<name>/guards}: below which prefixes a fence of the lock is mandatory. */
public final class GuardResource implements Resource {

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/locks/<name>/guards", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .get("list the guards of the lock <name>", this::list),
                Route.replicated("/v1/locks/<name>/guards/<id>", RouteRights.named(AccessKind.LOCK), AuditClass.DATA)
                        .put("save the guard <id> of the lock <name>", this::put)
                        .delete("delete the guard <id> of the lock <name>", this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String lock = LockPaths.nameOf(ctx.pathParam("name"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(256);
            json.object().name("name").text(lock);
            json.name("guards").array();
            for (Guards.Guard guard : Guards.of(read.view(), lock, read.revision())) {
                json.object().name("id").text(guard.id());
                json.name("prefix").utf8(guard.prefix().unsafeArray()).end();
            }
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String lock = LockPaths.nameOf(ctx.pathParam("name"));
        String id = ResourceNames.ofPath(ctx.pathParam("id"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Bytes prefix = JsonObject.read(request, content, GuardResource::prefix);
        var typed = new TypedPrefix(prefix.utf8());
        if (typed.endsWithStar()) {
            // The permission comes first, because the refusal tells whether such keys exist.
            request.caller().require(Need.of(Verb.WRITE, AccessKind.KEY, KeyRange.prefix(prefix)));
            try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
                FinalStar.requireMatch(read, typed, "/prefix");
            }
        }
        Command command = new LockCommand.PutGuard(lock, id, prefix);
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private static Bytes prefix(JsonObject body) {
        Bytes prefix = Bytes.utf8(body.only(List.of("prefix")).requiredText("prefix"));
        if (prefix.size() == 0 || prefix.size() > Key.SIZE_BYTES_MAX) {
            throw Problem.field("/prefix", "prefix must be 1 to " + Key.SIZE_BYTES_MAX + " bytes.");
        }
        return prefix;
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Command command = new LockCommand.DeleteGuard(
                LockPaths.nameOf(ctx.pathParam("name")), ResourceNames.ofPath(ctx.pathParam("id")));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }
}
