package dev.parley.http.api.secret;

import dev.parley.coordination.secret.PendingSecret;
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
import java.util.function.LongSupplier;

/** Determines whether this node can open all stored secrets. Thread-safe. */
public final class SecretHealth {
    /** A scan reads the whole configuration. If it takes longer than this, health checks share its result for a while. */
    private static final long SLOW_SCAN_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long REUSE_NANOS = Duration.ofMinutes(1).toNanos();

    /**
     * Counts entries but names none, because the permission to read the cluster does not cover the configuration.
     *
     * @param keys also those that only a {@link PendingSecret} needs
     * @param missingKeys of the secrets that clients can be given
     * @param missingForPending the other missing keys, which keep only undecided changes from being applied
     */
    public record Summary(
            int stored, int unopenable, List<String> keys, List<String> missingKeys, List<String> missingForPending) {

        /** Writes the member {@code secrets} into an open object, unless no secret is stored. */
        public void writeTo(JsonWriter json) {
            if (stored > 0 || !keys.isEmpty()) {
                json.name("secrets").object().name("stored").number(stored);
                json.name("unopenable").number(unopenable).name("keys").array();
                keys.forEach(json::text);
                json.endArray().name("missing_keys").array();
                missingKeys.forEach(json::text);
                json.endArray().end();
            }
        }
    }

    private record Scan(Summary summary, long revision, long nextNanos) {}

    private final Replica replica;
    private final SealingKeys keys;
    private final LongSupplier nanos;
    private volatile Scan latest;
    private volatile long refreshAtNanos;

    public SecretHealth(Replica replica, SealingKeys keys, LongSupplier nanos) {
        this.replica = replica;
        this.keys = keys;
        this.nanos = nanos;
        this.latest = new Scan(new Summary(0, 0, List.of(), List.of(), List.of()), 0, nanos.getAsLong());
        this.refreshAtNanos = latest.nextNanos();
    }

    /** Takes no lock, because a scan may wait for a turn. Concurrent checks each scan, within their own timeouts. */
    public Summary summary() {
        return replica.view().map(this::summaryOf).orElseGet(() -> latest.summary());
    }

    /** For the metrics, which are read all the time: the result may be a minute old, so that scans take about 1 % of the time. */
    public Summary recentSummary() {
        long start = nanos.getAsLong();
        if (start - refreshAtNanos < 0) {
            return latest.summary();
        }
        Summary summary = summary();
        refreshAtNanos = start + Math.min(REUSE_NANOS, 100 * (nanos.getAsLong() - start));
        return summary;
    }

    private Summary summaryOf(StateView view) {
        try (view) {
            Scan known = latest;
            long start = nanos.getAsLong();
            if (view.position().revision() == known.revision() || start - known.nextNanos() < 0) {
                return known.summary();
            }
            Summary summary = scan(view);
            long end = nanos.getAsLong();
            latest = new Scan(
                    summary, view.position().revision(), end - start > SLOW_SCAN_NANOS ? end + REUSE_NANOS : start);
            return summary;
        }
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
        PendingSecret.forEach(view, secret -> needed.addAll(secret.keyIds()));
        List<String> missingForPending = needed.stream()
                .filter(id -> !keys.ids().contains(id) && !missing.contains(id))
                .toList();
        return new Summary(stored[0], unopenable[0], List.copyOf(needed), missing, missingForPending);
    }
}
