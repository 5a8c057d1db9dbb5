package dev.parley.http.api.secret;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.secret.StoredCredential;
import dev.parley.coordination.secret.StoredSecret;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.KeyRange;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Determines whether this node can open all stored secrets. Thread-safe. */
public final class SecretHealth {
    /** A scan reads the whole configuration. If it takes longer than this, health checks share its result for a while. */
    private static final long SLOW_SCAN_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long REUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /** Counts entries but names none, because the permission to read the cluster does not cover the configuration. */
    public record Summary(int stored, int unopenable, List<String> keys, List<String> missingKeys) {

        /** Writes the member {@code secrets} into an open object, unless no secret is stored. */
        public void writeTo(JsonWriter json) {
            if (stored > 0) {
                json.name("secrets").object().name("stored").number(stored);
                json.name("unopenable").number(unopenable).name("keys").array();
                keys.forEach(json::text);
                json.endArray().name("missing_keys").array();
                missingKeys.forEach(json::text);
                json.endArray().end();
            }
        }
    }

    private final ReentrantLock lock = new ReentrantLock();
    private final Replica replica;
    private final SealingKeys keys;
    private final LongSupplier nanos;
    private Summary latest = new Summary(0, 0, List.of(), List.of());
    private long scannedRevision;
    private long nextScanNanos;

    public SecretHealth(Replica replica, SealingKeys keys, LongSupplier nanos) {
        this.replica = replica;
        this.keys = keys;
        this.nanos = nanos;
        this.nextScanNanos = nanos.getAsLong();
    }

    public Summary summary() {
        lock.lock();
        try {
            return currentSummary();
        } finally {
            lock.unlock();
        }
    }

    private Summary currentSummary() {
        replica.view().ifPresent(view -> {
            try (view) {
                long start = nanos.getAsLong();
                if (view.position().revision() != scannedRevision && start - nextScanNanos >= 0) {
                    latest = scan(view);
                    scannedRevision = view.position().revision();
                    long end = nanos.getAsLong();
                    nextScanNanos = end - start > SLOW_SCAN_NANOS ? end + REUSE_NANOS : end;
                }
            }
        });
        return latest;
    }

    private Summary scan(StateView view) {
        int[] stored = {0};
        int[] unopenable = {0};
        Set<String> needed = new TreeSet<>();
        StoredSecret.forEach(view, KeyRange.ALL, secret -> {
            stored[0]++;
            secret.problem(keys).ifPresent(problem -> unopenable[0]++);
            needed.addAll(secret.keyIds());
        });
        StoredCredential.all(view).stream().filter(StoredCredential::isSealed).forEach(credential -> {
            stored[0]++;
            credential.problem(keys).ifPresent(problem -> unopenable[0]++);
            credential.keyId().ifPresent(needed::add);
        });
        List<String> missing =
                needed.stream().filter(id -> !keys.ids().contains(id)).toList();
        return new Summary(stored[0], unopenable[0], List.copyOf(needed), missing);
    }
}
