package dev.parley.http.api.process;

import dev.parley.coordination.process.ProcessStatus;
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
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LockPaths;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * {@code /v1/singletons}: both sorts of singleton, which are processes with one instance and the elections in which libraries run theirs.
 * A caller sees the processes and the elections that it may read. If a name is used for both, it stands for the process, unless that was stopped.
 */
public final class SingletonResource implements Resource {
    private static final List<String> PARAMETERS = List.of("after", "limit", "consistency", "min_revision", "timeout");
    private static final long LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;

    private final ProcessResource processes;
    private final LongSupplier epochMillis;

    public SingletonResource(ProcessResource processes, LongSupplier epochMillis) {
        this.processes = processes;
        this.epochMillis = epochMillis;
    }

    @Override
    public List<Route> routes() {
        RouteRights ofCollection = RouteRights.of((request, subject) ->
                request.changes() ? List.of(new Need.Somewhere(Verb.WRITE, AccessKind.PROCESS)) : List.of());
        return List.of(
                Route.replicated("/v1/singletons/<name>", RouteRights.ANY_USER, AuditClass.CONTROL)
                        .get("read the singleton <name>", this::get),
                Route.conditional("/v1/singletons", ofCollection, AuditClass.CONTROL)
                        .post("register a singleton[ named <object>]", processes::start)
                        .get("list the singletons", this::list));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = LockPaths.nameOf(ctx.pathParam("name"));
        Caller caller = request.caller();
        boolean seesProcess = caller.sees(AccessKind.PROCESS, name);
        boolean seesElection = caller.sees(AccessKind.LOCK, name);
        caller.require(Need.of(Verb.READ, seesElection && !seesProcess ? AccessKind.LOCK : AccessKind.PROCESS, name));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Conditions conditions = Conditions.of(request);
        try (OpenRead read = level.open(request.replica())) {
            LockName election = new LockName(LockName.Kind.ELECTION, name);
            Optional<Lock> candidates = Locks.find(read.view(), election).filter(found -> seesElection);
            Optional<Processes.Process> process = Processes.find(read.view(), name)
                    .filter(found -> seesProcess && (found.run() || candidates.isEmpty()));
            if (process.isPresent()) {
                return processes.show(read, process.get(), conditions);
            }
            long tag = candidates
                    .map(found -> termOf(found).orElse(read.revision()))
                    .orElse(0L);
            read.require(conditions, tag);
            if (candidates.isEmpty()) {
                throw read.mark(notFound(name, seesProcess, seesElection));
            }
            JsonWriter json = new JsonWriter(512);
            write(json, read.view(), election, candidates.get());
            return read.mark(Answer.json(200, json).etagForWrites(tag));
        }
    }

    private static Optional<Long> termOf(Lock candidates) {
        return candidates.holders().stream().findFirst().map(Lock.Holder::token);
    }

    private static Problem notFound(String name, boolean seesProcess, boolean seesElection) {
        String seen = seesProcess && seesElection ? "" : seesProcess ? " among the processes" : " among the elections";
        String unseen = seen.isEmpty() ? "" : " You may not read the other sort of singleton under that name.";
        return Problem.of(ProblemType.NO_SUCH_PROCESS, "There is no singleton " + name + seen + "." + unseen);
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Caller caller = request.caller();
        Need someElection = new Need.Somewhere(Verb.READ, AccessKind.LOCK);
        caller.require(caller.may(someElection) ? someElection : new Need.Somewhere(Verb.READ, AccessKind.PROCESS));
        Params params = request.params(PARAMETERS);
        String after = LockPaths.after(params);
        int limit = params.number("limit", 1, LIMIT_MAX).orElse(LIMIT_DEFAULT).intValue();
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            SortedMap<String, Consumer<JsonWriter>> found = find(read.view(), caller, after, limit + 1);
            List<String> page = found.keySet().stream().limit(limit).toList();
            boolean more = found.size() > limit;
            JsonWriter json = new JsonWriter(16 << 10);
            json.object().name("revision").number(read.revision());
            json.name("more").bool(more).name("next");
            if (more) {
                json.text(page.getLast());
            } else {
                json.nothing();
            }
            json.name("items").array();
            found.values().stream().limit(limit).forEach(item -> item.accept(json));
            json.endArray();
            boolean seesAllElections = caller.may(Need.of(Verb.READ, AccessKind.LOCK, KeyRange.ALL));
            caller.markFiltered(json, seesAllElections ? AccessKind.PROCESS : AccessKind.LOCK);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    /** The first {@code count} of each sort, by name. */
    private SortedMap<String, Consumer<JsonWriter>> find(MapView view, Caller caller, String after, int count) {
        SortedMap<String, Consumer<JsonWriter>> found =
                new TreeMap<>(Comparator.comparing((String name) -> Bytes.utf8(name)));
        Locks.visit(view, LockName.Kind.ELECTION, after, (election, candidates) -> {
            if (caller.sees(AccessKind.LOCK, election.name())) {
                // A queue can be long, so it is read again instead of kept.
                found.put(
                        election.name(),
                        json -> write(
                                json, view, election, Locks.find(view, election).orElseThrow()));
            }
            return found.size() < count;
        });
        Instant now = Instant.ofEpochMilli(epochMillis.getAsLong());
        Predicate<ProcessStatus> isShown =
                status -> status.process().specification().isSingleton()
                        && caller.sees(AccessKind.PROCESS, status.process().name());
        for (ProcessStatus status : ProcessResource.find(view, isShown, after, count)) {
            String name = status.process().name();
            if (status.process().run() || !found.containsKey(name)) {
                found.put(name, json -> ProcessJson.write(json, status, now));
            }
        }
        return found;
    }

    /** With the fields by which clients know a process, so that they can show either sort. */
    private static void write(JsonWriter json, MapView view, LockName election, Lock candidates) {
        Optional<Lock.Holder> leader = candidates.holders().stream().findFirst();
        json.object().name("name").text(election.name());
        json.name("kind").text(election.kind().text());
        json.name("state").text(leader.isPresent() ? "running" : "pending");
        json.name("node").nothing();
        json.name("token");
        leader.ifPresentOrElse(holder -> json.number(holder.token()), json::nothing);
        json.name("started_at");
        leader.flatMap(holder -> view.revision(holder.token()))
                .map(RevisionRecord::atMillis)
                .ifPresentOrElse(millis -> json.text(Times.format(millis)), json::nothing);
        leader.ifPresent(holder -> {
            json.name("candidate").text(holder.claim().owner());
            LockAnswers.returned(json, view, election, holder);
        });
        json.name("standby").number(candidates.waiters().size());
        LockAnswers.heldAs(json, view, election);
        json.end();
    }
}
