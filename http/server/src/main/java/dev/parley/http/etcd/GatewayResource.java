package dev.parley.http.etcd;

import com.google.protobuf.Message;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Protocol;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.data.Bytes;
import dev.parley.store.turns.TurnDenied;
import dev.parley.store.turns.Turns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;

/** The JSON form of the etcd API, and the two paths by which its clients find out whom they talk to. */
public final class GatewayResource implements Protocol {
    /** Larger messages are refused by etcd's transport, before it looks at them. */
    private static final int MESSAGE_BYTES_MAX = 2 << 20;

    private final EtcdApi api;

    public GatewayResource(EtcdApi api) {
        this.api = api;
    }

    @Override
    public List<Route> routes() {
        return Stream.concat(ownRoutes().stream(), ProbeChecks.routes(api.node()).stream())
                .toList();
    }

    private List<Route> ownRoutes() {
        return List.of(
                Route.ofCalls("/v3/watch", GatewayResource::auditClass)
                        .undescribed()
                        .direct("POST", "watch keys", (request, rest) -> call(request, "watch"))
                        .direct("GET", "open a WebSocket for watches", this::socket),
                Route.ofCalls("/v3/<path>", GatewayResource::auditClass)
                        .undescribed()
                        .direct("POST", "call the etcd API", this::call),
                Route.ofCalls("/v3beta/<path>", GatewayResource::auditClass)
                        .undescribed()
                        .direct("POST", "call the etcd API", this::call),
                Route.ofCalls("/v3alpha/<path>", GatewayResource::auditClass)
                        .undescribed()
                        .direct("POST", "call the etcd API", this::call),
                Route.local("/version", RouteRights.PUBLIC, AuditClass.NONE)
                        .undescribed()
                        .direct("GET", "read the etcd version", this::version),
                Route.local("/health", RouteRights.PUBLIC, AuditClass.NONE)
                        .undescribed()
                        .direct("GET", "read the node's health", this::health));
    }

    /** Applies until the call is known, which then reports its own class. */
    private static AuditClass auditClass(Request request) {
        return request.path().contains("/auth/") ? AuditClass.ACCESS : AuditClass.DATA;
    }

    /** Browsers cannot send a body and read its answer at the same time. */
    private Answer socket(ApiRequest request, String rest) {
        EtcdCall watch = api.byPath("watch").orElseThrow();
        if (!(watch.serving() instanceof EtcdCall.Serving.Stream stream)) {
            throw new IllegalStateException("a watch is a stream");
        }
        return Answer.socket(
                request,
                new GatewaySocket(
                        request.caller(),
                        stream,
                        watch.request(),
                        request.heap(),
                        api.node().watches()));
    }

    private Answer version(ApiRequest request, String rest) {
        return JsonReplies.version(api.node().options());
    }

    private Answer health(ApiRequest request, String rest) {
        boolean ready = api.node().replica().status().ready();
        JsonWriter json = new JsonWriter(32);
        json.object().name("health").text(Boolean.toString(ready));
        return Answer.json(ready ? 200 : 503, json.end());
    }

    private Answer call(ApiRequest request, String path) {
        EtcdCall call = api.byPath(path)
                .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_ROUTE, "The etcd API has no endpoint " + path + "."));
        CallScope scope = new CallScope(
                request.caller(),
                Optional.empty(),
                request.heap(),
                () -> api.node().watches().isStopping() || request.isClientGone(),
                request.waits(),
                request::whenClientPossiblyGone);
        try {
            return answer(call, request, scope);
        } catch (EtcdFailure failure) {
            return refusal(failure);
        } catch (Problem problem) {
            return refusal(EtcdFailure.of(problem));
        } catch (TurnDenied denied) {
            if (denied.isClientGone()) {
                throw denied;
            }
            return refusal(EtcdFailure.of(HeapShare.full()));
        }
    }

    private Answer answer(EtcdCall call, ApiRequest request, CallScope scope) {
        Bytes sent = request.body(JsonObject.BODY_BYTES_MAX);
        if (sent.size() > HeapShare.UNCOUNTED_BYTES) {
            request.heap().require(2L * sent.size()); // for the message, and the command that is made of it
        }
        Turns.takeIfLarge(sent.size());
        JsonParser body = JsonMessages.parser(sent.unsafeArray());
        Optional<Message> first = JsonMessages.next(body, call.request());
        first.ifPresent(message -> {
            int size = message.getSerializedSize();
            if (size > MESSAGE_BYTES_MAX) {
                throw EtcdFailure.of(
                        EtcdFailure.Code.RESOURCE_EXHAUSTED,
                        "grpc: received message larger than max (" + size + " vs. " + MESSAGE_BYTES_MAX + ")");
            }
        });
        return switch (call.serving()) {
            case EtcdCall.Serving.Single single ->
                JsonReplies.answer(single.answer().apply(first.orElse(call.request()), scope));
            case EtcdCall.Serving.Stream stream ->
                Answer.of(200)
                        .messages(
                                Answer.JSON,
                                GatewayExchange.admit(
                                        stream, first, body, scope, api.node().watches()));
        };
    }

    private static Answer refusal(EtcdFailure failure) {
        JsonWriter json = new JsonWriter(256);
        json.object().name("error").text(failure.text());
        json.name("message").text(failure.text());
        json.name("code").number(failure.code().number());
        Answer answer = Answer.json(failure.code().status(), json.end());
        return failure.isPassing() ? answer.header("Retry-After", 1) : answer;
    }
}
