package dev.parley.coordination.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cluster's secret from an external ensemble. ZooKeeper's {@code digest} scheme sends passwords as they are, and whoever knows the
 * secret can create administrators, so sessions authenticate with a one-way function of it.
 *
 * <p>Two kinds of clusters still need the secret itself: those that an earlier release founded, and those whose nodes run the servers. A
 * node's configuration cannot tell them apart from the others, because {@code zookeeper.connect} may name embedded servers. The ensemble
 * tells instead. A cluster that needs only the derived password has a marker znode, which is created before its log. A node sends the secret
 * only where it finds a log without a marker, and such an ensemble has been sent the secret before. A node with a mistyped secret sees the
 * marker too, and sends nothing.
 *
 * <p>A session that sends the secret also sends the derived password, and names both in its ACLs. It therefore works beside nodes of either
 * kind, before, during and after a {@linkplain #migrate migration}.
 */
public final class DerivedPassword {
    /** Below the cluster's namespace. */
    public static final String MARKER = "/derived-password";

    private static final Logger LOG = LoggerFactory.getLogger(DerivedPassword.class);
    private static final String ALGORITHM = "HmacSHA256";

    private DerivedPassword() {}

    /** The secret is the message and not the key, so that no signature that nodes make with the secret can equal the password. */
    static String of(String secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec("parley zookeeper password".getBytes(UTF_8), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(secret.getBytes(UTF_8)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Whether the cluster has a log that the derived password may not open. Needs no permission. */
    public static boolean needsSecret(EnsembleConnection connection) throws KeeperException, InterruptedException {
        // In the opposite order, a cluster that is founded between the two requests would seem to lack the marker.
        return exists(connection, "/log") && !exists(connection, MARKER);
    }

    /** Lets the connection send the secret from now on, if the cluster needs it. */
    public static void fallBackIfNeeded(EnsembleConnection connection) throws KeeperException, InterruptedException {
        if (!connection.sendsSecret() && needsSecret(connection)) {
            connection.sendSecret();
        }
    }

    /**
     * Gives the cluster's znodes to the derived password alone, and then creates the marker. Call it only when no node of an earlier release
     * is left. Several nodes may do so at once.
     *
     * @return whether it is done; if not, the log says why
     */
    public static boolean migrate(EnsembleConnection connection) {
        try {
            // Only embedded servers are registered, and nothing needs to be kept from those.
            if (exists(connection, MARKER) || exists(connection, "/ensemble/servers")) {
                return true;
            }
            if (!SecretExchange.replace(connection, connection.secretIds(), connection.derivedAcl(), false)) {
                return false;
            }
            connection
                    .handle()
                    .create(connection.path(MARKER), new byte[0], connection.derivedAcl(), CreateMode.PERSISTENT);
            LOG.warn("after their next restart, nodes no longer send the cluster secret to ZooKeeper;"
                    + " earlier releases did send it, so rotate the secret");
            return true;
        } catch (KeeperException.NodeExistsException byAnotherNode) {
            return true;
        } catch (KeeperException failure) {
            LOG.atWarn()
                    .addKeyValue("why", String.valueOf(failure))
                    .log("could not switch the cluster's znodes to the derived password yet");
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static boolean exists(EnsembleConnection connection, String below)
            throws KeeperException, InterruptedException {
        ZooKeeper zooKeeper = connection.handle();
        try {
            return zooKeeper.exists(connection.path(below), false) != null;
        } catch (KeeperException.NoAuthException closed) {
            return true; // newer servers check the ACL, which only a znode that exists has
        }
    }
}
