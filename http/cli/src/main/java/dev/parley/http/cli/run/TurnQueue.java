package dev.parley.http.cli.run;

import dev.parley.client.failover.ClientRequest;
import dev.parley.http.cli.access.RestartSemaphore;
import dev.parley.http.cli.run.TurnPolicy.QueueState;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests for a service's turns. A place in the queue is a claim on the service's semaphore, under a lease of its own. A failure is a
 * shared hold on the lock of the same name, which needs no further permission and expires by itself. All requests throw {@link
 * CommandFailure}. Thread-safe.
 */
final class TurnQueue {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ConfigNodes nodes;
    private final String name;
    private final String owner;
    private final int permits;

    TurnQueue(ConfigNodes nodes, RunOptions options, int limit) {
        this.nodes = nodes;
        this.name = RestartSemaphore.name(options.application(), options.profiles());
        this.owner = options.client().split(",", 2)[0].strip();
        this.permits = TurnPolicy.permits(limit);
    }

    /** @return the lease of the new place; empty if the queue is full */
    Optional<String> enter() {
        ObjectNode claim = claim(TurnPolicy.LEASE_TTL)
                .put("limit", TurnPolicy.PERMITS)
                .put("permits", permits)
                .put("wait", "5m");
        // The node responds at once, and keeps the place for as long as the lease lasts.
        var request = ClientRequest.post("/v1/semaphores/" + name, claim).with("Prefer", "respond-async, wait=0");
        try {
            return Optional.of(nodes.send(request, TIMEOUT).json().path("lease").asString(""));
        } catch (CommandFailure failure) {
            if (failure.type().equals("limit-reached")) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** @return false if the lease has ended */
    boolean renew(String lease) {
        try {
            nodes.send(ClientRequest.again("POST", "/v1/leases/" + lease + ":keepalive", new byte[0]), TIMEOUT);
            return true;
        } catch (CommandFailure failure) {
            // A lease that has ended has no owner, so a user who may not write keys gets 403 for it.
            if (failure.status() == 404 || failure.status() == 403) {
                return false;
            }
            throw failure;
        }
    }

    void leave(String lease) {
        nodes.send(ClientRequest.again("DELETE", "/v1/leases/" + lease, new byte[0]), TIMEOUT);
    }

    /** Reads the failures last, because an instance records its failure before it gives up its turn. */
    QueueState read(Optional<String> lease) {
        JsonNode semaphore = get("/v1/semaphores/");
        Map<Long, String> failures = get("/v1/locks/")
                .path("holders")
                .valueStream()
                .collect(Collectors.toMap(
                        TurnQueue::token, holder -> holder.path("owner").asString("")));
        Set<Long> holders =
                semaphore.path("holders").valueStream().map(TurnQueue::token).collect(Collectors.toSet());
        List<String> waiting = leases(semaphore.path("waiting"));
        int ahead = lease.map(waiting::indexOf).filter(index -> index >= 0).orElse(waiting.size());
        boolean isGranted =
                lease.filter(leases(semaphore.path("holders"))::contains).isPresent();
        return new QueueState(isGranted, ahead, holders, failures);
    }

    void recordFailure() {
        nodes.send(
                ClientRequest.post(
                        "/v1/locks/" + name, claim(TurnPolicy.FAILURE_TTL).put("mode", "shared")),
                TIMEOUT);
    }

    /** Why turns are impossible, unless the failure can pass by itself, as a 401 does when an expired token is replaced. */
    Optional<String> refusal(CommandFailure failure) {
        if (failure.status() == 403) {
            return Optional.of("--max-restarting needs the permissions \"read lock " + name + "\" and \"write lock "
                    + name + "\"; add them to the role of this instance's user");
        }
        return failure.status() < 400 || failure.status() == 401 || FailureMessages.isTemporary(failure)
                ? Optional.empty()
                : Optional.of(String.valueOf(failure.getMessage()));
    }

    private ObjectNode claim(Duration ttl) {
        return Endpoint.JSON.createObjectNode().put("owner", owner).put("ttl", ttl.toSeconds() + "s");
    }

    private JsonNode get(String collection) {
        return nodes.send(ClientRequest.get(collection + name), TIMEOUT).json();
    }

    private static long token(JsonNode holder) {
        return holder.path("token").asLong(0);
    }

    private static List<String> leases(JsonNode claims) {
        return claims.valueStream()
                .map(claim -> claim.path("lease").asString(""))
                .toList();
    }
}
