package dev.parley.http.api.review;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ProtectionAccess;
import dev.parley.coordination.config.change.RequestedPolicy;
import dev.parley.coordination.config.change.Submitted;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.rollout.RolloutBody;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditText;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.UserName;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Protections.Restriction;
import io.javalin.http.Context;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /v1/config-protections} and {@code /v1/config-freezes}: restrictions on the changes of a profile or a prefix. */
public final class ConfigProtectionResource implements Resource {
    private static final RouteRights RIGHTS = RouteRights.of(
            (request, none) -> List.of(new Need.Somewhere(RouteRights.adminVerb(request), AccessKind.CONFIG)));

    /** Either of two permissions allows a freeze, so its handlers check them. */
    private static final RouteRights FREEZE_RIGHTS = RouteRights.of((request, none) ->
            request.changes() ? List.of() : List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG)));

    private static final List<String> PARAMETERS = List.of("profiles", "prefix", "timeout");
    private static final int BODY_BYTES_MAX = 64 << 10;

    private final ConfigService service;

    public ConfigProtectionResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/config-protections", RIGHTS, AuditClass.CONTROL)
                        .get("list the protections", ctx -> list(ctx, Protections::all))
                        .put("protect the configuration", this::protect)
                        .delete("remove a protection", ctx -> delete(ctx, ProtectionCommand.Unprotect::new)),
                Route.replicated("/v1/config-freezes", FREEZE_RIGHTS, AuditClass.CONTROL)
                        .get("list the freezes", ctx -> list(ctx, Protections::freezes))
                        .put("freeze the configuration", this::freeze)
                        .delete("unfreeze the configuration", this::unfreeze));
    }

    private Answer protect(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(List.of("profiles", "prefix", "timeout", ChangeRequests.ALLOW));
        ProtectedScope.Selection selection = selection(params);
        Bytes content = request.body(BODY_BYTES_MAX);
        RequestedPolicy requested = JsonObject.read(request, content, ConfigProtectionResource::policy);
        ProtectionPolicy policy = ChangeProblems.orRefuse(request, requested.complete());
        return submit(request, params, new ProtectionCommand.Protect(selection, policy), content);
    }

    private static Answer changeFreeze(ApiRequest request, List<String> parameters, Supplier<Answer> change) {
        try {
            request.caller().require(ProtectionAccess.toFreezeSomething(request.caller()::may));
            return change.get();
        } catch (Problem problem) {
            throw problem.type() == ProblemType.FORBIDDEN
                    ? withIncidentPermission(problem, request, parameters)
                    : problem;
        }
    }

    /** The missing permission is {@code manage config}, which allows far more than freezing. */
    private static Problem withIncidentPermission(Problem refusal, ApiRequest request, List<String> parameters) {
        List<ProtectedScope> scopes;
        try {
            scopes = selection(request.params(parameters)).scopes();
        } catch (Problem malformed) {
            return refusal;
        }
        String narrowest = scopes.stream()
                .map(ProtectionAccess::toFreeze)
                .map(permission -> "\"" + permission + "\"")
                .collect(Collectors.joining(" and "));
        return refusal.withDetail("User " + request.caller().user() + " may not freeze or unfreeze " + phrase(scopes)
                + ". The request needs the permission " + narrowest + ", or the broader \""
                + new Permission(
                        Verb.MANAGE, AccessKind.CONFIG, scopes.getFirst().enclosingRange()) + "\".");
    }

    private Answer unfreeze(Context ctx) {
        return changeFreeze(ApiRequest.of(ctx), PARAMETERS, () -> delete(ctx, ProtectionCommand.Unfreeze::new));
    }

    private Answer freeze(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        List<String> parameters = List.of("profiles", "prefix", "comment", "timeout", ChangeRequests.ALLOW);
        return changeFreeze(request, parameters, () -> {
            Params params = request.params(parameters);
            var freeze = new ProtectionCommand.Freeze(selection(params), ConfigResource.comment(params));
            return submit(request, params, freeze, Bytes.EMPTY);
        });
    }

    private Answer delete(Context ctx, Function<ProtectedScope.Selection, ProtectionCommand> command) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(PARAMETERS);
        return submit(request, params, command.apply(selection(params)), Bytes.EMPTY);
    }

    private Answer submit(ApiRequest request, Params params, ProtectionCommand command, Bytes content) {
        request.trail().describe(phrase(command));
        if (command instanceof ProtectionCommand.Freeze freeze) {
            request.trail().quote(freeze.comment());
        }
        ChangeContext context = ChangeRequests.context(request, WriteHeaders.of(request), content, params.timeout());
        Submitted submitted = ChangeProblems.orRefuse(request, service.submit(context, command));
        return Outcomes.answer(submitted.result(), Outcomes.Asked.of(command));
    }

    private static String phrase(List<ProtectedScope> scopes) {
        String names = AuditText.list(scopes.stream().map(ProtectedScope::name).toList());
        return scopes.getFirst().isProfile()
                ? (scopes.size() == 1 ? "the environment " : "the environments ") + names
                : names.isEmpty() ? "the whole configuration" : names;
    }

    private static String phrase(ProtectionCommand command) {
        String scope = phrase(command.selection().scopes());
        return switch (command) {
            case ProtectionCommand.Protect protect -> "protect " + scope;
            case ProtectionCommand.Unprotect unprotect -> "remove the protection of " + scope;
            case ProtectionCommand.Freeze freeze -> "freeze " + scope;
            case ProtectionCommand.Unfreeze unfreeze -> "unfreeze " + scope;
        };
    }

    private static ProtectedScope.Selection selection(Params params) {
        if (params.has("profiles") == params.has("prefix")) {
            throw Problem.parameter("profiles", "Specify either profiles or prefix, but not both.");
        }
        return new ProtectedScope.Selection(
                params.has("prefix")
                        ? List.of(prefix(params.text("prefix").orElseThrow()))
                        : profiles(params.text("profiles").orElseThrow()));
    }

    private static ProtectedScope prefix(String prefix) {
        if (prefix.contains("*")) {
            throw Problem.parameter(
                    "prefix",
                    "prefix is matched literally and must not contain *. To cover a profile of every"
                            + " application, use profiles instead.");
        }
        if (prefix.indexOf('\0') >= 0 || Bytes.utf8(prefix).size() > ProtectedScope.NAME_BYTES_MAX) {
            throw Problem.parameter(
                    "prefix",
                    "prefix must be at most " + ProtectedScope.NAME_BYTES_MAX
                            + " bytes long, and must not contain a NUL character.");
        }
        return ProtectedScope.prefix(prefix);
    }

    private static List<ProtectedScope> profiles(String list) {
        List<String> names = Stream.of(list.split(",", -1)).map(String::strip).toList();
        if (names.size() > ProtectedScope.Selection.SIZE_MAX || !names.stream().allMatch(ProfilePaths::isProfile)) {
            throw Problem.parameter(
                    "profiles",
                    "profiles must list at most " + ProtectedScope.Selection.SIZE_MAX + " names. Each name must be "
                            + LayerNames.RULE + ".");
        }
        return names.stream().map(ProtectedScope::profile).toList();
    }

    private static RequestedPolicy policy(JsonObject body) {
        body.only(List.of("approvals", "approvers", "except", "staged", "min_duration", "stages"));
        return new RequestedPolicy(
                body.number("approvals", 0, Limits.APPROVALS_REQUIRED_MAX).map(Long::intValue),
                names(body, "approvers", Bounds::isName, LayerNames.RULE),
                names(body, "except", UserName::isValid, UserName.RULE),
                body.flag("staged"),
                body.duration("min_duration", Limits.STAGE_MIN, Limits.STAGE_MAX),
                RolloutBody.stages(body));
    }

    private static List<String> names(JsonObject body, String field, Predicate<String> isValid, String rule) {
        List<String> names = body.texts(field, Limits.LABELS_MAX);
        if (!names.stream().allMatch(isValid)) {
            throw Problem.field(body.pointer(field), "Each name in " + field + " must be " + rule + ".");
        }
        return names.stream().distinct().toList();
    }

    private static Answer list(Context ctx, BiFunction<MapView, Long, List<? extends Restriction>> restrictions) {
        ApiRequest request = ApiRequest.of(ctx);
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            JsonWriter json = new JsonWriter(512);
            json.object().name("revision").number(read.revision()).name("items").array();
            for (Restriction restriction : restrictions.apply(read.view(), read.revision())) {
                if (ProtectionAccess.isVisible(restriction.scope(), request.caller()::may)) {
                    write(json, restriction);
                }
            }
            request.caller().markFiltered(json.endArray(), AccessKind.CONFIG);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static void write(JsonWriter json, Restriction restriction) {
        json.object().name(restriction.scope().kind()).text(restriction.scope().name());
        switch (restriction) {
            case Protections.Freeze freeze -> json.name("comment").text(freeze.comment());
            case Protections.Protection protection -> {
                ProtectionPolicy policy = protection.policy();
                json.name("approvals").number(policy.approvals());
                ConfigJson.texts(json, "approvers", policy.approverRoles());
                ConfigJson.texts(json, "except", policy.exemptUsers());
                json.name("staged").bool(policy.requiresRollout());
                if (policy.requiresRollout()) {
                    json.name("min_duration").text(Durations.format(policy.firstStageMin()));
                }
                if (!policy.defaultStages().isEmpty()) {
                    ConfigJson.stages(json, "stages", policy.defaultStages(), List.of());
                }
            }
        }
        json.name("author").text(restriction.author());
        json.name("at").text(Times.format(restriction.atMillis())).end();
    }
}
