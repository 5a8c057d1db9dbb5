package dev.parley.http.api.review;

import dev.parley.coordination.config.change.Agreed;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.review.ReviewRequest;
import dev.parley.coordination.config.review.ReviewSubmissions;
import dev.parley.coordination.config.review.VisibleReviews;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeJson;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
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
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ConfigProposal;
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

    private final ConfigService service;

    public ConfigReviewResource(ConfigService service) {
        this.service = service;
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
        Params params = request.params(List.of("quorum", "timeout", ChangeRequests.ALLOW, ChangeRequests.UNSEAL));
        Duration timeout = params.timeout();
        WriteHeaders headers = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        ReviewBody body = JsonObject.read(request, content, fields -> ReviewBody.read(request, params, fields));
        ChangeContext context = ChangeRequests.context(request, headers, content, timeout);
        Optional<Release> entries = body.terms()
                .map(terms -> ChangeProblems.orRefuse(
                        request,
                        body.rollback().isPresent()
                                ? service.prepareReview(context, body.rollback().get(), terms)
                                : service.prepare(context, body.changes(), terms)));
        String subject = subject(entries.map(Release::paths).orElse(List.of()), body.schemas());
        request.trail().describe("request a review for " + subject);
        request.trail().quote(body.comment());
        ReviewSubmissions.Opened opened = ChangeProblems.orRefuse(
                request, service.openReview(context, new ReviewRequest(entries, body.schemas(), body.comment())));
        request.trail().describe("request review " + opened.id() + " for " + subject);
        return show(request, opened.id(), opened.revision(), opened.replayed(), timeout, json -> {
            ChangeJson.warningsIfAny(json, opened.warnings());
            return Answer.json(201, json.end()).header("Location", "/v1/config-reviews/" + opened.id());
        });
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

    private Answer approve(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        ChangeContext context = ChangeRequests.context(request, WriteHeaders.of(request), Bytes.EMPTY, timeout);
        long id = idOf(ctx);
        ReviewedChange reviewed = ChangeProblems.orRefuse(request, service.toApprove(context, id));
        String approval = phrase("approve", id, reviewed);
        request.trail().describe(approval);
        request.trail().quote(reviewed.comment());
        return switch (ChangeProblems.orRefuse(request, service.approve(context, id, reviewed))) {
            case ReviewSubmissions.Approval.WithoutVote(Submitted submitted) ->
                answer(request, submitted.result(), submitted.command(), timeout);
            case ReviewSubmissions.Approval.Published(Agreed agreed) -> {
                ConfigProposal proposal = agreed.committed().proposal();
                request.trail()
                        .describe(approval
                                + (proposal.plan().isPresent()
                                        ? ", starting roll-out " + proposal.id()
                                        : ", publishing the change"));
                yield show(request, id, agreed.revision(), agreed.replayed(), timeout, ConfigReviewResource::ok);
            }
        };
    }

    private Answer reject(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("comment", "timeout"));
        var reject = new ReviewCommand.RejectReview(idOf(ctx), ConfigResource.comment(params));
        request.trail().quote(ConfigResource.comment(params));
        ChangeContext context =
                ChangeRequests.context(request, WriteHeaders.of(request), Bytes.EMPTY, params.timeout());
        try (OpenRead read = readNewest(request, params.timeout())) {
            // The command's own refusal could name a path that the caller may not see.
            ReviewCheck check = ReviewJson.find(request.caller(), read, reject.review());
            request.trail().describe(phrase("reject", reject.review(), check.change()));
        }
        Submitted rejected = ChangeProblems.orRefuse(request, service.submit(context, reject));
        return answer(request, rejected.result(), reject, params.timeout());
    }

    private Answer answer(ApiRequest request, Result result, Command command, Duration timeout) {
        return Outcomes.first(result) instanceof Result.Decided(Outcome.ReviewStored(long id), long revision)
                ? show(request, id, revision, Outcomes.isReplay(result), timeout, ConfigReviewResource::ok)
                : Outcomes.answer(result, ChangeProblems.asked(request.caller(), command));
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
            VisibleReviews reviews = service.visibleReviews(ChangeRequests.readOnly(request), read);
            (onlyApprovable ? reviews.approvable() : reviews.all())
                    .map(review -> new ReviewJson(request.caller(), review))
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

    private JsonWriter details(ApiRequest request, OpenRead read, long id) {
        ReviewCheck check = ReviewJson.find(request.caller(), read, id);
        VisibleReviews reviews = service.visibleReviews(ChangeRequests.readOnly(request), read);
        return new ReviewJson(request.caller(), reviews.standingOf(check)).details();
    }
}
