package dev.parley.http.api.review;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeObstacles;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ResultWarnings;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditText;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ConfigProposal;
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
    private static final List<String> LIST_PARAMETERS = Stream.concat(
                    ReadLevel.NEWEST.stream(), Stream.of("state", "approvable"))
            .toList();

    private final ConfigChanges changes;
    private final ReviewEffects effects;
    private final HealthQueries healthQueries;
    private final ReviewKeys keys;

    public ConfigReviewResource(
            ConfigChanges changes, ReviewEffects effects, HealthQueries healthQueries, SealingKeys keys) {
        this.keys = new ReviewKeys(keys);
        this.effects = effects;
        this.changes = changes;
        this.healthQueries = healthQueries;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-reviews/<id>:approve", RIGHTS, AuditClass.CONTROL)
                        .post("approve review <id>", this::approve),
                Route.replicated("/v1/config-reviews/<id>:reject", RIGHTS, AuditClass.CONTROL)
                        .post("reject review <id>", this::reject),
                Route.replicated("/v1/config-reviews/<id>", RIGHTS, AuditClass.CONTROL)
                        .get("read review <id>", this::get),
                Route.conditional("/v1/config-reviews", RIGHTS, AuditClass.CONTROL)
                        .get("list the reviews", this::list)
                        .post("request a review", this::open));
    }

    private Answer open(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("quorum", "timeout", UnsealGuard.PARAMETER));
        ReviewSubmissions submissions = submissions(request, params.timeout());
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        ReviewBody body = JsonObject.read(request, content, fields -> ReviewBody.read(request, params, fields));
        List<Key> paths = body.entries().map(ConfigProposer.Request::paths).orElse(List.of());
        String subject = subject(paths, body.schemas());
        request.trail().describe("request a review for " + subject);
        request.trail().quote(body.comment());
        Submission submission = submissions.opening(body, content);
        Result result = request.replica().submit(submission, params.timeout());
        if (Outcomes.first(result) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)) {
            request.trail().describe("request review " + id + " for " + subject);
        }
        Command asked = body.entries().map(ConfigProposer.Request::command).orElse(submission.command());
        if (result instanceof Result.Decided decided && decided.outcome() instanceof Outcome.NeedsRollout) {
            try (OpenRead read = readNewest(request, params.timeout())) {
                throw ChangeObstacles.withStages(
                        Outcomes.refusal(decided, ConfigChanges.asked(request.caller(), asked)),
                        ProtectionCheck.ofPaths(read.view(), read.revision(), paths));
            }
        }
        if (Outcomes.first(result) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)) {
            var warnings = new ResultWarnings(
                    request, body.entries().map(ConfigProposer.Request::changes).orElse(List.of()), body.source());
            return show(request, id, revision, Outcomes.isReplay(result), params.timeout(), json -> {
                warnings.writeAfterCommit(json, revision);
                return Answer.json(201, json.end()).header("Location", "/v1/config-reviews/" + id);
            });
        }
        return Outcomes.answer(result, ConfigChanges.asked(request.caller(), asked));
    }

    /** What a review changes, for the audit log. */
    private static String subject(List<Key> paths, List<SchemaEdit> schemas) {
        if (schemas.isEmpty()) {
            return ConfigPhrases.values(paths);
        }
        List<String> prefixes =
                schemas.stream().map(edit -> edit.prefix().toString()).toList();
        return (paths.isEmpty() ? "" : ConfigPhrases.values(paths) + " and ") + "the schema of "
                + AuditText.list(prefixes);
    }

    private static String phrase(String verb, long id, ReviewedChange change) {
        return verb + " review " + id + " for " + subject(change.paths(), change.schemas());
    }

    private ReviewSubmissions submissions(ApiRequest request, Duration timeout) {
        return new ReviewSubmissions(changes, effects, keys, healthQueries, request, timeout);
    }

    private Answer approve(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        ReviewSubmissions submissions = submissions(request, timeout);
        long id = idOf(ctx);
        ReviewedChange reviewed = submissions.toApprove(id);
        String approval = phrase("approve", id, reviewed);
        request.trail().describe(approval);
        request.trail().quote(reviewed.comment());
        Command asked = reviewed.toPropose()
                .map(entries -> ConfigProposer.Request.of(entries, timeout).command())
                .orElseGet(() -> new ReviewCommand.ApproveReview(id, 0, timeout.toMillis()));
        ConfigProposer.Proposed proposed = submissions.approve(id, reviewed);
        if (proposed.agreement() instanceof ConfigProposer.Agreement.NotProposed(Result result)) {
            return answer(request, result, asked, timeout);
        }
        ConfigChanges.Agreed agreed = ConfigChanges.requireCommitted(request, asked, proposed);
        ConfigProposal proposal = agreed.committed().proposal();
        request.trail()
                .describe(approval
                        + (proposal.plan().isPresent()
                                ? ", starting roll-out " + proposal.id()
                                : ", publishing the change"));
        return show(request, id, agreed.committed().revision(), agreed.replayed(), timeout, ConfigReviewResource::ok);
    }

    private Answer reject(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("comment", "timeout"));
        var reject = new ReviewCommand.RejectReview(idOf(ctx), ConfigResource.comment(params));
        request.trail().quote(ConfigResource.comment(params));
        Submission submission = WriteHeaders.of(request).submission(reject, request, Bytes.EMPTY);
        try (OpenRead read = readNewest(request, params.timeout())) {
            // The command's own refusal could name a path that the caller may not see.
            ReviewCheck check = ReviewJson.find(request.caller(), read, reject.review());
            request.trail().describe(phrase("reject", reject.review(), check.change()));
        }
        return answer(request, request.replica().submit(submission, params.timeout()), reject, params.timeout());
    }

    private Answer answer(ApiRequest request, Result result, Command command, Duration timeout) {
        return Outcomes.first(result) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)
                ? show(request, id, revision, Outcomes.isReplay(result), timeout, ConfigReviewResource::ok)
                : Outcomes.answer(result, ConfigChanges.asked(request.caller(), command));
    }

    private static Answer ok(JsonWriter details) {
        return Answer.json(200, details.end());
    }

    private Answer show(
            ApiRequest request,
            long id,
            long revisionMin,
            boolean replayed,
            Duration timeout,
            Function<JsonWriter, Answer> respond) {
        request.trail().completed();
        try (OpenRead read = new ReadLevel(true, revisionMin, Optional.empty(), timeout).open(request.replica())) {
            Answer answer = respond.apply(details(request, read, id)).revision(read.revision());
            return replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
        } catch (Problem unreadable) {
            // The problem of the read would claim that the write was not applied.
            throw Outcomes.unknown("Review " + id + " was stored, but could not be read back: " + unreadable.detail());
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            return read.mark(ok(details(request, read, idOf(ctx))));
        }
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(LIST_PARAMETERS);
        List<String> states = params.text("state").map(List::of).orElse(ReviewJson.STATES);
        if (!ReviewJson.STATES.containsAll(states)) {
            throw Problem.parameter("state", "state must be one of " + String.join(", ", ReviewJson.STATES) + ".");
        }
        boolean onlyApprovable = params.flag("approvable");
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision()).name("items").array();
            var outdated = effects.outdatedIn(request, read);
            Reviews.all(read.view(), read.revision()).reversed().stream()
                    .filter(review -> !onlyApprovable || review.awaitsDecision(read.view()))
                    .map(review -> new ReviewCheck(read.view(), read.revision(), review))
                    .filter(check -> ReviewJson.isVisible(request.caller(), check))
                    .filter(check -> !onlyApprovable || ReviewJson.canAdvance(request.caller(), read, check))
                    .filter(check -> !onlyApprovable || keys.obstacle(check).isEmpty())
                    .map(check -> new ReviewJson(request.caller(), read, check, outdated.apply(check), keys))
                    .filter(review -> states.contains(review.state()))
                    .filter(review -> !onlyApprovable || review.state().equals("open"))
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

    private JsonWriter details(ApiRequest request, OpenRead read, long id) {
        ReviewCheck check = ReviewJson.find(request.caller(), read, id);
        return new ReviewJson(
                        request.caller(),
                        read,
                        check,
                        effects.outdatedIn(request, read).apply(check),
                        keys)
                .details();
    }
}
