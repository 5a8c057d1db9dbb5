package dev.parley.http.api.review;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeCensus;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.plan.ConfigRollbackResource;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.rollout.ConfigRolloutResource;
import dev.parley.http.api.rollout.RolloutBody;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Reviews;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/config-reviews}: releases and roll-outs that wait for the approval of other users. */
public final class ConfigReviewResource implements Resource {
    private static final RouteRights RIGHTS = RouteRights.some(AccessKind.CONFIG);
    private static final List<String> LIST_PARAMETERS =
            Stream.concat(ReadLevel.NEWEST.stream(), Stream.of("state")).toList();

    private final ConfigChanges changes;
    private final HealthQueries healthQueries;

    public ConfigReviewResource(ConfigChanges changes, HealthQueries healthQueries) {
        this.changes = changes;
        this.healthQueries = healthQueries;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-reviews/<id>:approve", RIGHTS, AuditClass.CONTROL)
                        .post(this::approve),
                Route.replicated("/v1/config-reviews/<id>:reject", RIGHTS, AuditClass.CONTROL)
                        .post(this::reject),
                Route.replicated("/v1/config-reviews/<id>", RIGHTS, AuditClass.CONTROL)
                        .get(this::get),
                Route.conditional("/v1/config-reviews", RIGHTS, AuditClass.CONTROL)
                        .get(this::list)
                        .post(this::open));
    }

    private Answer open(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("quorum", "timeout", UnsealGuard.PARAMETER));
        WriteHeaders headers = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        ConfigProposer.Request requested = JsonObject.read(request, content, body -> readChange(request, params, body));
        long deadline = changes.nanos().getAsLong() + params.timeout().toNanos();
        changes.validate(request, requested);
        Optional<Census> census = changes.censuses().take(request, requested);
        ConfigProposer.Request change = requested.plan().isPresent() || census.isEmpty()
                ? requested
                : RolloutBody.defaultStages(request, params.timeout(), requested.changes(), census)
                        .map(stages -> requested.inStages(RolloutBody.planOf(stages)))
                        .orElse(requested);
        requireHealthy(request, headers, change);
        Command open = ChangeCensus.attach(census, List.of(), new ReviewCommand.OpenReview(change.commandCheckedAt(0)));
        Submission submission = changes.applications()
                .admit(request, change, deadline, checked -> headers.submission(open, request, content));
        Result result = request.replica().submit(submission, params.timeout());
        return answer(request, 201, result, change.command(), params.timeout());
    }

    private static ConfigProposer.Request readChange(ApiRequest request, Params params, JsonObject body) {
        body.only(List.of("changes", "rollback", "stages", "stop_when", "healthy", "comment", "unchanged"));
        if (body.has("changes") == body.has("rollback")) {
            throw Problem.field("/changes", "Specify either changes or rollback, but not both.");
        }
        boolean isStaged = body.has("stages") || body.has("stop_when") || body.has("healthy");
        ReleaseBody release =
                body.has("changes") ? ReleaseBody.read(request, body) : readRollback(request, params, body);
        Optional<RolloutPlan> plan = isStaged
                ? Optional.of(RolloutBody.plan(
                        body,
                        () -> RolloutBody.defaultStages(
                                request, params.timeout(), release.changes(), Optional.empty())))
                : Optional.empty();
        return release.proposal(request, params, plan);
    }

    private static ReleaseBody readRollback(ApiRequest request, Params params, JsonObject body) {
        List<ConfigChange> reverted =
                ConfigRollbackResource.rollbackChanges(request, body.object("rollback"), params.timeout());
        if (reverted.isEmpty()) {
            throw Problem.field(
                    "/rollback", "The configuration already matches that revision, so there is nothing to review.");
        }
        return ReleaseBody.read(request, body, reverted);
    }

    private void requireHealthy(ApiRequest request, WriteHeaders headers, ConfigProposer.Request change) {
        change.plan()
                .flatMap(RolloutPlan::healthQuery)
                .ifPresent(
                        query -> ConfigRolloutResource.requirePassing(healthQueries, request, headers, change, query));
    }

    private Answer approve(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        WriteHeaders headers = WriteHeaders.of(request);
        long id = idOf(ctx);
        long start = changes.nanos().getAsLong();
        ConfigProposer.Request change;
        boolean isDecided;
        try (OpenRead read = readNewest(request, timeout)) {
            ReviewCheck check = find(request, read, id);
            change = ConfigProposer.Request.of(check.change(), timeout);
            isDecided = requireApprovable(request, headers, read, check);
        }
        Optional<Census> census =
                isDecided ? Optional.empty() : changes.censuses().take(request, change);
        ConfigProposer.Proposed proposed = changes.propose(request, change, start, attempt -> {
            Function<Command, Submission> approval = proposal -> headers.part(
                    ChangeCensus.attach(census, List.of(), approvalOf(id, proposal, timeout)),
                    request,
                    Bytes.EMPTY,
                    attempt);
            if (isDecided) {
                return approval.apply(change.command());
            }
            // Schemas, other layers and metrics may have changed since the review was opened.
            changes.requireValid(request.caller(), change);
            requireHealthy(request, headers, change);
            return changes.applications().admit(request, change, start + timeout.toNanos(), approval);
        });
        if (proposed.agreement() instanceof ConfigProposer.Agreement.NotProposed(Result result)) {
            return answer(request, 200, result, change.command(), timeout);
        }
        ConfigChanges.Agreed agreed = ConfigChanges.requireCommitted(request, change, proposed);
        return show(request, 200, id, agreed.committed().revision(), agreed.replayed(), timeout);
    }

    /**
     * Refuses an approval before its change is validated. A repeated request is not refused, because it must get its first answer.
     *
     * @return whether the request is such a repetition, and could not succeed again
     */
    private static boolean requireApprovable(
            ApiRequest request, WriteHeaders headers, OpenRead read, ReviewCheck check) {
        Caller caller = request.caller();
        check.paths().forEach(path -> caller.require(Need.of(Verb.WRITE, AccessKind.CONFIG, path)));
        if (!(check.approvalRefusal(caller.user()).orElse(null) instanceof Outcome.Refused refusal)) {
            return false;
        }
        if (headers.isAnswered(caller, read.view())) {
            return true;
        }
        throw Outcomes.problem(refusal, read.revision(), Outcomes.Asked.NOTHING);
    }

    private static Command approvalOf(long id, Command proposal, Duration timeout) {
        long checkedRevision = proposal instanceof ProposeChecked checked ? checked.checkedRevision() : 0;
        return new ReviewCommand.ApproveReview(id, checkedRevision, timeout.toMillis());
    }

    private Answer reject(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("comment", "timeout"));
        var reject = new ReviewCommand.RejectReview(idOf(ctx), ConfigResource.comment(params));
        Submission submission = WriteHeaders.of(request).submission(reject, request, Bytes.EMPTY);
        try (OpenRead read = readNewest(request, params.timeout())) {
            // The command's own refusal could name a path that the caller may not see.
            find(request, read, reject.review());
        }
        return answer(request, 200, request.replica().submit(submission, params.timeout()), reject, params.timeout());
    }

    private static Answer answer(ApiRequest request, int status, Result result, Command command, Duration timeout) {
        return Outcomes.first(result) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)
                ? show(request, status, id, revision, Outcomes.isReplay(result), timeout)
                : Outcomes.answer(result, ConfigChanges.asked(request.caller(), command));
    }

    private static Answer show(
            ApiRequest request, int status, long id, long revisionMin, boolean replayed, Duration timeout) {
        try (OpenRead read = new ReadLevel(true, revisionMin, Optional.empty(), timeout).open(request.replica())) {
            Answer answer = Answer.json(status, details(request, read, id)).revision(read.revision());
            if (status == 201) {
                answer.header("Location", "/v1/config-reviews/" + id);
            }
            return replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
        } catch (Problem unreadable) {
            // The problem of the read would claim that the write was not applied.
            throw Outcomes.unknown("Review " + id + " was stored, but could not be read back: " + unreadable.detail());
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            return read.mark(Answer.json(200, details(request, read, idOf(ctx))));
        }
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(LIST_PARAMETERS);
        List<String> states = params.text("state").map(List::of).orElse(ReviewJson.STATES);
        if (!ReviewJson.STATES.containsAll(states)) {
            throw Problem.parameter("state", "state must be one of " + String.join(", ", ReviewJson.STATES) + ".");
        }
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision()).name("items").array();
            Reviews.all(read.view(), read.revision()).reversed().stream()
                    .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                    .filter(check -> ReviewJson.isVisible(request.caller(), check))
                    .map(check -> new ReviewJson(request.caller(), read, check))
                    .filter(review -> states.contains(review.state()))
                    .forEach(review -> review.writeSummary(json));
            request.caller().markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static long idOf(Context ctx) {
        return Numbers.parse(ctx.pathParam("id"))
                .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_REVIEW, "A review id must be a number."));
    }

    private static OpenRead readNewest(ApiRequest request, Duration timeout) {
        return new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica());
    }

    private static JsonWriter details(ApiRequest request, OpenRead read, long id) {
        return new ReviewJson(request.caller(), read, find(request, read, id)).details();
    }

    private static ReviewCheck find(ApiRequest request, OpenRead read, long id) {
        return Reviews.find(read.view(), read.revision(), id)
                .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                .filter(check -> ReviewJson.isVisible(request.caller(), check))
                .orElseThrow(
                        () -> Outcomes.problem(new Outcome.ReviewUnknown(id), read.revision(), Outcomes.Asked.NOTHING));
    }
}
