package dev.parley.client.memory;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;

/** Serves leases. Their ids are growing numbers. */
final class MemoryLeases {
    private record Lease(Duration ttl, long renewedNanos) {}

    private final MemoryKeyspace keys;
    private final AtomicLong revision;
    private final Map<String, Lease> leases = new LinkedHashMap<>();

    private long lastId;

    MemoryLeases(MemoryKeyspace keys, AtomicLong revision) {
        this.keys = keys;
        this.revision = revision;
    }

    /** @param problem the type of the refusal if the TTL is out of range */
    String grant(JsonNode fields, String problem) {
        Duration ttl = MemoryRules.checkTtl(MemoryRequest.duration(fields.path("ttl")), problem);
        String id = Long.toString(++lastId);
        leases.put(id, new Lease(ttl, System.nanoTime()));
        return id;
    }

    void requireIfNamed(JsonNode fields) {
        if (fields.has("lease") && !leases.containsKey(fields.path("lease").asString(""))) {
            throw new MemoryRefusal(409, "lease-not-found");
        }
    }

    MemoryResponse serveLease(MemoryRequest request) {
        if (request.rest().isEmpty()) {
            return MemoryResponse.ok(MemoryResponse.object().put("id", grant(request.json(), "malformed-field")));
        }
        String id = request.rest().replace(":keepalive", "");
        Lease lease = leases.get(id);
        if (lease == null) {
            throw new MemoryRefusal(404, "no-such-lease");
        }
        if (request.is("DELETE")) {
            revoke(id);
        } else {
            leases.put(id, new Lease(lease.ttl(), System.nanoTime()));
        }
        return MemoryResponse.empty(204);
    }

    boolean exists(String id) {
        return leases.containsKey(id);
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

    void revoke(String id) {
        leases.remove(id);
        revision.incrementAndGet();
        keys.select(MemoryResponse.object()).stream()
                .filter(key -> key.path("lease").asString("").equals(id))
                .forEach(keys::delete);
    }
}
