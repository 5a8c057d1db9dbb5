package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import dev.parley.client.failover.NodeResponse;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Applies the client's settings to {@link Failover}, and turns its failures into {@link ParleyException}. */
final class Nodes {
    private final ClientSettings settings;
    private final Failover failover;

    Nodes(ClientSettings settings) {
        this.settings = settings;
        this.failover = new Failover(settings.endpoints(), new HttpClientTransport(settings));
    }

    ClientSettings settings() {
        return settings;
    }

    Failover failover() {
        return failover;
    }

    RequestTimeouts timeouts() {
        return RequestTimeouts.within(settings.timeout());
    }

    /** @throws ParleyException when it is refused, or no node serves within the timeout of the settings */
    NodeReply send(ClientRequest request) {
        return send(request, Duration.ZERO, settings.timeout());
    }

    /**
     * Sends the request until a node has answered it for good.
     *
     * @param wait for which a node may hold the request back
     * @param longest all of it
     */
    NodeReply send(ClientRequest request, Duration wait, Duration longest) {
        return send(request, wait, longest, UnaryOperator.identity());
    }

    NodeReply send(ClientRequest request, Duration wait, Duration longest, UnaryOperator<ClientRequest> forRetry) {
        RequestTimeouts timeouts = RequestTimeouts.within(longest.minus(wait)).holding(wait);
        NodeResponse response = call(() -> failover.send(request.withNodeTimeout(timeouts), timeouts, forRetry));
        return new NodeReply(response.status(), response.headers(), response.body());
    }

    Optional<JsonNode> nextChange(ChangeFeed feed) {
        return call(() -> feed.nextOrCompaction(timeouts().attempt()));
    }

    static <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (RequestFailure failure) {
            throw ParleyException.of(failure);
        }
    }
}
