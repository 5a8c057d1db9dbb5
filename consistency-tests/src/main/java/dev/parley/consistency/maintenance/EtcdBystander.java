package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Behaves like etcd's Go client. */
record EtcdBystander(EtcdChannel channel) implements BystanderClient {
    @Override
    public Api api() {
        return Api.ETCD;
    }

    @Override
    public long put(String key, String value) {
        return EtcdRpc.revisionOf(channel.call(EtcdRpc.put(key, value)));
    }

    @Override
    public Optional<String> get(String key) {
        return EtcdRpc.valueOf(channel.call(EtcdRpc.get(key)));
    }

    @Override
    public void watch(String directory, long from, LongConsumer events) {
        EtcdRpc watch = EtcdRpc.watch(directory, from);
        try (var stream = channel.open(watch)) {
            while (true) {
                EtcdRpc.eventsOf(stream.receive()).forEach(events::accept);
            }
        } catch (FailedCall failure) {
            if (!watch.isRetriedAfter(failure)) {
                throw failure;
            }
        }
    }

    @Override
    public BooleanSupplier lock(String name, Duration ttl) {
        long lease = EtcdRpc.leaseOf(channel.call(EtcdRpc.grant(ttl)));
        String key = EtcdRpc.keyOf(channel.call(EtcdRpc.lock(name, lease)));
        return () -> EtcdRpc.ttlOf(channel.call(EtcdRpc.keepAlive(lease))) > 0 && get(key).isPresent();
    }

    @Override
    public void close() {
        channel.close();
    }
}
