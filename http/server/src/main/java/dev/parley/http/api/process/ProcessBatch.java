package dev.parley.http.api.process;

import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.ProcessWait;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.PermissionProblems;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica.Result;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/**
 * {@code POST /v1/processes:batch}: registers several, each by itself. With {@code rollback} all of them are looked at
 * first, and what was registered is taken back when one is refused after all.
 */
public final class ProcessBatch implements Resource {
    private static final int BODY_BYTES_MAX = 8 << 20;
    private static final int ITEMS_MAX = 500;

    private final ProcessService desk;
    private final ProcessWait waiting;
    private final String node;
    private final UnaryOperator<Problem> explained;
    private final LongSupplier epochMillis;

    /** @param explained adds to a problem what this node knows of it */
    public ProcessBatch(
            ProcessService desk,
            ProcessWait waiting,
            String node,
            UnaryOperator<Problem> explained,
            LongSupplier epochMillis) {
        this.epochMillis = epochMillis;
        this.explained = explained;
        this.desk = desk;
        this.waiting = waiting;
        this.node = node;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated("/v1/processes:batch", RouteRights.some(AccessKind.PROCESS), AuditClass.CONTROL)
                .post("submit a batch of processes[ (<objects>)]", this::batch));
    }

    private record Item(String name, Optional<ProcessSpecification> specification, Optional<Problem> problem) {}

    private record Batch(boolean rollback, List<Item> items) {}

    /** @param replayed whether it was decided when the same batch was sent before */
    private record Done(String name, int status, Optional<Problem> problem, boolean replayed) {
        boolean isNew() {
            return status == 201;
        }
    }

    private Answer batch(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        long deadline = waiting.deadline(timeout);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(BODY_BYTES_MAX);
        Batch batch = JsonObject.read(request, content, body -> {
            body.only(List.of("items", "on_failure"));
            return new Batch(
                    isRollback(body),
                    items(request, body, JsonReader.read(content).path("items")));
        });
        boolean rollback = batch.rollback();
        List<Item> items = batch.items();
        boolean faulty = items.stream().anyMatch(item -> item.problem().isPresent());
        List<Done> done = new ArrayList<>();
        boolean failed = faulty;
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            Done each = rollback && failed
                    ? refused(item, item.problem().orElseGet(ProcessBatch::takenBack))
                    : register(item, i, companions, request, content, waiting.left(deadline));
            done.add(each);
            failed |= each.problem().isPresent();
        }
        return answer(request, rollback && failed ? rolledBack(done, companions, request, content) : done);
    }

    private static boolean isRollback(JsonObject body) {
        return switch (body.text("on_failure").orElse("continue")) {
            case "continue" -> false;
            case "rollback" -> true;
            default -> throw Problem.field("/on_failure", "on_failure must be continue or rollback.");
        };
    }

    private List<Item> items(ApiRequest request, JsonObject body, JsonNode nodes) {
        if (!body.has("items")) {
            throw body.missing("items");
        }
        List<String> fields = new ArrayList<>(SpecificationBody.FIELDS);
        fields.add("name");
        List<Item> items = new ArrayList<>();
        for (JsonObject each : body.objects("items", ITEMS_MAX)) {
            each.only(fields);
            JsonNode item = nodes.get(items.size());
            String pointer = "/items/" + items.size();
            List<Kind.Fault> faults = ProcessResource.nameFaults(item, pointer);
            String name = item.path("name").isString() ? item.path("name").stringValue(null) : "";
            try {
                var given = SpecificationBody.read(each, item, pointer, desk.kinds(), false, faults);
                ProcessSpecification specification = SpecificationRules.of(
                                request.replica(), name, epochMillis.getAsLong())
                        .register(given);
                items.add(new Item(name, Optional.of(specification), Optional.empty()));
            } catch (Problem problem) {
                if (problem.type() != ProblemType.SPECIFICATION_FAULTY && problem.type() != ProblemType.NOT_READY) {
                    throw problem;
                }
                items.add(new Item(name, Optional.empty(), Optional.of(problem)));
            }
        }
        return items;
    }

    private Done register(
            Item item, int number, WriteHeaders companions, ApiRequest request, Bytes content, Duration timeout) {
        if (item.problem().isPresent()) {
            return refused(item, item.problem().get());
        }
        Command command =
                new ProcessCommand.PutProcess(item.name(), item.specification().orElseThrow());
        Result result = request.replica().submit(companions.part(command, request, content, number), timeout);
        boolean replayed = result instanceof Result.Decided(Outcome.Replayed again, long at);
        try {
            boolean created = ProcessResource.stored(result, command).created();
            return new Done(item.name(), created ? 201 : 200, Optional.empty(), replayed);
        } catch (Problem problem) {
            return new Done(item.name(), problem.type().status(), Optional.of(problem), replayed);
        }
    }

    private static Done refused(Item item, Problem problem) {
        return new Done(item.name(), problem.type().status(), Optional.of(problem), false);
    }

    private static Problem takenBack() {
        return Problem.of(
                ProblemType.ROLLED_BACK, "This item was rolled back because another item in the batch was refused.");
    }

    /** What was there before the batch stays. What cannot be taken back now is told as what it is: registered. */
    private List<Done> rolledBack(List<Done> done, WriteHeaders companions, ApiRequest request, Bytes content) {
        List<Done> after = new ArrayList<>();
        for (Done each : done) {
            Command delete = new ProcessCommand.DeleteProcess(each.name());
            // Under the key, too: the same batch again must not delete what somebody else has registered since.
            boolean isGone = each.isNew()
                    && takeBack(request, companions.part(delete, request, content, ITEMS_MAX + after.size()));
            after.add(isGone ? new Done(each.name(), 409, Optional.of(takenBack()), each.replayed()) : each);
        }
        return after;
    }

    private boolean takeBack(ApiRequest request, Submission submission) {
        return switch (request.replica().submit(submission, Params.TIMEOUT_DEFAULT)) {
            case Result.Decided(Outcome.Replayed(long at, Outcome first), long now) -> isGone(first);
            case Result.Decided(Outcome outcome, long at) -> isGone(outcome);
            case Result.NotApplied refused -> false;
            case Result.Unknown unknown -> false;
        };
    }

    private static boolean isGone(Outcome outcome) {
        return outcome instanceof Outcome.ProcessDeleted || outcome instanceof Outcome.ProcessUnknown;
    }

    private Answer answer(ApiRequest request, List<Done> done) {
        JsonWriter json = new JsonWriter(4 << 10);
        json.object().name("results").array();
        for (Done each : done) {
            json.object().name("name").text(each.name()).name("status").number(each.status());
            each.problem().ifPresent(problem -> {
                json.name("problem");
                PermissionProblems.withUser(
                                explained.apply(problem), request.caller().user())
                        .writeTo(json, request.id(), node, true);
            });
            json.end();
        }
        json.endArray();
        Answer answer =
                Answer.json(200, json.end()).revision(request.replica().status().revision());
        return done.stream().anyMatch(Done::replayed) ? answer.header(Outcomes.REPLAY, "true") : answer;
    }
}
