package dev.parley.http.api.process;

import dev.parley.coordination.process.LibraryJob;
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
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;

/** {@code /v1/jobs}: the jobs that client libraries schedule. A caller sees the jobs whose keys it may read. */
public final class LibraryJobResource implements Resource {
    private static final List<String> PARAMETERS = List.of("after", "limit", "consistency", "min_revision", "timeout");
    private static final long LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final int PAGE_BYTES_MAX = 8 << 20;

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/jobs", RouteRights.some(AccessKind.KEY), AuditClass.DATA)
                .get("list the jobs of the libraries", ctx -> list(ApiRequest.of(ctx))));
    }

    private static Answer list(ApiRequest request) {
        Params params = request.params(PARAMETERS);
        String after = LockPaths.after(params);
        long limit = params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT);
        Caller caller = request.caller();
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            Page page = new Page(read.view(), limit);
            KeyRange range = LibraryJob.KEYS.behind(Key.of(LibraryJob.PREFIX + after));
            read.view().scan(Keyspace.KV, range, read.revision(), false, (key, live) -> LibraryJob.nameOf(key)
                    .filter(name -> caller.may(Need.of(Verb.READ, AccessKind.KEY, key)))
                    .map(name -> page.take(name, live.value()))
                    .orElse(true));

            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision());
            json.name("more").bool(page.more).name("next");
            if (page.more) {
                json.text(page.last);
            } else {
                json.nothing();
            }
            json.name("items").array();
            page.jobs.forEach(job -> write(json, job));
            json.endArray();
            if (!caller.may(Need.of(Verb.READ, AccessKind.KEY, LibraryJob.KEYS))) {
                json.name("filtered").bool(true);
            }
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static void write(JsonWriter json, LibraryJob job) {
        json.object().name("name").text(job.name());
        json.name("health").text(job.health().text());
        json.name("instance").text(job.instance());
        if (job.hasRun()) {
            json.name("last_due_at").text(Times.format(job.start().toEpochMilli()));
        }
        job.next().ifPresent(next -> json.name("next_due_at").text(Times.format(next.toEpochMilli())));
        job.warning().ifPresent(warning -> json.name("warning").text(warning));
        json.end();
    }

    /** Keys with foreign content count toward the page's limits too, which bounds the work of a request. */
    private static final class Page {
        private final List<LibraryJob> jobs = new ArrayList<>();
        private final MapView view;
        private long keysLeft;
        private long bytesLeft = PAGE_BYTES_MAX;
        private boolean more;
        private String last = "";

        Page(MapView view, long limit) {
            this.view = view;
            this.keysLeft = limit;
        }

        boolean take(String name, Bytes value) {
            more = keysLeft == 0 || bytesLeft <= 0;
            if (!more) {
                LibraryJob.of(view, name, value).ifPresent(jobs::add);
                last = name;
                keysLeft--;
                bytesLeft -= value.size();
            }
            return !more;
        }
    }
}
