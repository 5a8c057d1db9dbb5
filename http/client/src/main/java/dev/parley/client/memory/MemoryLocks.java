package dev.parley.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves locks, semaphores and elections. Each claim has a lease of its own, whose id doubles as the fencing token. */
final class MemoryLocks {
    /** An exclusive claim takes the only permit, and a shared one takes none. */
    private record Claim(String lease, String kind, String name, int limit, int permits, String value) {
        String fence() {
            return (kind.equals("lock") ? "" : kind + "/") + ClientRequest.encode(name) + ":" + lease;
        }

        boolean fitsBeside(List<Claim> holders) {
            return holders.stream().allMatch(held -> held.kind.equals(kind) && (held.permits == 0) == (permits == 0))
                    && holders.stream().mapToInt(Claim::permits).sum() + permits <= limit;
        }
    }

    private final MemoryLeases leases;

    /** In the order of their arrival, which is the order of each name's queue. */
    private final List<Claim> claims = new ArrayList<>();

    MemoryLocks(MemoryLeases leases) {
        this.leases = leases;
    }

    void checkFences(String header) {
        for (String fence : header.split(",", -1)) {
            if (!fence.isEmpty()
                    && claims.stream().noneMatch(claim -> claim.fence().equals(fence) && isGranted(claim))) {
                throw new MemoryRefusal(409, "fenced");
            }
        }
    }

    MemoryResponse serve(MemoryRequest request, MemoryCluster cluster) throws InterruptedException {
        // The path is split before it is decoded, because an encoded slash belongs to the name.
        String[] path = request.raw().target().split("\\?", 2)[0].split("/", -1);
        String name = URLDecoder.decode(path[3], UTF_8);
        MemoryRules.checkLockName(name);
        if (request.is("POST")) {
            return acquire(request, name, cluster);
        }
        if (request.is("GET")) {
            return path.length == 4 ? MemoryResponse.ok(election(name)) : cluster.stream(watch(name));
        }
        // A PUT marks a term whose task has returned, which only the commands show.
        if (request.is("DELETE")) {
            leases.revoke(path[path.length - 1]);
        }
        return MemoryResponse.empty(204);
    }

    private MemoryResponse acquire(MemoryRequest request, String name, MemoryCluster cluster)
            throws InterruptedException {
        JsonNode fields = request.json();
        claims.removeIf(claim -> !leases.exists(claim.lease()));
        leases.requireIfNamed(fields);
        Claim claim = claims.stream()
                .filter(queued -> queued.lease().equals(fields.path("lease").asString("")))
                .findFirst()
                .orElseGet(() -> enqueue(request.resource().replaceFirst("s$", ""), name, fields));
        Duration wait = MemoryRequest.duration(fields.path("wait"));
        boolean isLastRound = wait.compareTo(request.hold()) <= 0;
        cluster.await(() -> isGranted(claim) || !leases.exists(claim.lease()), isLastRound ? wait : request.hold());
        leases.requireIfNamed(fields);
        boolean isGranted = isGranted(claim);
        if (!isGranted && isLastRound) {
            ObjectNode problem = MemoryResponse.object();
            holders(name).stream()
                    .filter(holder -> !holder.kind().equals(claim.kind()))
                    .findFirst()
                    .ifPresent(holder -> problem.put("held_as", holder.kind()));
            leases.revoke(claim.lease());
            throw new MemoryRefusal(409, "lock-held", problem);
        }
        ObjectNode grant = MemoryResponse.object().put("lease", claim.lease()).put("token", claim.lease());
        return MemoryResponse.of(isGranted ? 200 : 202, VerbatimJson.write(grant));
    }

    private Claim enqueue(String kind, String name, JsonNode fields) {
        String value = fields.path("value").asString("");
        int limit = fields.path("limit").asInt(1);
        int permits = fields.path("permits").asInt(1);
        MemoryRules.checkCandidate(value);
        MemoryRules.checkPermits(limit, permits);
        MemoryRules.require(
                claims.stream()
                        .noneMatch(other ->
                                other.name().equals(name) && other.kind().equals(kind) && other.limit() != limit),
                409,
                "name-taken",
                "The semaphore " + name + " has another limit.");
        boolean isShared = fields.path("mode").asString("").equals("shared");
        claims.add(
                new Claim(leases.grant(fields, "malformed-field"), kind, name, limit, isShared ? 0 : permits, value));
        return claims.getLast();
    }

    private boolean isGranted(Claim claim) {
        return holders(claim.name()).contains(claim);
    }

    /** The claims at the head of the queue that fit together. */
    private List<Claim> holders(String name) {
        List<Claim> holders = new ArrayList<>();
        for (Claim claim : claims) {
            if (claim.name().equals(name) && leases.exists(claim.lease())) {
                if (!claim.fitsBeside(holders)) {
                    break;
                }
                holders.add(claim);
            }
        }
        return holders;
    }

    private ObjectNode election(String name) {
        ObjectNode election = MemoryResponse.object();
        holders(name).stream()
                .filter(holder -> holder.kind().equals("election"))
                .forEach(leader -> election.putObject("leader").put("value", leader.value()));
        return election;
    }

    private Supplier<String> watch(String name) {
        var sent = new AtomicReference<>("");
        return () -> {
            String event = MemoryResponse.event("", 0, election(name));
            return event.equals(sent.getAndSet(event)) ? "" : event;
        };
    }
}
