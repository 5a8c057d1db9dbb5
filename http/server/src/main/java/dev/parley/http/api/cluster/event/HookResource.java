package dev.parley.http.api.cluster.event;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.coordination.event.Event;
import dev.parley.coordination.hook.HookTarget;
import dev.parley.coordination.hook.HookUrls;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.coordination.text.Nearest;
import dev.parley.http.api.answer.HookAnswers;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.CredentialSealer;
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
import dev.parley.store.command.HookFormat;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.ProfilePaths;
import dev.parley.store.view.Access;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /v1/hooks}: who is told of events by HTTP. */
public final class HookResource implements Resource {
    /** A hook receives the events of the whole cluster, so listing or creating hooks also requires permission to read the cluster. */
    private static final RouteRights LIST_RIGHTS = RouteRights.of(
            (request, none) -> List.of(Need.of(Verb.READ, AccessKind.HOOK, KeyRange.ALL), Need.ofCluster(Verb.READ)));

    static final RouteRights CHANGE_RIGHTS = RouteRights.of((request, id) -> toChange(id));

    /** The owner of a hook may read and delete it, so these methods are checked once the hook has been looked up. */
    private static final RouteRights HOOK_RIGHTS =
            RouteRights.of((request, id) -> request.method().equals("PUT") ? toChange(id) : List.of());

    private static final List<String> FIELDS =
            List.of("event", "url", "priority", "prefix", "profiles", "format", "console_url");

    private final List<String> hosts;
    private final HookDiagnosis diagnosis;
    private final CredentialSealer sealer;
    private final ConfigService service;

    /** @param hosts that hooks may be sent to */
    public HookResource(List<String> hosts, Egress egress, CredentialSealer sealer, ConfigService service) {
        this.service = service;
        this.sealer = sealer;
        this.hosts = hosts;
        this.diagnosis = new HookDiagnosis(hosts, egress);
    }

