package dev.parley.http.api.cluster;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.hook.HookTarget;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.http.Nearest;
import dev.parley.http.api.answer.HookAnswers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.resource.ApiRequest;
import dev.parley.http.api.resource.Caller;
import dev.parley.http.api.resource.OpenRead;
import dev.parley.http.api.resource.ReadLevel;
import dev.parley.http.api.resource.Resource;
import dev.parley.http.api.resource.Route;
import dev.parley.http.api.resource.RouteRights;
import dev.parley.http.api.resource.WriteHeaders;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Conditions;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code /v1/hooks}: who is told of events by HTTP. */
public final class HookResource implements Resource {
    /** A hook receives the events of the whole cluster, so listing or creating hooks also requires permission to read the cluster. */
    private static final RouteRights LIST_RIGHTS = RouteRights.of(
            (request, none) -> List.of(Need.of(Verb.READ, AccessKind.HOOK, KeyRange.ALL), Need.ofCluster(Verb.READ)));

    /** The owner of a hook may read and delete it, so these methods are checked once the hook has been looked up. */
    private static final RouteRights HOOK_RIGHTS = RouteRights.of((request, id) -> request.method()
                    .equals("PUT")
            ? List.of(Need.of(Verb.MANAGE, AccessKind.HOOK, ResourceNames.ofPath(id)), Need.ofCluster(Verb.READ))
            : List.of());

    private static final List<String> FIELDS = List.of("event", "url", "priority");

    private final List<String> hosts;

    /** @param hosts that hooks may be sent to */
    public HookResource(List<String> hosts) {
        this.hosts = hosts;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/hooks", LIST_RIGHTS, AuditClass.CONTROL).get(this::list),
                Route.conditional("/v1/hooks/<id>", HOOK_RIGHTS, AuditClass.CONTROL)
                        .get(this::get)
                        .put(this::put)
                        .delete(this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(512);
            json.object().name("hooks").array();
            Hooks.all(read.view(), read.revision())
                    .forEach(hook -> HookAnswers.write(json, hook, read.view(), read.revision()));
            json.endArray().name("revision").number(read.revision());
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = ResourceNames.ofPath(ctx.pathParam("id"));
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        Conditions conditions = Conditions.of(request);
        try (OpenRead read = level.open(request.replica())) {
            requireOwn(request.caller(), read, id);
            Optional<Hook> hook = Hooks.find(read.view(), id, read.revision());
            read.require(conditions, hook.map(Hook::revision).orElse(0L));
            if (hook.isEmpty()) {
                throw read.mark(Outcomes.problem(new Outcome.HookUnknown(id), read.revision(), Outcomes.Asked.NOTHING));
            }
            JsonWriter json = new JsonWriter(256);
            HookAnswers.write(json, hook.get(), read.view(), read.revision());
            return read.mark(Answer.json(200, json).etag(hook.get().revision()));
        }
    }

    /** Who made a hook may see it; others take rights. */
    private static void requireOwn(Caller caller, OpenRead read, String id) {
        if (Access.ownerOf(read.view(), AccessKind.HOOK, id)
                .filter(caller.user()::equals)
                .isEmpty()) {
            caller.require(Need.of(Verb.READ, AccessKind.HOOK, id));
            caller.require(Need.ofCluster(Verb.READ));
        }
    }

    private Answer put(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = ResourceNames.ofPath(ctx.pathParam("id"));
        Duration timeout = request.onlyTimeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command = conditions.before(JsonObject.read(request, content, body -> hook(id, body)));
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private HookCommand.PutHook hook(String id, JsonObject body) {
        body.only(FIELDS);
        int priority =
                body.number("priority", 0, Limits.HOOK_PRIORITY_MAX).orElse(0L).intValue();
        return new HookCommand.PutHook(id, event(body), url(body), priority);
    }

    private static String event(JsonObject body) {
        String event = body.requiredText("event");
        if (!event.equals("*") && !Event.NAMES_FOR_HOOKS.contains(event)) {
            String hint = Nearest.hint(event, Event.NAMES_FOR_HOOKS);
            throw Problem.field(
                    "/event",
                    "event must be the name of an event, such as node_left, or *" + (hint.isEmpty() ? "." : hint));
        }
        return event;
    }

    private String url(JsonObject body) {
        String url = body.requiredText("url");
        HookTarget target = Optional.of(url)
                .filter(text -> text.length() <= Limits.HOOK_URL_CHARS_MAX)
                .flatMap(HookTarget::of)
                .orElseThrow(() -> Problem.field(
                        "/url",
                        "url must be an http or https URL of at most " + Limits.HOOK_URL_CHARS_MAX
                                + " characters, without credentials or a fragment."));
        if (!target.isAmong(hosts)) {
            throw notAllowed(
                    "The setting hooks.hosts does not allow " + target + ".", "the host must be one of hooks.hosts");
        }
        if (AddressRule.isNeverCalled(target.host())) {
            throw notAllowed(
                    "Nodes never call " + target.host() + ", because clouds tell machines their credentials there.",
                    "the host must not be link-local");
        }
        return url;
    }

    private static Problem notAllowed(String detail, String rule) {
        return Problem.of(ProblemType.HOST_NOT_ALLOWED, "/url", detail).with(json -> {
            json.name("errors").array().object();
            json.name("field").text("/url");
            json.name("rule").text(rule).end().endArray();
        });
    }

    private Answer delete(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Command command =
                Conditions.of(request).before(new HookCommand.DeleteHook(ResourceNames.ofPath(ctx.pathParam("id"))));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        return companions.write(request.replica(), command, request, Bytes.EMPTY, timeout);
    }
}
