package dev.parley.http.api.process;

import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.ProcessStatus;
import dev.parley.coordination.process.ProcessStatus.State;
import dev.parley.coordination.process.ProcessWait;
import dev.parley.coordination.process.ProcessWait.Progress;
import dev.parley.coordination.process.Requirements;
import dev.parley.coordination.process.cron.Cron;
import dev.parley.coordination.process.cron.CronRun;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.ProcessAnswers;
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
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Process;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** {@code /v1/processes}: what is to run, and where it does. Any node answers for all. */
public final class ProcessResource implements Resource {
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final int LOOKED_AT_A_TIME = 256;

    private final ProcessService desk;
    private final ProcessWait waiting;
    private final LongSupplier epochMillis;

    public ProcessResource(ProcessService desk, ProcessWait waiting, LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
        this.desk = desk;
        this.waiting = waiting;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.conditional(
                                "/v1/processes/<name>:stop", RouteRights.named(AccessKind.PROCESS), AuditClass.CONTROL)
                        .post("stop the process <name>", ctx -> steer(ctx, Wish.STOP)),
                Route.conditional(
                                "/v1/processes/<name>:restart",
                                RouteRights.named(AccessKind.PROCESS),
                                AuditClass.CONTROL)
                        .post("restart the process <name>", ctx -> steer(ctx, Wish.RESTART)),
                Route.conditional(
                                "/v1/processes/<name>:migrate",
                                RouteRights.named(AccessKind.PROCESS),
                                AuditClass.CONTROL)
                        .post("migrate the process <name>", ctx -> steer(ctx, Wish.MIGRATE)),
                Route.conditional(
                                "/v1/processes/<name>:update",
                                RouteRights.named(AccessKind.PROCESS),
                                AuditClass.CONTROL)
                        .post("update the process <name>", this::update),
                Route.replicated("/v1/processes/<name>:run", RouteRights.named(AccessKind.PROCESS), AuditClass.CONTROL)
                        .post("request a run of the job <name>", this::run),
                Route.conditional("/v1/processes/<name>", RouteRights.named(AccessKind.PROCESS), AuditClass.CONTROL)
                        .put("save the process <name>", this::put)
                        .get("read the process <name>", this::get)
                        .delete("delete the process <name>", this::delete),
                Route.replicated("/v1/processes", RouteRights.some(AccessKind.PROCESS), AuditClass.CONTROL)
                        .get("list the processes", this::list));
    }

    // -- registering ----------------------------------------------------------------------------------------------

    private Answer put(Context ctx) {
        return save(ctx, SpecificationRules::register, ProcessCommand.PutProcess::new);
    }

    private Answer update(Context ctx) {
        return save(ctx, SpecificationRules::replace, ProcessCommand.UpdateProcess::new);
    }

    private Answer save(
            Context ctx,
            BiFunction<SpecificationRules, SpecificationBody.Given, ProcessSpecification> rule,
            BiFunction<String, ProcessSpecification, Command.Conditional> commandOf) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam("name"));
        Duration timeout = request.onlyTimeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(BODY_BYTES_MAX);
        SpecificationBody.Given given = JsonObject.read(
                request,
                content,
                body -> SpecificationBody.read(
                        body.only(SpecificationBody.FIELDS),
                        JsonReader.read(content),
                        "",
                        desk.kinds(),
                        false,
                        List.of()));
        Command command = conditions.before(commandOf.apply(name, rule.apply(rules(request, name), given)));
        Result result = request.replica().submit(companions.submission(command, request, content), timeout);
        Outcome.ProcessStored stored = stored(result, command);
        Answer answer = answer(request, name, stored, ProcessWait.Goal.REGISTERED, waiting.deadline(timeout));
        return located(answer, result, stored, "/v1/processes/" + name);
    }

    private SpecificationRules rules(ApiRequest request, String name) {
        return SpecificationRules.of(request.replica(), name, epochMillis.getAsLong());
    }

    private record Singleton(ProcessCommand.PutProcess command, ProcessWait.Goal goal) {}

    private Singleton singleton(ApiRequest request, JsonObject body, JsonNode node) {
        List<String> fields = new ArrayList<>(SpecificationBody.FIELDS);
        fields.addAll(List.of("name", "wait_for"));
        body.only(fields);
        ProcessWait.Goal goal = goal(body);
        SpecificationBody.Given given =
                SpecificationBody.read(body, node, "", desk.kinds(), true, nameFaults(node, ""));
        String name = node.get("name").stringValue(null);
        return new Singleton(
                new ProcessCommand.PutProcess(name, rules(request, name).register(given)), goal);
    }

    Answer start(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(BODY_BYTES_MAX);
        Singleton singleton =
                JsonObject.read(request, content, body -> singleton(request, body, JsonReader.read(content)));
        String name = singleton.command().name();
        Command command = conditions.before(singleton.command());
        long deadline = waiting.deadline(timeout);
        Result result = request.replica().submit(companions.submission(command, request, content), timeout);
        Outcome.ProcessStored stored = stored(result, command);
        Answer answer = answer(request, name, stored, singleton.goal(), deadline);
        return located(answer, result, stored, "/v1/singletons/" + name);
    }

    /** 201 or, of one that was registered before, 200; 202 when it is not as far as the client wants it. */
    private Answer answer(
            ApiRequest request, String name, Outcome.ProcessStored stored, ProcessWait.Goal goal, long deadline) {
        return switch (request.waits().during(() -> waiting.await(name, goal, deadline))) {
            case Progress.Known(ProcessStatus process, long revision, boolean reached) -> {
                int status = !stored.created() ? 200 : reached && goal != ProcessWait.Goal.NONE ? 201 : 202;
                yield answer(status, process).revision(Math.max(stored.revision(), revision));
            }
            case Progress.Deleted(long revision) ->
                throw ProcessAnswers.noSuchProcess(name).header(Answer.REVISION, revision);
            case Progress.NoState none -> throw Outcomes.unknown();
        };
    }

    private static Answer located(Answer answer, Result result, Outcome.ProcessStored stored, String location) {
        if (stored.created()) {
            answer.header("Location", location);
        }
        boolean replayed = result instanceof Result.Decided(Outcome.Replayed again, long now);
        return replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private static ProcessWait.Goal goal(JsonObject body) {
        return switch (body.text("wait_for").orElse("running")) {
            case "running" -> ProcessWait.Goal.RUNNING;
            case "registered" -> ProcessWait.Goal.REGISTERED;
            case "none" -> ProcessWait.Goal.NONE;
            default -> throw Problem.field("/wait_for", "wait_for must be running, registered or none.");
        };
    }

    static List<Kind.Fault> nameFaults(JsonNode body, String pointer) {
        JsonNode name = body.get("name");
        if (name == null) {
            return List.of(new Kind.Fault(pointer + "/name", "is missing"));
        }
        return name.isString() && ResourceNames.isName(name.stringValue(null))
                ? List.of()
                : List.of(new Kind.Fault(pointer + "/name", "must be a valid name, such as report-1"));
    }

    static Outcome.ProcessStored stored(Result result, Command command) {
        return switch (result) {
            case Result.Decided(Outcome.ProcessStored stored, long at) -> stored;
            case Result.Decided(Outcome.Replayed(long at, Outcome.ProcessStored stored), long now) -> stored;
            case Result.Decided decided -> throw Outcomes.refusal(decided, Outcomes.Asked.of(command));
            case Result.NotApplied(Replica.Refusal why) -> throw Outcomes.refusal(why);
            case Result.Unknown unknown -> throw Outcomes.unknown();
        };
    }

    // -- steering -------------------------------------------------------------------------------------------------

    private Answer steer(Context ctx, Wish wish) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam("name"));
        Duration timeout = request.onlyTimeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(BODY_BYTES_MAX);
        String node = content.size() == 0 ? "" : JsonObject.read(request, content, body -> node(body, wish));
        if (wish == Wish.MIGRATE) {
            requireDestination(request, companions, name, node);
        }
        Command command = conditions.before(new ProcessCommand.SteerProcess(name, wish, node));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    /** The state machine checks only labels. It cannot parse the arguments that name a command or a host, and does not know who drains. */
    private void requireDestination(ApiRequest request, WriteHeaders headers, String name, String node) {
        request.replica().view().ifPresent(view -> {
            try (view) {
                Set<String> draining = desk.draining(LiveMembers.all(view));
                Optional<String> lack = Processes.find(view, name)
                        .flatMap(process -> Requirements.whyImmovable(view, process, node, draining));
                if (lack.isPresent() && !headers.isAnswered(request.caller(), view)) {
                    throw Problem.of(
                                    ProblemType.PROCESS_IMMOVABLE,
                                    "Process " + name + " cannot be moved: " + lack.get() + ".")
                            .header(Answer.REVISION, view.position().revision());
                }
            }
        });
    }

    private Answer run(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Command command = new JobCommand.RequestRun(ResourceNames.ofPath(ctx.pathParam("name")));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(BODY_BYTES_MAX);
        if (content.size() > 0) {
            JsonObject.read(request, content, body -> body.only(List.of()));
        }
        return companions.write(request.replica(), command, request, content, timeout);
    }

    /** Empty when it is left open. */
    private static String node(JsonObject body, Wish wish) {
        body.only(wish == Wish.MIGRATE ? List.of("node") : List.of());
        String node = body.text("node").orElse("");
        if (body.has("node") && !ResourceNames.isName(node)) {
            throw Problem.field("/node", "node must be a valid node id.");
        }
        return node;
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Command command = Conditions.of(request)
                .before(new ProcessCommand.DeleteProcess(ResourceNames.ofPath(ctx.pathParam("name"))));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }

    // -- looking --------------------------------------------------------------------------------------------------

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String name = ResourceNames.ofPath(ctx.pathParam("name"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Conditions conditions = Conditions.of(request);
        try (OpenRead read = level.open(request.replica())) {
            Optional<Process> process = Processes.find(read.view(), name);
            if (process.isPresent()) {
                return show(read, process.get(), conditions);
            }
            read.require(conditions, 0);
            boolean isElection = request.caller().sees(AccessKind.LOCK, name)
                    && Locks.find(read.view(), new LockName(LockName.Kind.ELECTION, name))
                            .isPresent();
            throw read.mark(isElection ? ProcessAnswers.onlyElection(name) : ProcessAnswers.noSuchProcess(name));
        }
    }

    Answer show(OpenRead read, Process process, Conditions conditions) {
        ProcessStatus status = ProcessStatus.of(read.view(), process);
        read.require(conditions, status.revision());
        boolean cron = process.specification().kind().equals(Cron.KIND);
        JsonWriter json = new JsonWriter(1_024);
        ProcessJson.write(
                json, status, now(), cron ? Optional.of(CronRun.of(read.view(), process.name())) : Optional.empty());
        return read.mark(Answer.json(200, json).etagForWrites(status.revision()));
    }

    private Instant now() {
        return Instant.ofEpochMilli(epochMillis.getAsLong());
    }

    private Answer answer(int status, ProcessStatus standing) {
        JsonWriter json = new JsonWriter(1_024);
        ProcessJson.write(json, standing, now());
        return Answer.json(status, json).etag(standing.revision());
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(
                List.of("tag", "node", "state", "limit", "after", "consistency", "min_revision", "timeout"));
        Caller caller = request.caller();
        Predicate<ProcessStatus> filter = filter(params)
                .and(status -> caller.sees(AccessKind.PROCESS, status.process().name()));
        int limit = params.number("limit", 1, LIMIT_MAX)
                .orElse((long) LIMIT_DEFAULT)
                .intValue();
        String after = params.text("after").orElse("");
        if (!after.isEmpty()) {
            ResourceNames.requireName("after", after);
        }
        ReadLevel level = ReadLevel.of(params);
        try (OpenRead read = level.open(request.replica())) {
            List<ProcessStatus> found = find(read.view(), filter, after, limit + 1);
            boolean more = found.size() > limit;
            List<ProcessStatus> page = more ? found.subList(0, limit) : found;
            JsonWriter json = new JsonWriter(16 << 10);
            json.object().name("revision").number(read.revision());
            json.name("more").bool(more);
            json.name("next");
            if (more) {
                json.text(page.getLast().process().name());
            } else {
                json.nothing();
            }
            json.name("items").array();
            page.forEach(status -> ProcessJson.write(json, status, now()));
            caller.markFiltered(json.endArray(), AccessKind.PROCESS);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    static List<ProcessStatus> find(MapView view, Predicate<ProcessStatus> filter, String after, int countMax) {
        List<ProcessStatus> found = new ArrayList<>();
        String behind = after;
        while (found.size() < countMax) {
            List<Process> next = Processes.list(view, behind, LOOKED_AT_A_TIME);
            next.stream()
                    .map(process -> ProcessStatus.of(view, process))
                    .filter(filter)
                    .limit(countMax - found.size())
                    .forEach(found::add);
            if (next.size() < LOOKED_AT_A_TIME) {
                break;
            }
            behind = next.getLast().name();
        }
        return found;
    }

    private static Predicate<ProcessStatus> filter(Params params) {
        Optional<String> tag = params.text("tag");
        Optional<String> node = params.text("node");
        Optional<State> state = params.text("state").map(text -> State.ofText(text)
                .orElseThrow(() -> Problem.parameter(
                        "state", "state must be pending, starting, running, stopping, stopped, failed or orphaned.")));
        return standing ->
                tag.map(wanted -> standing.process().specification().tags().contains(wanted))
                                .orElse(true)
                        && node.map(wanted -> standing.instances().stream().anyMatch(instance -> instance.isOn(wanted)))
                                .orElse(true)
                        && state.map(wanted -> standing.state() == wanted).orElse(true);
    }
}
