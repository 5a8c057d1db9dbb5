package dev.parley.client;

import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.Failover;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.client.failover.NodeResponse;
import dev.parley.client.failover.NodeTransport;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** Applies the client's settings to {@link Failover}, and turns its failures into {@link ParleyException}. */
final class Nodes {
    private static final Duration BRIEF_TIMEOUT = Duration.ofSeconds(5);

    private final SettingsValues settings;
    private final Failover failover;
    private final OpenResources resources;
    private final LockOwners owners;

    /** @param environment the variables of this process */
    Nodes(SettingsValues settings, NodeTransport transport, Map<String, String> environment) {
        this(
                settings,
                new Failover(settings.endpoints(), transport),
                new OpenResources(transport::close, settings.lockTtl()),
                new LockOwners(environment));
    }

    private Nodes(SettingsValues settings, Failover failover, OpenResources resources, LockOwners owners) {
        this.settings = settings;
        this.failover = failover;
        this.resources = resources;
        this.owners = owners;
    }

    /** The same nodes with a short timeout, so that an outage does not hold up a program's start or its end. */
    Nodes briefly() {
        Duration timeout = Collections.min(List.of(BRIEF_TIMEOUT, settings.timeout()));
        return new Nodes(settings.withTimeout(timeout), failover, resources, owners);
    }

    OpenResources resources() {
        return resources;
    }

    LockOwners owners() {
        return owners;
    }

    /** Revokes a lease if a node responds soon, and otherwise leaves it to expire. */
    void revoke(LeaseRenewer lease) {
        lease.revoke(briefly().settings.timeout());
    }

    SettingsValues settings() {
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

    /** Returns empty if a node refuses the request with the problem type that stands for a missing item. */
    Optional<NodeReply> find(ClientRequest request, String absence) {
        try {
            return Optional.of(send(request));
        } catch (ParleyException refused) {
            if (refused.type().equals(absence)) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    Optional<JsonNode> nextChange(ChangeFeed feed) {
        return call(() -> feed.nextOrCompaction(timeouts().attempt()));
    }

    /** Waits between two attempts of a write that has not been applied. */
    static void pause(long millis) {
        try {
            Failover.pause(millis, false);
        } catch (RequestFailure interrupted) {
            throw ParleyException.of(interrupted);
        }
    }

    static <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (RequestFailure failure) {
            throw ParleyException.of(failure);
        }
    }
}
