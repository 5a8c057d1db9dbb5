package dev.parley.http.api.rollout;

import com.google.common.base.Splitter;
import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.Released;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.rollout.RolloutAccess;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.ProtectionAnswers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeJson;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.instance.TargetJson;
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
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.SteerRollout;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Said;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code /v1/config-rollouts}: changes of the configuration that reach the clients in stages. */
public final class ConfigRolloutResource implements Resource {
    private static final int CLIENTS_DEFAULT = 100;
    private static final String UNTRIED = "untried";

    private final ConfigService service;

    public ConfigRolloutResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated(
                                "/v1/config-rollouts/<id>:pause",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.CONTROL)
                        .post("pause roll-out <id>", ctx -> steer(ctx, Wish.PAUSE)),
                Route.replicated(
                                "/v1/config-rollouts/<id>:continue",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.CONTROL)
                        .post("continue roll-out <id>", ctx -> steer(ctx, Wish.CONTINUE)),
                Route.replicated(
                                "/v1/config-rollouts/<id>:finish",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.CONTROL)
                        .post("finish roll-out <id>", ctx -> steer(ctx, Wish.FINISH)),
                Route.replicated(
                                "/v1/config-rollouts/<id>:abort",
                                RouteRights.some(AccessKind.CONFIG),
                                AuditClass.CONTROL)
                        .post("abort roll-out <id>", ctx -> steer(ctx, Wish.ABORT)),
                Route.replicated("/v1/config-rollouts/<id>", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                        .get("read roll-out <id>", this::get),
                Route.conditional("/v1/config-rollouts", ChangeRequests.RIGHTS, AuditClass.CONTROL)
                        .get("list the roll-outs", this::list)
                        .post("start a roll-out", this::begin));
    }

    // -- beginning ------------------------------------------------------------------------------------------------

    private record Begin(List<ConfigChange> changes, ReleaseTerms terms) {}

    private Answer begin(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of(
                "quorum",
                "timeout",
                ChangeRequests.DRY_RUN,
                ChangeRequests.EFFECT,
                ChangeRequests.ALLOW,
                ChangeRequests.UNSEAL,
                ChangeRequests.EMERGENCY));
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Begin begin = JsonObject.read(request, content, body -> {
            body.only(List.of(
                    "changes",
                    "stages",
                    "stop_when",
                    "healthy",
                    "comment",
                    "unchanged",
                    "restores",
                    "source",
                    UNTRIED));
            return new Begin(
                    ReleaseBody.changes(body),
                    ReleaseBody.terms(request, params, body).inStages(Optional.of(RolloutBody.staging(body))));
        });
        ChangeContext context = ChangeRequests.context(request, companions, content, params.timeout());
        Release release = ChangeProblems.orRefuse(request, service.prepare(context, begin.changes(), begin.terms()));
        String values = ConfigPhrases.values(release.paths());
        request.trail()
                .describe((params.flag(ChangeRequests.DRY_RUN) ? "preview" : "start") + " a roll-out of " + values);
        if (ChangeRequests.isDryRun(params)) {
            return ChangeJson.preview(
                    ChangeProblems.orRefuse(request, service.preview(context, release, ChangeRequests.detail(params))));
        }
        request.trail().quote(begin.terms().comment());
        Released released = ChangeProblems.orRefuse(request, service.commit(context, release));
        Agreed agreed = released.agreed();
        String id = ConfigJson.id(agreed.committed().proposal());
        request.trail().describe("start roll-out " + id + " of " + values);
        try (OpenRead read = newest(request, agreed.committed().revision(), params)) {
            JsonWriter json = changed(request.caller(), read, id);
            ChangeJson.warningsIfAny(json, released.warnings());
            Answer answer = Answer.json(201, json.end())
                    .revision(read.revision())
                    .header("Location", "/v1/config-rollouts/" + id);
            return agreed.replayed() ? answer.header(Outcomes.REPLAY, "true") : answer;
        }
    }

    private static Answer marked(Answer answer, Result result) {
        return Outcomes.isReplay(result) ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private OpenRead newest(ApiRequest request, long revisionMin, Params params) {
        return new ReadLevel(true, revisionMin, Optional.empty(), params.timeout()).open(request.replica());
    }

    // -- steering -------------------------------------------------------------------------------------------------

    private Answer steer(Context ctx, Wish wish) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = ctx.pathParam("id");
        Params params = request.params(
                switch (wish) {
                    case CONTINUE -> List.of("comment", "timeout", ChangeRequests.EMERGENCY, UNTRIED);
                    case FINISH -> List.of("comment", "timeout", ChangeRequests.EMERGENCY);
                    case PAUSE, ABORT -> List.of("comment", "timeout");
                });
        RolloutCommand steer = params.has(UNTRIED)
                ? acceptUntried(request, parseId(id), params)
                : new SteerRollout(parseId(id), wish, ConfigResource.comment(params));
        request.trail().quote(ConfigResource.comment(params));
        ChangeContext context =
                ChangeRequests.context(request, WriteHeaders.of(request), Bytes.EMPTY, params.timeout());
        Result result =
                ChangeProblems.orRefuse(request, service.submit(context, steer)).result();
        if (result instanceof Result.Decided(Outcome.Denied denied, long at)) {
            try (OpenRead read = newest(request, at, params)) {
                find(
                        request.caller(),
                        read,
                        id); // throws when the refusal would tell of paths that the caller may not read
            }
        }
        try {
            Outcomes.answer(result, Outcomes.Asked.of(steer));
        } catch (Problem refusal) {
            throw refusal.type() == ProblemType.NOT_AN_APPROVER ? ProtectionAnswers.ofUntried(refusal) : refusal;
        }
        request.trail().completed();
        long revision = result instanceof Result.Decided decided ? decided.revision() : 0;
        try (OpenRead read = newest(request, revision, params)) {
            String values = ConfigPhrases.values(find(read, id, found -> true).paths());
            request.trail().describe(wish.name().toLowerCase(Locale.ROOT) + " roll-out " + id + " of " + values);
            Answer answer = Answer.json(200, changed(request.caller(), read, id).end());
            return marked(answer.revision(read.revision()), result);
        }
    }

    private RolloutCommand acceptUntried(ApiRequest request, long id, Params params) {
        List<String> names = Splitter.on(' ')
                .omitEmptyStrings()
                .splitToList(params.text(UNTRIED).orElse(""));
        if (names.isEmpty() || names.size() > Limits.LABELS_MAX) {
            throw Problem.parameter(
                    UNTRIED, "untried must list 1 to " + Limits.LABELS_MAX + " targets, separated by spaces.");
        }
        ChangeContext context = ChangeRequests.readOnly(request, params.timeout());
        return ChangeProblems.orRefuse(
                request, service.prepareAcceptance(context, id, names, ConfigResource.comment(params)));
    }

    // -- reading --------------------------------------------------------------------------------------------------

    /** What the caller has begun or steered. Without the right to read the paths, it is told how far it is, and no values. */
    private static JsonWriter changed(Caller caller, OpenRead read, String id) {
        Rollout rollout = find(read, id, found -> true);
        if (RolloutAccess.mayRead(caller::may, rollout)) {
            return details(caller, read, rollout, Optional.empty(), CLIENTS_DEFAULT);
        }
        JsonWriter json = new JsonWriter(1 << 10).object();
        // A repeated request can find the roll-out stopped.
        RolloutJson.summary(json, read.view(), RolloutAccess.withoutValues(rollout));
        writeTargets(json, caller, read, rollout);
        return json;
    }

    private static void summary(JsonWriter json, Caller caller, OpenRead read, Rollout rollout) {
        RolloutJson.summary(
                json, read.view(), rollout.withReason(RolloutAccess.visibleReason(caller::may, read.view(), rollout)));
    }

    private static void writeTargets(JsonWriter json, Caller caller, OpenRead read, Rollout rollout) {
        if (Rollouts.hasTargets(read.view(), rollout.id())) {
            TargetJson.write(json, caller, read.view(), read.revision(), rollout);
        }
    }

    /** A refusal would tell of paths that the caller may not read. */
    private static Rollout find(Caller caller, OpenRead read, String id) {
        return find(read, id, rollout -> RolloutAccess.mayRead(caller::may, rollout));
    }

    private static Rollout find(OpenRead read, String id, Predicate<Rollout> isSeen) {
        long number = parseId(id);
        return Rollouts.find(read.view(), number)
                .filter(isSeen)
                .orElseThrow(() -> read.mark(
                        Outcomes.problem(new Outcome.RolloutUnknown(number), read.revision(), Outcomes.Asked.NOTHING)));
    }

    private static long parseId(String id) {
        return Numbers.parse(id)
                .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_ROLLOUT, "The id of a roll-out must be a number."));
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> known = new ArrayList<>(ReadLevel.NEWEST);
        known.addAll(List.of("status", "limit"));
        Params params = request.params(known);
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) CLIENTS_DEFAULT);
        Optional<Said> status = params.text("status").map(ConfigRolloutResource::said);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            return read.mark(Answer.json(
                    200,
                    details(request.caller(), read, find(request.caller(), read, ctx.pathParam("id")), status, limit)
                            .end()));
        }
    }

    /** The caller ends the object. */
    private static JsonWriter details(
            Caller caller, OpenRead read, Rollout rollout, Optional<Said> status, long limit) {
        JsonWriter json = new JsonWriter(1 << 10);
        json.object();
        summary(json, caller, read, rollout);
        RolloutJson.changes(json, read.view(), new HistoryRedactor(caller::may), rollout);
        writeTargets(json, caller, read, rollout);
        json.name("reports").array();
        long[] count = {0};
        Map<List<String>, Boolean> visibleReasons = new HashMap<>();
        Rollouts.readers(read.view(), rollout.id(), reader -> {
            if (status.isEmpty() || status.get() == reader.said()) {
                json.object().name("client").text(reader.name());
                json.name("status").text(RolloutJson.status(reader.said()));
                if (!reader.reason().isEmpty()) {
                    json.name("reason")
                            .text(
                                    visibleReasons.computeIfAbsent(
                                                    reader.ownLayers(),
                                                    layers -> RolloutAccess.maySeeText(caller::may, rollout, layers))
                                            ? reader.reason()
                                            : RolloutAccess.withheldReason(rollout));
                } else if (rollout.isUnderWay() && reader.needsRestart()) {
                    json.name("reason").text("needs a restart");
                }
                json.name("since").number(reader.since()).end();
                count[0]++;
            }
            return count[0] < limit;
        });
        return json.endArray();
    }

    private static Said said(String status) {
        for (Said said : Said.values()) {
            if (RolloutJson.status(said).equals(status)) {
                return said;
            }
        }
        throw Problem.parameter("status", "status must be applied, rejected, silent, left or vanished.");
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision()).name("items").array();
            Rollouts.visit(read.view(), read.revision(), rollout -> {
                if (RolloutAccess.mayRead(request.caller()::may, rollout)) {
                    json.object();
                    summary(json, request.caller(), read, rollout);
                    json.end();
                }
                return true;
            });
            request.caller().markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }
}
