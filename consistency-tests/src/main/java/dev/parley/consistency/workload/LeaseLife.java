package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.RequestLog;
import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** What one client does with one lease, and when. The model {@code leases} describes the field {@code lease} that results. */
@NullMarked
final class LeaseLife {
    private final RequestLog log = new RequestLog();
    private final Store store;
    private final Duration ttl;
    private final Map<String, Json> facts = new LinkedHashMap<>();
    private final List<Json> renewals = new ArrayList<>();
    private Json requests = Json.NULL;

    /** When the client sent the request for the grant, or the last acknowledged renewal. */
    private long renewedNanos;

    LeaseLife(NodeClient node, Duration ttl) {
        this.store = Store.of(node.loggingTo(log));
        this.ttl = ttl;
    }

    /** Returns the store whose requests explain a violation. */
    Store store() {
        return store;
    }

    /** Grants the lease, passes its id to the script, and adds the lease's life to the script's completion. */
    Completion run(Function<String, Completion> script) {
        renewedNanos = log.elapsedNanos();
        return store.grant(ttl).then(id -> {
            facts.put("id", Json.of(id));
            facts.put("ttl_ms", Json.of(ttl.toMillis()));
            facts.put("requested", Json.of(renewedNanos));
            Completion completion = script.apply(id);
            facts.put("renewed", new Json.Array(renewals));
            completion = completion.with("lease", Store.object(facts));
            return requests.isNull() ? completion : completion.with(RecordedRequest.FIELD, requests);
        });
    }

    Store.Renewal renew(String id) {
        long sent = log.elapsedNanos();
        Store.Renewal renewal = store.keepAlive(id);
        if (renewal == Store.Renewal.KEPT) {
            renewedNanos = sent;
            renewals.add(Json.of(sent));
        }
        return renewal;
    }

    /** Returns the time for which the lease has not been renewed. The lease must last until this time reaches its TTL. */
    Duration age() {
        return Duration.ofNanos(log.elapsedNanos() - renewedNanos);
    }

    boolean isWithinTtl() {
        return age().compareTo(ttl) < 0;
    }

    /** Notes that a response has just shown the lease or its keys to be gone, unless an earlier response has. */
    void noteGone() {
        facts.putIfAbsent("gone", Json.of(log.elapsedNanos()));
    }

    boolean hasEndedEarly() {
        Json gone = facts.get("gone");
        return gone != null && gone.asLong(0) - renewedNanos < ttl.toNanos();
    }

    /** Reads a key of the lease, and notes the result. Returns whether the key exists, or nothing if the node did not say. */
    Optional<Boolean> readKey(String key) {
        Optional<Boolean> exists = store.get(key).result().map(item -> !item.equals(Store.Item.MISSING));
        if (exists.isPresent()) {
            facts.put("read", Json.of(log.elapsedNanos()));
            facts.put("has_key", Json.of(exists.get()));
            if (!exists.get()) {
                noteGone();
            }
        }
        return exists;
    }

    /** Notes that a read has just been answered, which began after a confirmed revocation. */
    void noteReadAfterRevocation() {
        facts.put("read_after_revocation", Json.of(log.elapsedNanos()));
    }

    /** Keeps the requests up to the first violation for the report. */
    void noteViolation() {
        if (requests.isNull()) {
            requests = log.upToViolation();
        }
    }
}
