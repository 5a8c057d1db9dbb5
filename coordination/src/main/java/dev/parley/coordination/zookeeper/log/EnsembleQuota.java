package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log below a hard quota of an external ensemble. Trimming the log takes entries too, so a cluster that fills the quota to the last
 * byte cannot free any space. Below its own limit, it refuses the writes of clients in time and goes on trimming.
 */
public final class EnsembleQuota {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleQuota.class);

    /** The lowest limit that can be configured. */
    private static final long LOG_BYTES_MIN = 1 << 20;

    private EnsembleQuota() {}

    /**
     * The configured limit of the log, or half of the quota if that is less. The other half is for entries that are in flight, or trimmed
     * and not deleted yet. Blocks.
     */
    public static long logBytesMax(EnsembleConnection connection, long configured) {
        if (!connection.isExternal()) {
            return configured;
        }
        Optional<HardLimits> tight = find(connection).filter(limits -> limits.isTightFor(configured));
        if (tight.isEmpty()) {
            return configured;
        }
        long lowered = Math.min(configured, Math.max(LOG_BYTES_MIN, tight.get().bytes() / 2));
        LOG.atWarn()
                .addKeyValue("path", tight.get().path())
                .addKeyValue("quota_bytes", tight.get().bytes())
                .addKeyValue("log_bytes_max", lowered)
                .log("lowered the log's size limit to fit ZooKeeper's hard quota");
        return lowered;
    }

    /** A limit that is not set is negative. */
    public record HardLimits(String path, long bytes, long znodes) {
        public boolean isTightFor(long logBytesMax) {
            return bytes >= 0 && bytes / 2 < logBytesMax;
        }
    }

    static Optional<HardLimits> find(EnsembleConnection connection) {
        // ZooKeeper allows only one quota on the way from the root to a znode.
        for (String path = connection.path("/log"); !path.isEmpty(); path = path.substring(0, path.lastIndexOf('/'))) {
            Optional<HardLimits> limits = limitsAt(connection, path);
            if (limits.isPresent()) {
                return limits;
            }
        }
        return Optional.empty();
    }

    private static Optional<HardLimits> limitsAt(EnsembleConnection connection, String path) {
        try {
            var quota = new StatsTrack(connection.curator().getData().forPath(Quotas.limitPath(path)));
            return Optional.of(new HardLimits(path, quota.getByteHardLimit(), quota.getCountHardLimit()));
        } catch (KeeperException.NoNodeException none) {
            return Optional.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (Exception failure) { // Curator does not say which
            LOG.atInfo()
                    .addKeyValue("path", path)
                    .addKeyValue("why", String.valueOf(failure))
                    .log("could not read ZooKeeper's quota");
            return Optional.empty();
        }
    }
}
