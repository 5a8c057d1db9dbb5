package dev.parley.http.node.config;

import dev.parley.http.api.settings.EtcdCompatibility;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * @param advertiseUrl where others reach this node
 * @param hosts names of this node, beside those that it knows anyway
 * @param allowPlaintext whether other machines are served without TLS or enforced access control
 * @param opensMetrics whether {@code /metrics} takes no right
 * @param stopDelay how long the port stays open when the node stops
 * @param corsOrigins {@code *} is any
 * @param hookHosts that hooks may be sent to; empty: what {@link #allowedHookHosts} says
 * @param etcdPort another one on which the node listens
 */
public record HttpSettings(
        String address,
        int port,
        String advertiseUrl,
        List<String> hosts,
        boolean allowPlaintext,
        boolean opensMetrics,
        Duration stopDelay,
        List<String> corsOrigins,
        List<String> hookHosts,
        Optional<Integer> etcdPort,
        EtcdCompatibility etcd,
        boolean staleSpringReads) {
    /** With what requests get to end, a stop still takes less than 10 seconds. */
    static final Duration STOP_DELAY_MAX = Duration.ofSeconds(6);

    private static final List<String> THIS_MACHINE = List.of("localhost", "127.0.0.1");

    /** Whoever reaches a node that only this machine can reach, reaches what else there is on it. */
    public List<String> allowedHookHosts() {
        return hookHosts.isEmpty() && isLoopback() ? THIS_MACHINE : hookHosts;
    }

    /** Whether only this machine can connect. */
    public boolean isLoopback() {
        return isLoopback(address);
    }

    static boolean isLoopback(String address) {
        return address.equals("localhost")
                || address.startsWith("127.")
                || address.equals("::1")
                || address.equals("[::1]");
    }

    /** Whether it stands for every address of the machine. */
    public static boolean isWildcard(String address) {
        return address.equals("0.0.0.0") || address.equals("::") || address.equals("[::]");
    }

    /** @param zookeeper whose peers name a URL for each node */
    static HttpSettings from(ConfigSources sources, ZooKeeperSettings zookeeper, Optional<TlsSettings> tls) {
        String address = sources.required(Setting.HTTP_ADDRESS);
        int port = sources.number(Setting.HTTP_PORT);
        String url = advertiseUrl(sources, address, port, zookeeper);
        return new HttpSettings(
                address,
                port,
                tls.map(given -> given.mode().url(url)).orElse(url),
                sources.list(Setting.HTTP_HOSTS),
                Boolean.parseBoolean(sources.required(Setting.HTTP_ALLOW_PLAINTEXT)),
                sources.list(Setting.ACCESS_OPEN).contains("metrics"),
                sources.duration(Setting.HTTP_STOP_DELAY, Duration.ZERO, STOP_DELAY_MAX),
                sources.list(Setting.CORS_ORIGINS),
                sources.list(Setting.HOOKS_HOSTS),
                etcdPort(sources, port),
                etcd(sources),
                Boolean.parseBoolean(sources.required(Setting.SPRING_STALE_READS)));
    }

    /** An address that stands for all of them is none that others can use. */
    private static String advertiseUrl(ConfigSources sources, String address, int port, ZooKeeperSettings zookeeper) {
        Optional<String> given = sources.text(Setting.HTTP_ADVERTISE_URL);
        if (given.isPresent()) {
            return given.get();
        }
        if (!isWildcard(address)) {
            return "http://" + inUrl(address) + ":" + port;
        }
        if (zookeeper instanceof ZooKeeperSettings.Embedded embedded && sources.isGiven(Setting.EMBEDDED_PEERS)) {
            return embedded.self().url();
        }
        throw sources.broken(Setting.HTTP_ADVERTISE_URL, "set when http.address is " + address);
    }

    /** An IPv6 address has brackets there. */
    public static String inUrl(String address) {
        return address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
    }

    private static EtcdCompatibility etcd(ConfigSources sources) {
        String version = sources.required(Setting.ETCD_VERSION);
        if (!version.matches("3\\.[0-9]{1,2}\\.[0-9]{1,3}")) {
            throw sources.broken(
                    Setting.ETCD_VERSION, "an etcd 3 version, such as " + EtcdCompatibility.VERSION_DEFAULT);
        }
        return new EtcdCompatibility(
                version, sources.duration(Setting.ETCD_PROGRESS_INTERVAL, Duration.ofMillis(100), Duration.ofHours(1)));
    }

    private static Optional<Integer> etcdPort(ConfigSources sources, int httpPort) {
        Optional<Integer> port = sources.text(Setting.ETCD_PORT).map(Integer::parseInt);
        if (port.filter(other -> other == httpPort).isPresent()) {
            throw sources.broken(Setting.ETCD_PORT, "different from http.port");
        }
        return port;
    }
}
