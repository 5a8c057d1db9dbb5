package dev.parley.http.api.cluster.event;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.hook.CallResult;
import dev.parley.coordination.hook.HookCaller;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.Hooks.Hook;
import io.javalin.http.Context;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** {@code /v1/hooks/<id>:test}: calls a hook once from this node, outside its queue, and reports the result. Nothing is stored. */
public record HookTestResource(HookCaller caller, String node, Environment environment) implements Resource {
    static final String EVENT = "hook_test";

    @Override
    public List<Route> routes() {
        return List.of(Route.local("/v1/hooks/<id>:test", HookResource.CHANGE_RIGHTS, AuditClass.CONTROL)
                .post("test the hook <id>", this::test));
    }

    private Answer test(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String id = ResourceNames.ofPath(ctx.pathParam("id"));
        Event event = testEvent(id);
        Hook hook;
        Bytes body;
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), request.onlyTimeout()).open(request.replica())) {
            hook = Hooks.find(read.view(), id, read.revision())
                    .orElseThrow(() ->
                            Outcomes.problem(new Outcome.HookUnknown(id), read.revision(), Outcomes.Asked.NOTHING));
            body = HookBodies.of(read.view(), hook, event);
        }
        return answer(caller.call(hook, event, body));
    }

    private Event testEvent(String hook) {
        return new Event(
                "t-" + HexFormat.of().toHexDigits(environment.secrets().nextLong()),
                Event.Scope.NODE,
                Event.HOOKS,
                EVENT,
                node,
                environment.epochMillis().getAsLong(),
                0,
                OptionalLong.empty(),
                "",
                List.of(new Field("hook", hook)));
    }

    private Answer answer(CallResult result) {
        JsonWriter json = new JsonWriter(256).object();
        json.name("delivered").bool(result.error().isEmpty()).name("node").text(node);
        if (result instanceof CallResult.Accepted accepted) {
            json.name("status").number(accepted.status());
        } else {
            json.name("error").text(result.error());
        }
        if (result instanceof CallResult.Refused refused) {
            json.name("status").number(refused.status()).name("body").text(refused.body());
        }
        return Answer.json(200, json.end());
    }
}
