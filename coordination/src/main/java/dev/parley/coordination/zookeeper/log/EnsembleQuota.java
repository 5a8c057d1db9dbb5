package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.util.OptionalLong;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.StatsTrack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log below a hard quota of an external ensemble. Trimming the log takes entries too, so a cluster that reaches the quota cannot
 * free any space. Below its own limit, it refuses the writes of clients in time and goes on trimming.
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
        // ZooKeeper allows only one quota on the way from the root to a znode.
        for (String path = connection.path("/log"); !path.isEmpty(); path = path.substring(0, path.lastIndexOf('/'))) {
            OptionalLong quota = hardBytes(connection, path);
            if (quota.isPresent() && quota.getAsLong() / 2 < configured) {
                long lowered = Math.min(configured, Math.max(LOG_BYTES_MIN, quota.getAsLong() / 2));
                LOG.atWarn()
                        .addKeyValue("path", path)
                        .addKeyValue("quota_bytes", quota.getAsLong())
                        .addKeyValue("log_bytes_max", lowered)
                        .log("ZooKeeper's hard quota lowers the limit of the log");
                return lowered;
            }
        }
        return configured;
    }

    private static OptionalLong hardBytes(EnsembleConnection connection, String path) {
        try {
            long bytes =
                    new StatsTrack(connection.curator().getData().forPath(Quotas.limitPath(path))).getByteHardLimit();
            return bytes < 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
        } catch (KeeperException.NoNodeException none) {
            return OptionalLong.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return OptionalLong.empty();
        } catch (Exception failure) { // Curator does not say which
            LOG.atInfo()
                    .addKeyValue("path", path)
                    .addKeyValue("why", String.valueOf(failure))
                    .log("could not read ZooKeeper's quota");
            return OptionalLong.empty();
        }
    }
}
