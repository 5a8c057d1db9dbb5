package dev.parley.http.api.plan;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.intent.ApplyFiles;
import dev.parley.coordination.config.intent.Intent;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.rollout.RolloutBody;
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
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/config-plans}: says what a change would do, and changes nothing. */
public final class ConfigPlanResource implements Resource {
    private static final List<String> KINDS = List.of(
            "changes", "set", "edit", "assign", "apply", "promote", "undo", "rollback", "rename", "remove", "review");
    private static final List<String> ROLLOUT_FIELDS = List.of("stages", "stop_when", "healthy", "untried");
    private static final List<String> RELEASE_FIELDS = List.of("changes", "unchanged", "restores", "source");

    private final ConfigService service;

    public ConfigPlanResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/config-plans", RouteRights.ANY_USER, AuditClass.PLANS)
                .fencing(Route.Fencing.NEEDLESS)
                .post("preview a change of the configuration", this::plan));
    }

    private Answer plan(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        if (!request.caller().may(new Need.Somewhere(Verb.WRITE, AccessKind.CONFIG))) {
            request.caller().require(new Need.Somewhere(Verb.READ, AccessKind.CONFIG));
        }
        Params params =
                request.params(List.of("timeout", ChangeRequests.ALLOW, ChangeRequests.UNSEAL, ChangeRequests.VALUES));
        JsonObject body = JsonObject.read(request, request.body(JsonObject.BODY_BYTES_MAX), Function.identity());
        String kind = kindOf(body);
        ChangeContext context =
                ChangeRequests.context(request, WriteHeaders.of(request), Bytes.EMPTY, params.timeout());
        boolean withValues = params.flag(ChangeRequests.VALUES);
        JsonWriter json = new JsonWriter(1 << 10, request.heap()).object();
        var members = new PlanJson(json, request.caller());
        long revision;
        if (kind.equals("review")) {
            long id = Numbers.parse(body.requiredText(kind))
                    .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_REVIEW, "A review id must be a number."));
            revision = members.write(ChangeProblems.orRefuse(request, service.planReview(context, id, withValues)));
        } else if (kind.equals("apply") && body.object(kind).flag(IntentReader.COMPARE_ONLY)) {
            ApplyFiles files = IntentReader.apply(body.object(kind));
            revision = members.write(files, ChangeProblems.orRefuse(request, service.compare(context, files)));
        } else {
            Intent intent = IntentReader.read(kind, body);
            revision = members.write(ChangeProblems.orRefuse(
                    request, service.plan(context, intent, terms(request, params, body), withValues)));
        }
        return Answer.json(200, json.end()).revision(revision);
    }

    private static ReleaseTerms terms(ApiRequest request, Params params, JsonObject body) {
        boolean isStaged = ROLLOUT_FIELDS.stream().anyMatch(body::has);
        return ReleaseBody.terms(request, params, body)
                .restoring(ReleaseBody.restores(body))
                .inStages(isStaged ? Optional.of(RolloutBody.staging(body)) : Optional.empty());
    }

    private static String kindOf(JsonObject body) {
        body.only(Stream.of(KINDS, RELEASE_FIELDS, ROLLOUT_FIELDS)
                .flatMap(List::stream)
                .distinct()
                .toList());
        List<String> named = KINDS.stream().filter(body::has).toList();
        if (named.size() != 1) {
            throw Problem.field("/changes", "Specify exactly one of " + String.join(", ", KINDS) + ".");
        }
        List<String> own = named.contains("changes") ? RELEASE_FIELDS : named;
        body.only(
                named.contains("review")
                        ? own
                        : Stream.concat(own.stream(), ROLLOUT_FIELDS.stream()).toList());
        return named.getFirst();
    }
}
