package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** A client of all nodes that retries only what the real clients of its API retry. Every method may throw {@link FailedCall}. */
interface BystanderClient extends AutoCloseable {
    /** The time for a call with all its attempts. This is the default of etcdctl, and of Parley's parameter {@code timeout}. */
    Duration TIMEOUT = Duration.ofSeconds(5);

    Api api();

    /** Returns the revision of the write. */
    long put(String key, String value);

    Optional<String> get(String key);

    /** Passes on the revision of each event. Returns when the stream ends in a way after which a real client resumes the watch. */
    void watch(String directory, long from, LongConsumer events);

    /** Acquires a free lock. The result renews the lease, and says whether the lock is still held. */
    BooleanSupplier lock(String name, Duration ttl);

    @Override
    void close();
}
