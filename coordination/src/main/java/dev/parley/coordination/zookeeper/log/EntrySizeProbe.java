package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.connection.DerivedPassword;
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

    /** Packet sizes above ZooKeeper's default, up to that of the embedded servers, which a node that has joined uses as external ones. */
    private static final int[] LARGER_PACKETS = {2 << 20, 4 << 20, JvmSettings.PACKET_BYTES_MAX};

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
            case Ensemble.External external -> {
                OptionalInt bytes = tryAll(external, config, probe);
                yield bytes.equals(OptionalInt.of(ENTRY_BYTES_WANTED)) ? tryLarger(external, config, probe) : bytes;
            }
        };
    }

    /** Goes upwards, so that a server with the default limit sees only one size that it does not accept. */
    private static OptionalInt tryLarger(Ensemble ensemble, ConnectionConfig config, UUID probe) {
        int accepted = 0;
        int failuresOfNextSize = 0;
        while (failuresOfNextSize < ATTEMPTS && accepted < LARGER_PACKETS.length) {
            try (EnsembleConnection connection = EnsembleConnection.openWithoutHeartbeats(ensemble, config)) {
                if (!connection.awaitConnected(CONNECT_MILLIS_MAX)) {
                    return OptionalInt.empty();
                }
                while (accepted < LARGER_PACKETS.length && receives(connection, probe, LARGER_PACKETS[accepted])) {
                    accepted++;
                    failuresOfNextSize = 0;
                }
                failuresOfNextSize++;
            } catch (KeeperException unanswered) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(
                accepted == 0 ? ENTRY_BYTES_WANTED : LARGER_PACKETS[accepted - 1] - JvmSettings.PACKET_OVERHEAD_BYTES);
    }

    /** Writes to a znode that does not exist, so that the servers do not store megabytes at every start of a node. */
    private static boolean receives(EnsembleConnection connection, UUID probe, int packetBytes) throws KeeperException {
        int bytes = packetBytes - JvmSettings.PACKET_OVERHEAD_BYTES / 2;
        return arrives(connection, bytes, zooKeeper -> {
            try {
                zooKeeper.setData(connection.path("/probe-" + probe), new byte[bytes], -1);
            } catch (KeeperException.NoNodeException expected) {
                LOG.trace("event=probe_received bytes={}", bytes);
            }
        });
    }

    private static OptionalInt tryAll(Ensemble ensemble, ConnectionConfig config, UUID probe) {
        for (int attempt = 0; attempt < SIZES.length * ATTEMPTS; attempt++) {
            int bytes = SIZES[attempt / ATTEMPTS];
            try (EnsembleConnection connection = EnsembleConnection.openWithoutHeartbeats(ensemble, config)) {
                if (!connection.awaitConnected(CONNECT_MILLIS_MAX)) {
                    return OptionalInt.empty();
                }
                DerivedPassword.fallBackIfNeeded(connection);
                // A path of its own: what the one before made may be there as long as its session.
                if (takes(connection, connection.path("/probe-" + probe + "-" + attempt), bytes)) {
                    return OptionalInt.of(bytes);
                }
            } catch (KeeperException unanswered) {
                return OptionalInt.empty();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return OptionalInt.empty();
            }
        }
        return OptionalInt.empty();
    }

    private static boolean takes(EnsembleConnection connection, String path, int bytes) throws KeeperException {
        // The znode goes with the connection.
        return arrives(
                connection,
                bytes,
                zooKeeper -> zooKeeper.create(path, new byte[bytes], connection.acl(), CreateMode.EPHEMERAL));
    }

    private interface SizedRequest {
        void send(ZooKeeper zooKeeper) throws KeeperException, InterruptedException;
    }

    /** @return false when the connection broke */
    private static boolean arrives(EnsembleConnection connection, int bytes, SizedRequest request)
            throws KeeperException {
        try {
            request.send(connection.curator().getZookeeperClient().getZooKeeper());
            return true;
        } catch (KeeperException.ConnectionLossException broken) {
            LOG.atInfo().addKeyValue("bytes", bytes).log("ZooKeeper does not accept log entries of this size");
            return false;
        } catch (KeeperException.QuotaExceededException full) {
            return true; // the server has read the request
        } catch (KeeperException.NoAuthException refused) {
            throw new IllegalStateException(
                    "ZooKeeper does not allow this cluster to write to " + connection.path(""), refused);
        } catch (KeeperException unanswered) {
            throw unanswered;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        } catch (Exception failure) {
            throw new IllegalStateException("cannot get the ZooKeeper client from Curator", failure);
        }
    }
}
