package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;

/** A long queue waits for one lock. When the holder lets go, the first waiters must get the lock in turn. */
record IdleLockWaiters(GreedyClient client, Api api, String lock) {
    private static final int WAITERS = 900;
    private static final int ARRIVALS = 30;
    private static final int HANDOVERS = 10;
    private static final Duration TTL = Duration.ofHours(24);

    static String perform(GreedyClient client, Api api) {
        return new IdleLockWaiters(client, api, "queue-" + UUID.randomUUID()).perform();
    }

    private String perform() {
        long holder = grant();
        acquire(holder);
        var granted = new LinkedBlockingQueue<Long>();
        for (int waiters = 1; waiters <= WAITERS; waiters++) {
            client.start(() -> {
                long lease = grant();
                client.insist(() -> acquire(lease));
                granted.add(lease);
            });
            if (waiters % ARRIVALS == 0) {
                client.await(this::queueLength, waiters, "waiters were queued");
            }
        }
        MaintenanceSite.sleep(GreedyClient.STAY);
        for (int handover = 0; handover < HANDOVERS; handover++) {
            client.etcd().call(EtcdRpc.revoke(holder));
            client.await(granted::size, 1, "waiters got the free lock");
            holder = granted.remove();
        }
        return WAITERS + " clients waited, and the first " + HANDOVERS + " got the lock";
    }

    /** Both APIs share their leases. */
    private long grant() {
        return EtcdRpc.leaseOf(client.etcd().call(EtcdRpc.grant(TTL)));
    }

    private void acquire(long lease) {
        if (api == Api.PARLEY) {
            client.send(
                    "POST",
                    "/v1/locks/" + lock,
                    "{\"owner\":\"w%s\",\"lease\":\"%s\",\"wait\":\"5m\"}".formatted(lease, lease));
            return;
        }
        try (var call = client.etcd().open(EtcdRpc.lock(lock, lease))) {
            call.receive();
        }
    }

    private long queueLength() {
        return api == Api.PARLEY
                ? client.get("/v1/locks/" + lock).member("waiting").items().size()
                : EtcdRpc.countOf(client.etcd().call(EtcdRpc.count(lock + "/"))) - 1;
    }
}
