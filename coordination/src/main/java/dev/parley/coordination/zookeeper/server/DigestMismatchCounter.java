package dev.parley.coordination.zookeeper.server;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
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

    /** Once the data differs, every further transaction is a mismatch too. */
    static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private final BooleanSupplier serving;
    private final LongSupplier nanos;
    private long count;
    private long warnedAtNanos;

    DigestMismatchCounter(BooleanSupplier serving, LongSupplier nanos) {
        this.serving = serving;
        this.nanos = nanos;
    }

    @Override
    public void process(long zxid) {
        if (serving.getAsBoolean() && countAndDecideToWarn()) {
            LOG.atWarn()
                    .addKeyValue("zxid", "0x" + Long.toHexString(zxid))
                    .addKeyValue("total", count())
                    .log("ZooKeeper digest mismatch while serving");
        }
    }

    private synchronized boolean countAndDecideToWarn() {
        long now = nanos.getAsLong();
        count++;
        if (count > 1 && now - warnedAtNanos < WARNING_INTERVAL.toNanos()) {
            return false;
        }
        warnedAtNanos = now;
        return true;
    }

    synchronized long count() {
        return count;
    }
}
