package dev.parley.http.api.kv;

import dev.parley.http.api.answer.KeyJson;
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
import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LeaseIds;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Percent;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.UserName;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Leases.Lease;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Ownership;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code /v1/leases}: what keys can be tied to, so that they die with their owner. */
public final class LeaseResource implements Resource {
    private static final List<String> LIST_PARAMETERS =
            List.of("limit", "after", "owner", "consistency", "min_revision", "timeout");
    private static final int LIMIT_DEFAULT = 100;
    private static final int PAGE_BYTES_MAX = 8 << 20;

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/leases", RouteRights.some(AccessKind.KEY), AuditClass.DATA)
                        .post("create a lease", this::grant)
                        .get("list the leases", this::list),
                // The owner of a lease needs no permission on keys: the lease may have come with a lock.
                Route.replicated("/v1/leases/<id>:keepalive", RouteRights.ANY_USER, AuditClass.DATA)
                        .post("renew lease <id>", this::keepAlive),
                Route.replicated("/v1/leases/<id>", RouteRights.ANY_USER, AuditClass.DATA)
                        .get("read lease <id>", this::get)
                        .delete("revoke lease <id>", this::revoke));
    }

    private Answer grant(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command = new LeaseCommand.GrantLease(JsonObject.read(request, content, LeaseResource::ttl));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private static Duration ttl(JsonObject body) {
        return body.only(List.of("ttl"))
                .duration("ttl", Limits.LEASE_TTL_MIN, Limits.LEASE_TTL_MAX)
                .orElseThrow(() -> body.missing("ttl"));
    }

    private Answer keepAlive(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        return submit(request, new LeaseCommand.KeepLeaseAlive(id(ctx.pathParam("id"))));
    }

    private Answer revoke(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        return submit(request, new LeaseCommand.RevokeLease(id(ctx.pathParam("id"))));
    }

    private Answer submit(ApiRequest request, Command command) {
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }

    private static long id(String raw) {
        return LeaseIds.idOf(text(raw));
    }

    private static String text(String raw) {
        return Percent.ofPath(raw)
                .map(bytes -> Bytes.wrap(bytes).utf8())
                .orElseThrow(() -> Problem.of(
                        ProblemType.MALFORMED_PATH,
                        "A percent sign in a URL must be followed by two hexadecimal digits."));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = ctx.pathParam("id");
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            Caller caller = request.caller();
            if (!Access.ownsLease(read.view(), caller.user(), id(id))) {
                caller.require(new Need.Somewhere(Verb.READ, AccessKind.KEY));
            }
            Optional<Lease> lease = Leases.find(read.view(), id(id));
            // A refusal would tell of keys that the caller may not read.
            if (lease.isEmpty() || !caller.seesLease(read.view(), lease.get().id())) {
                throw read.mark(Outcomes.noSuchLease(text(id)));
            }
            JsonWriter json = new JsonWriter(256);
            write(caller, json, read.view(), lease.get());
            return read.mark(Answer.json(200, json));
        }
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(LIST_PARAMETERS);
        long after = params.text("after")
                .flatMap(LeaseIds::parse)
                .orElseGet(() -> params.number("after", 0, Numbers.MAX).orElse(0L));
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) LIMIT_DEFAULT);
        Optional<String> owner = params.text("owner");
        if (owner.isPresent() && !UserName.isValid(owner.get())) {
            throw Problem.parameter("owner", "owner must be the name of a user.");
        }
        owner.filter(name -> !name.equals(request.caller().user()))
                .ifPresent(name -> request.caller().require(Need.of(Verb.READ, AccessKind.ACCESS, name)));
        ReadLevel level = ReadLevel.of(params);
        try (OpenRead read = level.open(request.replica())) {
            Caller caller = request.caller();
            List<Lease> page = new ArrayList<>();
            Predicate<Lease> collect = lease -> {
                if (caller.seesLease(read.view(), lease.id())) {
                    page.add(lease);
                }
                return page.size() <= limit;
            };
            if (owner.isPresent()) {
                Predicate<String> isOwner =
                        stored -> Ownership.nameOf(stored).equals(owner.get()) && caller.seesHoldingsOf(stored);
                Leases.visitOwned(read.view(), after, isOwner, collect);
            } else {
                Leases.visitAfter(read.view(), after, collect);
            }
            return read.mark(Answer.json(200, list(request.caller(), read, page, limit)));
        }
    }

    private static JsonWriter list(Caller caller, OpenRead read, List<Lease> leases, long limit) {
        JsonWriter json = new JsonWriter(1 << 10);
        json.object().name("items").array();
        int written = 0;
        while (written < leases.size() && written < limit && json.size() < PAGE_BYTES_MAX) {
            write(caller, json, read.view(), leases.get(written++));
        }
        boolean more = written < leases.size();
        json.endArray().name("revision").number(read.revision());
        json.name("more").bool(more).name("next");
        if (more) {
            json.text(Long.toString(leases.get(written - 1).id()));
        } else {
            json.nothing();
        }
        caller.markFiltered(json, AccessKind.KEY);
        return json.end();
    }

    private static void write(Caller caller, JsonWriter json, MapView view, Lease lease) {
        json.object().name("id").text(Long.toString(lease.id()));
        json.name("ttl").text(Durations.format(lease.ttl()));
        json.name("remaining").text(Durations.format(lease.left()));
        Access.ownerOfLease(view, lease.id()).filter(caller::seesHoldingsOf).ifPresent(owner -> json.name("owner")
                .text(owner));
        if (lease.claims() > 0) {
            json.name("locks").array();
            Locks.claimedBy(view, lease.id()).stream()
                    .distinct()
                    .filter(lock -> caller.sees(AccessKind.LOCK, lock.name()))
                    .forEach(lock -> json.text(lock.toString()));
            json.endArray();
        }
        List<Key> keys = Leases.keys(view, lease.id());
        List<Key> shown = keys.stream()
                .filter(key -> caller.may(Need.of(Verb.READ, AccessKind.KEY, key)))
                .toList();
        json.name("keys").array();
        shown.forEach(key -> KeyJson.text(json, key));
        json.endArray();
        if (shown.size() < keys.size()) {
            json.name("filtered").bool(true);
        }
        json.end();
    }
}
