package dev.parley.coordination.zookeeper.server;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.DigestWatcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the transactions after which this server's data differed from the leader's, according to ZooKeeper's digests. Thread-safe.
 *
 * <p>A server that synchronizes applies transactions to a snapshot that already contains some of them, so its digests may differ until it
 * has caught up. A mismatch therefore counts only while the server serves.
 */
final class DigestMismatchCounter implements DigestWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(DigestMismatchCounter.class);

    private final BooleanSupplier serving;
    private final AtomicLong count = new AtomicLong();

    DigestMismatchCounter(BooleanSupplier serving) {
        this.serving = serving;
    }

    @Override
    public void process(long zxid) {
        if (!serving.getAsBoolean()) {
            return;
        }
        long total = count.incrementAndGet();
        // Once the data differs, every further transaction is a mismatch too, so only each doubling is logged.
        if (Long.bitCount(total) == 1) {
            LOG.atWarn()
                    .addKeyValue("zxid", "0x" + Long.toHexString(zxid))
                    .addKeyValue("total", total)
                    .log("ZooKeeper digest mismatch while serving");
        }
    }

    long count() {
        return count.get();
    }
}