    private static List<Need> toChange(String id) {
        return List.of(Need.of(Verb.MANAGE, AccessKind.HOOK, ResourceNames.ofPath(id)), Need.ofCluster(Verb.READ));
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/hooks", LIST_RIGHTS, AuditClass.CONTROL).get("list the hooks", this::list),
                Route.conditional("/v1/hooks/<id>", HOOK_RIGHTS, AuditClass.CONTROL)
                        .get("read the hook <id>", this::get)
                        .put("save the hook <id>", this::put)
                        .delete("delete the hook <id>", this::delete));
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        ReadLevel level = ReadLevel.of(request.params(ReadLevel.NEWEST));
        try (OpenRead read = level.open(request.replica())) {
            JsonWriter json = new JsonWriter(512);
            json.object().name("hooks").array();
            write(json, Hooks.all(read.view(), read.revision()), read, request.caller());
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
            write(json, List.of(hook.get()), read, request.caller());
            return read.mark(Answer.json(200, json).etagForWrites(hook.get().revision()));
        }
    }

    private void write(JsonWriter json, List<Hook> hooks, OpenRead read, Caller caller) {
        Map<String, String> obstacles = diagnosis.obstacles(hooks);
        for (Hook hook : hooks) {
            StoredCredential credential = StoredCredential.of(hook);
            Optional<String> unopenable = credential.problem(sealer.keys());
            Optional<String> silence = Hooks.silence(read.view(), hook.id(), read.revision())
                    .or(() -> unopenable.map(why -> "The node cannot open the URL. " + why))
                    .or(() -> Optional.ofNullable(obstacles.get(hook.id())));
            // Whoever knows the URL can post in Parley's name.
            Optional<String> url = unopenable.isEmpty() && caller.may(Need.of(Verb.MANAGE, AccessKind.HOOK, hook.id()))
                    ? Optional.of(credential.open(sealer.keys()))
                    : Optional.empty();
            HookAnswers.write(json, hook, url, read.view(), silence);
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
        Duration timeout =
                request.params(List.of("timeout", ChangeRequests.ALLOW)).timeout();
        Conditions conditions = Conditions.of(request);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        HookCommand.Save plain = JsonObject.read(request, content, body -> hook(id, body));
        ChangeProblems.orRefuse(
                request, service.checkHook(ChangeRequests.context(request, companions, content, timeout), plain));
        Command asked = conditions.before(plain);
        Command sealed = conditions.before(sealer.sealIfPossible(plain));
        return Outcomes.answer(
                request.replica().submit(companions.submission(sealed, request, content), timeout),
                Outcomes.Asked.of(asked));
    }

    private HookCommand.Save hook(String id, JsonObject body) {
        body.only(FIELDS);
        int priority =
                body.number("priority", 0, Limits.HOOK_PRIORITY_MAX).orElse(0L).intValue();
        HookScope scope = scope(body);
        String events = events(body, scope);
        String url = url(body);
        return HookCommand.Save.of(id, events, url, priority, scope, options(body, url));
    }

    private static HookOptions options(JsonObject body, String url) {
        // A chat must not get the whole event, whose data can quote a secret.
        HookFormat byDefault = HookUrls.chatOf(url).orElse(HookFormat.JSON);
        HookFormat format = HookFormat.parse(body.text("format").orElse(byDefault.text()))
                .orElseThrow(() -> Problem.field(
                        "/format",
                        Stream.of(HookFormat.values())
                                .map(HookFormat::text)
                                .collect(Collectors.joining(", ", "format must be one of ", "."))));
        String consoleUrl = body.text("console_url").orElse("");
        if (!consoleUrl.isEmpty() && !ConsoleLink.isAddress(consoleUrl)) {
            throw Problem.field(
                    "/console_url",
                    "console_url must be an http or https URL such as https://parley.example, without credentials,"
                            + " a query or a fragment.");
        }
        return new HookOptions(format, consoleUrl, "");
    }

    private static HookScope scope(JsonObject body) {
        String prefix = body.text("prefix").orElse("");
        if (prefix.contains("*") || Bytes.utf8(prefix).size() > Key.SIZE_BYTES_MAX) {
            throw Problem.field(
                    "/prefix", "prefix must be the beginning of a path, such as orders/, without a wildcard (*).");
        }
        List<String> profiles = body.texts("profiles", Limits.LABELS_MAX);
        for (int i = 0; i < profiles.size(); i++) {
            if (!ProfilePaths.isProfile(profiles.get(i))) {
                throw Problem.field("/profiles/" + i, "An environment name must be " + LayerNames.RULE + ".");
            }
            if (!ProfilePaths.mayFeed(profiles.get(i), Bytes.utf8(prefix))) {
                throw Problem.field(
                        "/prefix", "No path with this prefix belongs to the environment " + profiles.get(i) + ".");
            }
        }
        return new HookScope(prefix, profiles);
    }

    private static String events(JsonObject body, HookScope scope) {
        List<String> events = Stream.of(body.requiredText("event").split(",", Event.NAMES_FOR_HOOKS.size() + 1))
                .map(String::strip)
                .distinct()
                .toList();
        if (!events.equals(List.of("*"))) {
            events.forEach(event -> checkEvent(event, scope));
        }
        return String.join(",", events);
    }

    private static void checkEvent(String event, HookScope scope) {
        if (event.equals("*")) {
            throw Problem.field(
                    "/event", "The wildcard * already selects all events, and cannot be combined with event names.");
        }
        if (!Event.NAMES_FOR_HOOKS.contains(event)) {
            String hint = Nearest.hint(event, Event.NAMES_FOR_HOOKS);
            throw Problem.field(
                    "/event",
                    "event must be the name of an event, such as node_left, or *" + (hint.isEmpty() ? "." : hint));
        }
        if (scope.isLimited() && !HookScope.appliesTo(event)) {
            throw Problem.field(
                    "/event",
                    event + " is not a configuration event, so a hook with a prefix or profiles would never"
                            + " receive it.");
        }
    }

    private String url(JsonObject body) {
        String url = body.requiredText("url");
        if (HookUrls.isMasked(url)) {
            throw Problem.field("/url", "This URL is the masked form that readers see. Send the webhook's whole URL.");
        }
        HookTarget target = Optional.of(url)
                .filter(text -> text.length() <= Limits.HOOK_URL_CHARS_MAX)
                .flatMap(HookTarget::of)
                .orElseThrow(() -> Problem.field(
                        "/url",
                        "url must be an http or https URL of at most " + Limits.HOOK_URL_CHARS_MAX
                                + " characters, without credentials or a fragment."));
        if (!target.isAmong(hosts)) {
            throw notAllowed(
                    "The setting hooks.hosts does not allow " + target + ".", "the host must be listed in hooks.hosts");
        }
        if (AddressRule.isNeverCalled(target.host())) {
            throw notAllowed(
                    "Nodes never call " + target.host()
                            + ", because cloud providers serve machine credentials at link-local and metadata"
                            + " addresses.",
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
