package dev.parley.store.replica;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A long wait for a change of one of a few keys, which costs the replica nothing meanwhile. Used by the thread that created it. */
public final class ChangeWait implements AutoCloseable {
    private static final Duration REGISTERED_FOR = Duration.ofHours(1);

    private final Thread thread = Thread.currentThread();
    private final Replica replica;
    private final long since;
    private final List<Replica.Registration> registrations = new ArrayList<>(2);
    private volatile boolean isOver;

    /** @param since only later revisions count */
    public ChangeWait(Replica replica, long since) {
        this.replica = replica;
        this.since = since;
    }

    /** The time until the clock's next multiple of a period. Waking all waiters together costs much less than waking each on its own. */
    public static long untilMultiple(long now, long period) {
        return period - Math.floorMod(now, period);
    }

    public void watch(Keyspace keyspace, Key key) {
        registrations.add(replica.awaitFirstChange(keyspace, KeyRange.single(key), since, REGISTERED_FOR, change -> {
            isOver = true;
            LockSupport.unpark(thread);
        }));
    }

    /**
     * Parks the thread for at most the given time, so that the caller can check on its client in between.
     *
     * @return whether a key may have changed, so that the caller has to read the state again
     */
    public boolean await(Duration timeout) {
        if (!isOver) {
            LockSupport.parkNanos(this, timeout.toNanos());
        }
        return isOver;
    }

    @Override
    public void close() {
        registrations.forEach(Replica.Registration::cancel);
    }
}
