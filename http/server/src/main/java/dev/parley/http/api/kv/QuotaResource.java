package dev.parley.http.api.kv;

import dev.parley.http.api.answer.QuotaAnswers;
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
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.PathKeys;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.QuotaCommand.DeleteQuota;
import dev.parley.store.command.QuotaCommand.PutQuota;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Quotas.Quota;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/quotas}: how much may be stored below prefixes of keys, and how much is. */
public final class QuotaResource implements Resource {
    private static final RouteRights PREFIX_RIGHTS = RouteRights.of((request, prefix) -> List.of(
            Need.of(RouteRights.adminVerb(request), AccessKind.KEY, KeyRange.prefix(PathKeys.prefixOfPath(prefix)))));

    private static final List<String> FIELDS = List.of("keys", "bytes");

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/quotas", RouteRights.some(AccessKind.KEY), AuditClass.CONTROL)
                        .get("list the quotas", this::list),
                Route.conditional("/v1/quotas/<prefix>", PREFIX_RIGHTS, AuditClass.CONTROL)
                        .get("read the quota of <prefix>", this::get)
                        .put("save the quota of <prefix>", this::put)
                        .delete("delete the quota of <prefix>", this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Caller caller = request.caller();
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(512);
            json.object().name("quotas").array();
            Quotas.all(read.view(), read.revision()).stream()
                    .filter(quota -> caller.may(Need.of(Verb.READ, AccessKind.KEY, KeyRange.prefix(quota.prefix()))))
                    .forEach(quota -> QuotaAnswers.write(json, quota));
            json.endArray();
            caller.markFiltered(json, AccessKind.KEY);
            return read.mark(Answer.json(
                    200, json.name("revision").number(read.revision()).end()));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Bytes prefix = PathKeys.prefixOfPath(ctx.pathParam("prefix"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Conditions conditions = Conditions.of(request);
        try (OpenRead read = level.open(request.replica())) {
            Optional<Quota> quota = Quotas.find(read.view(), prefix, read.revision());
            read.require(conditions, quota.map(Quota::revision).orElse(0L));
            if (quota.isEmpty()) {
                throw read.mark(QuotaAnswers.unknown(prefix));
            }
            JsonWriter json = new JsonWriter(256);
            QuotaAnswers.write(json, quota.get());
            return read.mark(Answer.json(200, json).etagForWrites(quota.get().revision()));
        }
    }

    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Bytes prefix = PathKeys.prefixOfPath(ctx.pathParam("prefix"));
        Duration timeout = request.onlyTimeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command = conditions.before(JsonObject.read(request, content, body -> quota(prefix, body)));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private static PutQuota quota(Bytes prefix, JsonObject body) {
        body.only(FIELDS);
        Optional<Long> keys = body.number("keys", 0, Numbers.MAX);
        Optional<Long> bytes = body.number("bytes", 0, Numbers.MAX);
        if (keys.isEmpty() && bytes.isEmpty()) {
            throw body.missing("keys");
        }
        return new PutQuota(prefix, keys.orElse(PutQuota.UNLIMITED), bytes.orElse(PutQuota.UNLIMITED));
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Command command =
                Conditions.of(request).before(new DeleteQuota(PathKeys.prefixOfPath(ctx.pathParam("prefix"))));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }
}
