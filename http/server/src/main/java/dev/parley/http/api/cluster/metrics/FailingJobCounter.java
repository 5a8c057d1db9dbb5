package dev.parley.http.api.cluster.metrics;

import dev.parley.coordination.process.LibraryJob;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts the libraries' jobs that need attention. Clients can store any amount of data among the jobs' keys, so one scrape reads only a
 * bounded part, enough for 10,000 jobs, and the next scrape continues from there. Thread-safe.
 */
final class FailingJobCounter {
    private static final int BYTES_PER_SCRAPE = 8 << 20;

    /** What a key costs in addition to its value. */
    private static final int BYTES_PER_KEY = 512;

    private final ReentrantLock scanning = new ReentrantLock();
    private KeyRange unread = LibraryJob.KEYS;
    private long bytesLeft;
    private int found;
    private volatile int total;

    /** Returns the result of the last complete pass over the keys. */
    int count(MapView view) {
        if (scanning.tryLock()) {
            try {
                continuePass(view);
            } finally {
                scanning.unlock();
            }
        }
        return total;
    }

    private void continuePass(MapView view) {
        bytesLeft = BYTES_PER_SCRAPE;
        view.scan(Keyspace.KV, unread, Long.MAX_VALUE, false, (key, live) -> {
            LibraryJob.nameOf(key)
                    .flatMap(name -> LibraryJob.of(view, name, live.value()))
                    .filter(job -> job.health() != LibraryJob.Health.OK)
                    .ifPresent(job -> found++);
            unread = LibraryJob.KEYS.behind(key);
            bytesLeft -= BYTES_PER_KEY + live.value().size();
            return bytesLeft > 0;
        });
        if (bytesLeft > 0) {
            total = found;
            found = 0;
            unread = LibraryJob.KEYS;
        }
    }
}
