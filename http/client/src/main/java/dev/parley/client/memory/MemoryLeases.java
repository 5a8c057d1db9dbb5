package dev.parley.client.memory;

import dev.parley.client.bind.VerbatimJson;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves leases, and the locks and elections that are held under them. A lease's id doubles as the fencing token of its claim. */
final class MemoryLeases {
    /** @param lock as a fence names it; empty if the lease claims no lock */
    private record Lease(Duration ttl, long renewedNanos, String lock, String value) {}

    private final MemoryKeyspace keys;
    private final AtomicLong revision;

    /** In the order of their grants, which is also the order of each lock's queue. */
    private final Map<String, Lease> leases = new LinkedHashMap<>();

    private long lastId;

    MemoryLeases(MemoryKeyspace keys, AtomicLong revision) {
        this.keys = keys;
        this.revision = revision;
    }

    String grant(JsonNode fields) {
        return grant(fields, "");
    }

    private String grant(JsonNode fields, String lock) {
        String id = Long.toString(++lastId);
        leases.put(
                id,
                new Lease(
                        MemoryRules.checkTtl(MemoryRequest.duration(fields.path("ttl"))),
                        System.nanoTime(),
                        lock,
                        fields.path("value").asString("")));
        return id;
    }

    void requireIfNamed(JsonNode fields) {
        if (fields.has("lease") && !leases.containsKey(fields.path("lease").asString(""))) {
            throw new MemoryRefusal(409, "lease-not-found");
        }
    }

    void checkFences(String header) {
        for (String fence : header.split(",", -1)) {
            String[] parts = fence.split(":", 2);
            if (!fence.isEmpty() && (parts.length < 2 || !holder(parts[0]).equals(parts[1]))) {
                throw new MemoryRefusal(409, "fenced");
            }
        }
    }

    MemoryResponse serveLease(MemoryRequest request) {
        if (request.rest().isEmpty()) {
            return MemoryResponse.ok(MemoryResponse.object().put("id", grant(request.json())));
        }
        String id = request.rest().replace(":keepalive", "");
        Lease lease = leases.get(id);
        if (lease == null) {
            throw new MemoryRefusal(404, "no-such-lease");
        }
        if (request.is("DELETE")) {
            revoke(id);
        } else {
            leases.put(id, new Lease(lease.ttl(), System.nanoTime(), lease.lock(), lease.value()));
        }
        return MemoryResponse.empty(204);
    }

    MemoryResponse serveLock(MemoryRequest request, String fencePrefix, MemoryCluster cluster)
            throws InterruptedException {
        String[] path = request.rest().split("/", -1);
        // The name is checked before it is decoded, because an encoded slash belongs to it.
        MemoryRules.checkName(request.raw().target().split("[/?]", -1)[3], 400, "malformed-path");
        String lock = fencePrefix + path[0];
        if (request.is("POST")) {
            return acquire(request, lock, cluster);
        }
        if (request.is("DELETE")) {
            revoke(path[path.length - 1]);
            return MemoryResponse.empty(204);
        }
        return path.length == 1 ? MemoryResponse.ok(election(lock)) : cluster.stream(watch(lock));
    }

    private MemoryResponse acquire(MemoryRequest request, String lock, MemoryCluster cluster)
            throws InterruptedException {
        JsonNode claim = request.json();
        MemoryRules.checkCandidate(claim.path("value").asString(""));
        String id = claim.has("lease") ? claim.path("lease").asString("") : grant(claim, lock);
        Duration wait = MemoryRequest.duration(claim.path("wait"));
        boolean isLastRound = wait.compareTo(request.hold()) <= 0;
        cluster.await(() -> holder(lock).equals(id) || !leases.containsKey(id), isLastRound ? wait : request.hold());
        requireIfNamed(claim);
        boolean isGranted = holder(lock).equals(id);
        if (!isGranted && isLastRound) {
            revoke(id);
            throw new MemoryRefusal(409, "lock-held");
        }
        return MemoryResponse.of(
                isGranted ? 200 : 202,
                VerbatimJson.write(MemoryResponse.object().put("lease", id).put("token", id)));
    }

    private String holder(String lock) {
        return leases.entrySet().stream()
                .filter(lease -> lease.getValue().lock().equals(lock))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    private ObjectNode election(String lock) {
        ObjectNode election = MemoryResponse.object();
        Lease leader = leases.get(holder(lock));
        if (leader != null) {
            election.putObject("leader").put("value", leader.value());
        }
        return election;
    }

    private Supplier<String> watch(String lock) {
        var sent = new AtomicReference<>("");
        return () -> {
            String event = MemoryResponse.event("", 0, election(lock));
            return event.equals(sent.getAndSet(event)) ? "" : event;
        };
    }

    void expireOverdue() {
        new LinkedHashMap<>(leases).forEach((id, lease) -> {
            if (System.nanoTime() - lease.renewedNanos() > lease.ttl().toNanos()) {
                revoke(id);
            }
        });
    }

    void expireAll() {
        List.copyOf(leases.keySet()).forEach(this::revoke);
    }

    private void revoke(String id) {
        leases.remove(id);
        revision.incrementAndGet();
        keys.select(MemoryResponse.object()).stream()
                .filter(key -> key.path("lease").asString("").equals(id))
                .forEach(keys::delete);
    }
}
