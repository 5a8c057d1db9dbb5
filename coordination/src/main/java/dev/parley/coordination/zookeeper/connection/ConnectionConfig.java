package dev.parley.coordination.zookeeper.connection;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a node connects.
 *
 * @param namespace where all of the cluster's znodes lie, like {@code /parley/<cluster>}; several clusters may share an
 *     ensemble
 * @param secret shared by the nodes of a cluster; only who knows it may read or write below the namespace
 * @param otherSecrets open what was created with them, while the cluster exchanges its secret; see {@link SecretExchange}
 * @param sessionTimeout how long a silent node keeps its place; the ensemble may cut it to its own limits
 * @param tls settings of ZooKeeper's client, see {@link dev.parley.coordination.zookeeper.server.ZooKeeperTls#client}
 * @param account empty: no SASL login, or that of a JAAS file
 */
public record ConnectionConfig(
        String namespace,
        String secret,
        List<String> otherSecrets,
        Duration sessionTimeout,
        Map<String, String> tls,
        Optional<SaslAccount> account) {
    public static final Duration SESSION_TIMEOUT_DEFAULT = Duration.ofSeconds(6);

    /** In plain text, with one secret. */
    public ConnectionConfig(String namespace, String secret, Duration sessionTimeout) {
        this(namespace, secret, List.of(), sessionTimeout, Map.of(), Optional.empty());
    }

    public ConnectionConfig {
        otherSecrets = List.copyOf(otherSecrets);
        tls = Map.copyOf(tls);
        if (!namespace.matches("(/[A-Za-z0-9_][A-Za-z0-9._-]*)+")) {
            throw new IllegalArgumentException(
                    "the namespace must have the form /name[/name…], was \"" + namespace + "\"");
        }
        if (namespace.startsWith("/zookeeper")) {
            throw new IllegalArgumentException("the path /zookeeper is reserved by ZooKeeper");
        }
        if (secret.isEmpty()) {
            throw new IllegalArgumentException("the secret must not be empty");
        }
        if (sessionTimeout.toMillis() < 100 || sessionTimeout.toMillis() > 600_000) {
            throw new IllegalArgumentException("sessionTimeout must be 100 ms to 10 min, was " + sessionTimeout);
        }
    }

    @Override
    public String toString() {
        return "ConnectionConfig[namespace=" + namespace + ", sessionTimeout=" + sessionTimeout + "]";
    }
}
