package dev.parley.http.api.watch;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.WatchedConfig;
import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.read.ReadableFilter;
import dev.parley.http.api.read.WaitingClients;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Keyspace;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.Watch.Filter;
import dev.parley.store.watch.WatchCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code /v1/watch} and {@code /v1/config-watch}: the changes of a range as they happen, as a stream or one revision at a time. */
public final class WatchResource implements Resource {
    private static final List<String> PARAMETERS = parameters(WatchedRange.PARAMETERS);
    private static final List<String> CONFIG_PARAMETERS = Stream.concat(
                    parameters(WatchedRange.CONFIG_PARAMETERS).stream(),
                    Stream.of(ConfigClients.PARAMETER, ReadableFilter.PARAMETER))
            .toList();

    private final WatchService desk;
    private final String node;
    private final ConfigClients clients;
    private final WaitingClients waiting;

    public WatchResource(WatchService desk, String node, ConfigClients clients, WaitingClients waiting) {
        this.waiting = waiting;
        this.desk = desk;
        this.node = node;
        this.clients = clients;
    }

    private static List<String> parameters(List<String> ranges) {
        List<String> parameters = new ArrayList<>(ranges);
        parameters.addAll(List.of("from", "initial", "prev", "keys_only", "filter", "base64", "wait"));
        parameters.addAll(ReadLevel.NEWEST);
        return List.copyOf(parameters);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/watch", RouteRights.range(AccessKind.KEY), AuditClass.CONTROL)
                        .withEvents()
                        .direct("GET", "watch the keys[ in <object>]", (request, rest) -> get(request, Keyspace.KV)),
                Route.replicated("/v1/watch/ws", RouteRights.ANY_USER, AuditClass.CONTROL)
                        .direct("GET", "open a WebSocket for watches", this::socket),
                Route.replicated("/v1/config-watch", ReadableFilter.RIGHTS, AuditClass.CONTROL)
                        .withEvents()
                        .direct("GET", "watch the configuration", (request, rest) -> get(request, Keyspace.CONFIG)));
    }

    private Answer socket(ApiRequest request, String rest) {
        // Each watch is judged when it is asked for. Those who could have none get no socket.
        Caller caller = request.caller();
        Need ledgers = new Need.Somewhere(Verb.READ, AccessKind.LEDGER);
        if (!caller.may(ledgers)) {
            caller.require(new Need.Somewhere(Verb.READ, AccessKind.KEY));
        }
        request.params(List.of());
        return Answer.socket(
                request,
                new WatchSocket(new WatchSocket.Parts(
                        desk.on(request.replica()),
                        request.caller(),
                        request.heap(),
                        request.id(),
                        node,
                        Turns.continuation())));
    }

    /** Where a watch begins, and who said so. */
    private record From(long revision, String field) {}

    private Answer get(ApiRequest request, Keyspace keyspace) {
        return prepare(request, keyspace).get();
    }

    private Supplier<Answer> prepare(ApiRequest request, Keyspace keyspace) {
        boolean config = keyspace == Keyspace.CONFIG;
        Params params = request.params(config ? CONFIG_PARAMETERS : PARAMETERS);
        WatchedRange range = config ? WatchedRange.ofConfig(params) : WatchedRange.of(params);
        Watch watch = new Watch(
                keyspace,
                range.range(),
                params.text("filter").map(WatchResource::filter).orElse(Filter.ALL));
        WatchEvents events =
                new WatchEvents(keyspace, !params.flag("keys_only"), params.flag("prev"), params.flag("base64"));
        boolean initial = params.flag("initial");
        Optional<Duration> wait = WatchService.wait(request, params);
        Optional<From> from = from(request, params);
        if (initial && (wait.isPresent() || params.has("from"))) {
            throw Problem.parameter(
                    "initial",
                    "The parameter \"initial\" works only for a stream that starts at the current revision, and"
                            + " cannot be combined with \"from\".");
        }
        if (config
                && params.flag(ReadableFilter.PARAMETER)
                && (initial || ConfigClients.client(request, params).isPresent())) {
            // Both are meant for programs, which must not run with a part of their configuration.
            throw Problem.parameter(
                    ReadableFilter.PARAMETER,
                    "The parameter readable cannot be combined with initial or with a client's name.");
        }
        WatchService seen = desk.on(config ? clients.seenBy(request, params, request.replica()) : request.replica());
        try (OpenRead read = ReadLevel.of(params).beginning(from.isPresent()).open(seen.replica())) {
            Optional<Long> historyStart = from.flatMap(first -> historyStartAfter(read, first.revision()));
            if (historyStart.isPresent()) {
                Problem gone = Compaction.problem(from.orElseThrow().field(), historyStart.get());
                return seen.refuse(request, read, gone, historyStart.get());
            }
            boolean needsRedaction = config
                    && WatchedConfig.needsRedaction(
                            range.range(), from.isPresent() || events.withPrevious(), request.caller()::mayThroughout);
            var readable = ReadableFilter.of(request.caller(), params, range.range());
            KeyFeed feed = new KeyFeed(
                            new WatchCursor(watch, from.map(From::revision).orElse(read.revision() + 1)),
                            events,
                            seen.replica() == request.replica(),
                            needsRedaction ? Optional.of(new HistoryRedactor(request.caller()::may)) : Optional.empty())
                    .filteredBy(readable);
            if (config) {
                feed.ofConfig(request.caller()::may).obstacle(read.view()).ifPresent(why -> {
                    throw read.mark(Problem.of(ProblemType.PATH_CONFLICT, why));
                });
            }
            Optional<WatchSnapshot> snapshot = initial && from.isEmpty()
                    ? Optional.of(new WatchSnapshot(range.range(), events, read.revision()))
                    : Optional.empty();
            Supplier<Answer> prepared = seen.prepare(request, params, read, range, feed, wait, snapshot);
            Supplier<Answer> answer = () -> readable.mark(prepared.get());
            return config ? () -> waiting.during(request, params, range.range(), answer) : answer;
        }
    }

    /** Where the history begins, if a watch cannot start at {@code from}. */
    private static Optional<Long> historyStartAfter(OpenRead read, long from) {
        long compacted = ClusterState.compactionRevision(read.view());
        return from < compacted
                ? Optional.of(compacted)
                : RevisionGap.invalidating(read.view(), from - 1).map(RevisionGap::next);
    }

    private static Optional<From> from(Request request, Params params) {
        Optional<Long> from = params.number("from", 0, Numbers.MAX);
        Optional<String> last = request.header("Last-Event-ID");
        if (last.isEmpty()) {
            return from.map(revision -> new From(revision, "from"));
        }
        long seen = Numbers.parse(last.get())
                .orElseThrow(() -> Problem.header("Last-Event-ID", "Last-Event-ID must be a revision."));
        return Optional.of(new From(seen + 1, "Last-Event-ID"));
    }

    static Filter filter(String text) {
        return switch (text) {
            case "put" -> Filter.PUTS;
            case "delete" -> Filter.DELETES;
            default -> throw Problem.parameter("filter", "filter must be put or delete.");
        };
    }
}
