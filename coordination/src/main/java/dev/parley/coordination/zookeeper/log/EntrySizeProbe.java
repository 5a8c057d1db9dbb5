package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.Ensemble;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.server.JvmSettings;
import java.util.OptionalInt;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out how large an entry the ensemble takes. A request above its {@code jute.maxbuffer} is not refused: the
 * connection is closed, and again for every repetition. So this is tried at the start, on connections of its own, with
 * znodes that nobody needs. A connection may break for other reasons: a size is too large when it broke two of them.
 */
public final class EntrySizeProbe {
    private static final Logger LOG = LoggerFactory.getLogger(EntrySizeProbe.class);

    /** The largest value, its key, and the batch around them. */
    public static final int ENTRY_BYTES_WANTED = 1_000_000 + JvmSettings.PACKET_OVERHEAD_BYTES;

    private static final int[] SIZES = {ENTRY_BYTES_WANTED, 768 << 10, 512 << 10, 256 << 10, 128 << 10, 32 << 10};

    /** For each size. */
    private static final int ATTEMPTS = 2;

    private static final long CONNECT_MILLIS_MAX = 15_000;

    private EntrySizeProbe() {}

    /**
     * Blocks. The namespace must exist, see {@link LogFormation}.
     *
     * @param probe names the znodes; different for every call
     * @return bytes; empty when the ensemble did not answer, or takes not even 32 KiB
     * @throws IllegalStateException when it lets nobody with this secret write
     */
    public static OptionalInt largestEntryBytes(Ensemble ensemble, ConnectionConfig config, UUID probe) {
        return switch (ensemble) {
            case Ensemble.Embedded embedded ->
                OptionalInt.of(JvmSettings.PACKET_BYTES_MAX - JvmSettings.PACKET_OVERHEAD_BYTES);
            case Ensemble.External external -> tryAll(external, config, probe);
        };
    }

    private static OptionalInt tryAll(Ensemble ensemble, ConnectionConfig config, UUID probe) {
        for (int attempt = 0; attempt < SIZES.length * ATTEMPTS; attempt++) {
            int bytes = SIZES[attempt / ATTEMPTS];
            try (EnsembleConnection connection = EnsembleConnection.open(ensemble, config)) {
                if (!connection.awaitConnected(CONNECT_MILLIS_MAX)) {
                    return OptionalInt.empty();
                }
                // A path of its own: what the one before made may be there as long as its session.
                if (takes(connection, connection.path("/probe-" + probe + "-" + attempt), bytes)) {
                    return OptionalInt.of(bytes);
                }
            } catch (KeeperException unanswered) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    /** @return false when the connection broke */
    private static boolean takes(EnsembleConnection connection, String path, int bytes) throws KeeperException {
        try {
            ZooKeeper zooKeeper = connection.curator().getZookeeperClient().getZooKeeper();
            zooKeeper.create(path, new byte[bytes], connection.acl(), CreateMode.EPHEMERAL); // goes with the connection
            return true;
        } catch (KeeperException.ConnectionLossException broken) {
            LOG.atInfo().addKeyValue("bytes", bytes).log("ZooKeeper takes no entry of this size");
            return false;
        } catch (KeeperException.QuotaExceededException full) {
            return true; // the server has read the request
        } catch (KeeperException.NoAuthException refused) {
            throw new IllegalStateException("the ensemble does not let this cluster write at " + path, refused);
        } catch (KeeperException unanswered) {
            throw unanswered;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException("Curator has no handle", failure);
        }
    }
}
