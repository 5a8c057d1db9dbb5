package dev.parley.http.api.access;

import dev.parley.coordination.OnDemandClient;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.WholeAnswer;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.cluster.peer.InternalResource;
import dev.parley.http.api.cluster.peer.PeerResponse;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Members;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.JsonNode;

/**
 * Finds the nodes that would stop serving their clients if access control were no longer enforced. That depends on each node's own settings,
 * so the other members are asked. Thread-safe.
 */
public final class LockoutCheck implements Resource {
    private static final String PATH = "/internal/v1/lockout";
    private static final String FIELD = "needs_enforcement";
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(3);

    private final String self;
    private final boolean needsEnforcement;
    private final Replica replica;
    private final InternalAnswers internal;
    private final PeerHttp peers;

    LockoutCheck(HttpConfig config, Replica replica, InternalAnswers internal) {
        this.self = config.node();
        // A node without TLS refuses those clients already.
        this.needsEnforcement =
                config.admission().localClients().isPresent() && config.tls().isPresent();
        this.replica = replica;
        this.internal = internal;
        this.peers = new PeerHttp(config.tls());
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.local(PATH, RouteRights.NODES, AuditClass.NONE)
                .undescribed()
                .get("check for a lockout as a node", this::answer));
    }

    private Answer answer(Context ctx) {
        InternalResource.requireSecret(ApiRequest.of(ctx), internal);
        return Answer.json(
                200,
                new JsonWriter(32).object().name(FIELD).bool(needsEnforcement).end());
    }

    /** Returns why the cluster must not leave the mode {@code enforce}, if it is in that mode. Waits for the other members. */
    public Optional<String> objection() {
        List<String> nodes = affectedNodes();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of("Without enforced access control, " + String.join(", ", nodes)
                        + " would refuse all clients on other machines. If the network is trusted, first set"
                        + " http.allow-plaintext to true on every node, and restart the nodes one at a time.");
    }

    private List<String> affectedNodes() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return List.of();
        }
        List<Members.Member> members;
        try (StateView view = newest.get()) {
            if (Access.state(view).mode() != Access.Mode.ENFORCE) {
                return List.of();
            }
            members = Members.all(view);
        }
        try (var client = new OnDemandClient(PEER_TIMEOUT, peers)) {
            Map<String, CompletableFuture<Boolean>> responses = new TreeMap<>();
            responses.put(self, CompletableFuture.completedFuture(needsEnforcement));
            for (Members.Member member : members) {
                responses.computeIfAbsent(
                        member.node(),
                        other -> CompletableFuture.supplyAsync(() -> ask(client, member), Thread::startVirtualThread));
            }
            return responses.entrySet().stream()
                    .filter(response -> response.getValue().join())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** A member that does not respond has no clients to lose, and one that is too old to know the request serves everybody. */
    private boolean ask(OnDemandClient client, Members.Member member) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(peers.url(member.url()) + PATH))
                    .header(InternalAnswers.SECRET_HEADER, internal.secret())
                    .build();
            HttpResponse<byte[]> response =
                    WholeAnswer.within(PEER_TIMEOUT, client.get(), request, HttpResponse.BodyHandlers.ofByteArray());
            return PeerResponse.identify(
                                    response.statusCode(),
                                    response.body(),
                                    PeerResponse.withFields(FIELD),
                                    internal.secret())
                            instanceof PeerResponse.Content(JsonNode json)
                    && json.path(FIELD).asBoolean(false);
        } catch (IOException | IllegalArgumentException unreachable) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
