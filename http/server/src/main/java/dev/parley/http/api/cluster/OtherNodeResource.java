package dev.parley.http.api.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.cluster.audit.AuditResource;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.PeerResponse;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.Route.Handling;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestIds;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * What concerns one node, from whichever node is asked: {@code /v1/members/<id>/load} and the like. Browsers often reach only one
 * address of a cluster.
 */
public final class OtherNodeResource implements Resource {
    private static final Duration CONNECT_WITHIN = Duration.ofSeconds(2);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);
    private static final Pattern UNESCAPED = Pattern.compile("[^\\w%&=+.-]+");
    private static final ObjectReader JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build()
            .reader();

    private final Replica replica;
    private final String self;
    private final List<Route> here;
    private final PeerHttp peers;
    private final OnDemandClient client;
    private final String secret;

    /**
     * @param here the routes that answer for this node
     * @param secret the cluster's, as {@link InternalAnswers#SECRET_HEADER} has it
     */
    public OtherNodeResource(Replica replica, String self, List<Route> here, PeerHttp peers, String secret) {
        this.replica = replica;
        this.self = self;
        this.here = here;
        this.peers = peers;
        this.client = new OnDemandClient(CONNECT_WITHIN, peers);
        this.secret = secret;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.local("/v1/members/<id>/load", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the load of node <id>", this::load),
                Route.local("/v1/members/<id>/health", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the health of node <id>", ctx -> answer(ctx, "/v1/health")),
                Route.local("/v1/members/<id>/diagnosis", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the diagnosis of node <id>", ctx -> answer(ctx, "/v1/diagnosis")),
                Route.local("/v1/members/<id>/scrub", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .get("read the last scrub of node <id>", ctx -> answer(ctx, "/v1/scrub"))
                        .post("start a scrub of node <id>", ctx -> answer(ctx, "/v1/scrub")),
                Route.local("/v1/members/<id>/audit", AuditResource.RIGHTS, AuditClass.ACCESS)
                        .get("search the audit log of node <id>", this::searchAuditLog),
                Route.local("/v1/members/<id>:drain", RouteRights.CLUSTER, AuditClass.CONTROL)
                        .post("start draining node <id>", ctx -> answer(ctx, "/v1/members/self:drain")));
    }

    private Answer answer(Context ctx, String path) {
        ApiRequest.of(ctx).params(List.of());
        return forward(ctx, path, "");
    }

    /** The other node answers to the cluster secret, so this node removes the holders whom the caller may not see. */
    private Answer load(Context ctx) {
        Caller caller = ApiRequest.of(ctx).caller();
        Answer answer = answer(ctx, "/v1/load");
        return rewritten(answer, load -> {
            for (JsonNode found : load.findValues("holders")) {
                if (found instanceof ArrayNode holders) {
                    holders.removeIf(
                            holder -> !caller.seesHoldingsOf(holder.path("user").asString("-")));
                }
            }
        });
    }

    private Answer searchAuditLog(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        request.params(AuditResource.PARAMETERS);
        return forward(ctx, "/v1/audit", request.query());
    }

    private static Answer rewritten(Answer answer, Consumer<JsonNode> change) {
        if (answer.status() != 200) {
            return answer;
        }
        try {
            JsonNode page = JSON.readTree(new String(answer.body(), UTF_8));
            change.accept(page);
            return Answer.of(200).body(Answer.JSON, page.toString().getBytes(UTF_8));
        } catch (JacksonException malformed) {
            return answer;
        }
    }

    private Answer forward(Context ctx, String path, String query) {
        ApiRequest request = ApiRequest.of(ctx);
        String node = ResourceNames.ofPath(ctx.pathParam("id"));
        if (node.equals(self)) {
            return handler(request.method(), path).handle(ctx);
        }
        return ask(request, node, urlOf(node) + path + escaped(query));
    }

    /** Clients send characters such as {@code |} as they are, but {@link URI} accepts them only when they are percent-encoded. */
    private static String escaped(String query) {
        return query.isEmpty()
                ? ""
                : "?" + UNESCAPED.matcher(query).replaceAll(found -> URLEncoder.encode(found.group(), UTF_8));
    }

    private Route.Handler handler(String method, String path) {
        for (Route route : here) {
            if (route.template().equals(path)
                    && route.handlers().get(method) instanceof Handling.Ordinary(var handler)) {
                return handler;
            }
        }
        throw new IllegalStateException("no handler for " + method + " " + path);
    }

    private String urlOf(String node) {
        StateView newest = replica.view()
                .orElseThrow(() -> Problem.of(
                        ProblemType.NOT_READY,
                        "This node has not loaded the list of members yet. Try again when the node is ready."));
        try (newest) {
            return Members.find(newest, node)
                    .map(member -> peers.url(member.url()))
                    .orElseThrow(() -> Problem.of(ProblemType.NO_SUCH_MEMBER, "There is no member " + node + "."));
        }
    }

    private Answer ask(ApiRequest request, String node, String url) {
        HttpRequest.Builder asking = HttpRequest.newBuilder(URI.create(url))
                .method(request.changes() ? "POST" : "GET", HttpRequest.BodyPublishers.noBody())
                .header(RequestIds.HEADER, request.id())
                .header(InternalAnswers.SECRET_HEADER, secret); // this node has asked for the caller's right
        RequestIds.trace(request).ifPresent(trace -> asking.header(RequestIds.TRACE_HEADER, trace));
        try {
            HttpResponse<byte[]> answer = WholeAnswer.within(
                    ANSWER_WITHIN, client.get(), asking.build(), HttpResponse.BodyHandlers.ofByteArray());
            // The forwarded routes have no field in common.
            Predicate<JsonNode> isContent = json -> json.isObject() && !json.isEmpty();
            if (PeerResponse.identify(answer.statusCode(), answer.body(), isContent, secret)
                    instanceof PeerResponse.Foreign(String quote)) {
                Problem silent = unanswered(request, node);
                throw silent.withDetail(silent.detail() + " Something else at its address sent " + quote + ".");
            }
            String type = answer.headers().firstValue("Content-Type").orElse(Answer.JSON);
            return Answer.of(answer.statusCode()).body(type, answer.body());
        } catch (ConnectException | HttpConnectTimeoutException unreachable) {
            throw Problem.of(ProblemType.NOT_READY, "Node " + node + " cannot be reached.");
        } catch (IOException silent) {
            throw unanswered(request, node);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw unanswered(request, node);
        }
    }

    private static Problem unanswered(Request request, String node) {
        return request.changes()
                ? Problem.of(
                        ProblemType.UNKNOWN_OUTCOME,
                        "The request was forwarded to node " + node + ", which did not respond.")
                : Problem.of(ProblemType.NOT_READY, "Node " + node + " is not responding.");
    }
}
