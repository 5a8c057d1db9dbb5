package dev.parley.http.api.lock;

import dev.parley.http.api.answer.LockAnswers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Params;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Locks;
import java.util.List;

/** {@code /v1/locks}, {@code /v1/semaphores} and {@code /v1/elections}: those that somebody holds or waits for. */
public final class LockListResource implements Resource {
    private static final List<String> PARAMETERS = List.of("after", "limit", "consistency", "min_revision", "timeout");
    private static final int LIMIT_DEFAULT = 100;
    private static final int PAGE_BYTES_MAX = 4 << 20;

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/locks", RouteRights.some(AccessKind.LOCK), AuditClass.DATA)
                        .get("list the locks", ctx -> list(ApiRequest.of(ctx), LockName.Kind.LOCK)),
                Route.replicated("/v1/semaphores", RouteRights.some(AccessKind.LOCK), AuditClass.DATA)
                        .get("list the semaphores", ctx -> list(ApiRequest.of(ctx), LockName.Kind.SEMAPHORE)),
                Route.replicated("/v1/elections", RouteRights.some(AccessKind.LOCK), AuditClass.DATA)
                        .get("list the elections", ctx -> list(ApiRequest.of(ctx), LockName.Kind.ELECTION)));
    }

    private Answer list(ApiRequest request, LockName.Kind kind) {
        Params params = request.params(PARAMETERS);
        String after = LockPaths.after(params);
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) LIMIT_DEFAULT);
        Caller caller = request.caller();
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            Page page = new Page(read.view(), limit);
            page.json.object().name("revision").number(read.revision());
            page.json.name("items").array();
            Locks.visit(
                    read.view(),
                    kind,
                    after,
                    (name, lock) -> !caller.sees(AccessKind.LOCK, name.name()) || page.take(name, lock));
            page.json.endArray().name("more").bool(page.more).name("next");
            if (page.more) {
                page.json.text(page.last);
            } else {
                page.json.nothing();
            }
            caller.markFiltered(page.json, AccessKind.LOCK);
            return read.mark(Answer.json(200, page.json.end()));
        }
    }

    private static final class Page {
        private final JsonWriter json = new JsonWriter(1 << 10);
        private final MapView view;
        private final long limit;
        private long count;
        private boolean more;
        private String last = "";

        Page(MapView view, long limit) {
            this.view = view;
            this.limit = limit;
        }

        boolean take(LockName name, Lock lock) {
            if (count == limit || json.size() >= PAGE_BYTES_MAX) {
                more = true;
                return false;
            }
            json.object().name("name").text(name.name());
            if (name.kind() == LockName.Kind.SEMAPHORE) {
                json.name("limit").number(lock.limit());
            }
            if (name.kind() == LockName.Kind.ELECTION) {
                json.name("leader");
                lock.holders().stream().findFirst().ifPresentOrElse(leader -> holder(name, leader), json::nothing);
            } else {
                json.name("holders").array();
                lock.holders().forEach(holder -> holder(name, holder));
                json.endArray();
            }
            LockAnswers.waiting(json, name.kind(), lock.waiters());
            LockAnswers.heldAs(json, view, name);
            json.end();
            last = name.name();
            count++;
            return true;
        }

        /** The token is the revision of the grant, which tells the time until it is compacted. */
        private void holder(LockName name, Lock.Holder holder) {
            json.object();
            LockAnswers.fields(json, name.kind(), holder);
            LockAnswers.returned(json, view, name, holder);
            view.revision(holder.token()).ifPresent(grant -> json.name("since").text(Times.format(grant.atMillis())));
            json.end();
        }
    }
}
