package dev.parley.http.node.config;

import dev.parley.coordination.secret.SealingKeys;
import dev.parley.coordination.tls.TlsMode;
import dev.parley.http.api.access.TokenSecret;
import dev.parley.http.message.RequestLimits;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything a node is told before it starts. Checked once, here; every later reader may trust it.
 *
 * @param nodeId empty: the one in the identity directory, or a new one
 * @param labels {@code key=value}
 * @param clusterId empty: the one in the identity directory, or the usual one
 * @param backups where backups are kept
 * @param plugins the directory with the JARs of plug-ins
 * @param secret empty: the one in the identity directory, or a new one
 * @param otherSecrets admitted beside it while the cluster exchanges its secret
 * @param tls empty: plain text
 * @param voters empty: the voters change only by command
 * @param initialAdminToken empty: a new cluster begins without access control
 * @param shared the values of the {@link SharedSettings}
 */
public record NodeConfig(
        Optional<String> nodeId,
        List<String> labels,
        Optional<String> clusterId,
        Optional<String> secret,
        List<String> otherSecrets,
        Path dataDirectory,
        Optional<Path> backups,
        Optional<Path> plugins,
        HttpSettings http,
        HookSettings hooks,
        OutgoingSettings outgoing,
        Optional<PrometheusSettings> prometheus,
        Optional<TlsSettings> tls,
        ZooKeeperSettings zookeeper,
        Optional<VoterSettings> voters,
        StorageSettings storage,
        HistorySettings history,
        RequestLimits limits,
        Requests requests,
        ProcessSettings processes,
        LogSettings logging,
        AuditSettings audit,
        SealingKeys sealingKeys,
        Optional<TokenSecret> initialAdminToken,
        Map<String, String> shared) {

    public record Requests(int queueMax) {}

    public NodeConfig withZooKeeper(ZooKeeperSettings settings) {
        return new NodeConfig(
                nodeId,
                labels,
                clusterId,
                secret,
                otherSecrets,
                dataDirectory,
                backups,
                plugins,
                http,
                hooks,
                outgoing,
                prometheus,
                tls,
                settings,
                voters,
                storage,
                history,
                limits,
                requests,
                processes,
                logging,
                audit,
                sealingKeys,
                initialAdminToken,
                shared);
    }

    public boolean requiresClientCertificates() {
        return tls.filter(TlsSettings::requiresClientCertificates).isPresent();
    }

    /** Whether clients on other machines can connect, but are served only over TLS and while access control is enforced. */
    public boolean restrictsOtherMachines() {
        return !http.isLoopback() && !http.allowPlaintext() && !requiresClientCertificates();
    }

    /** Whether no other machine can connect to any port of the node. */
    public boolean isForThisMachine() {
        return http.isLoopback()
                && (!(zookeeper instanceof ZooKeeperSettings.Embedded embedded)
                        || HttpSettings.isLoopback(embedded.address())
                                && (embedded.others().isEmpty()
                                        || HttpSettings.isLoopback(
                                                embedded.self().host())));
    }

    /** Where a program on the machine of the node reaches it, the likeliest first. Every mode of TLS takes TLS. */
    public List<String> urlsHere() {
        String address = HttpSettings.isWildcard(http.address()) ? "127.0.0.1" : HttpSettings.inUrl(http.address());
        return Stream.of("http://" + address + ":" + http.port(), http.advertiseUrl())
                .map(url -> tls.isPresent() ? TlsMode.REQUIRE.url(url) : url)
                .distinct()
                .toList();
    }

    /** @throws ConfigException when a rule is broken that concerns more than one value's shape */
    public static NodeConfig from(ConfigSources sources) {
        Path data = Path.of(sources.required(Setting.DATA_DIRECTORY));
        ZooKeeperSettings zookeeper = ZooKeeperSettings.from(sources);
        Optional<TlsSettings> tls = TlsSettings.from(sources);
        HttpSettings http = HttpSettings.from(sources, zookeeper, tls);
        List<String> secrets = SecretSettings.from(sources);
        if (zookeeper instanceof ZooKeeperSettings.Embedded embedded
                && embedded.peers().size() > 1
                && secrets.isEmpty()) {
            throw new ConfigException("cluster.secret is not set, but all peers of an embedded ensemble need the same"
                    + " secret; set PARLEY_CLUSTER_SECRET or cluster.secret-file");
        }
        SealingKeys keys = SealingSettings.from(sources);
        return new NodeConfig(
                sources.text(Setting.NODE_ID),
                sources.list(Setting.NODE_LABELS),
                sources.text(Setting.CLUSTER_ID),
                secrets.stream().findFirst(),
                secrets.stream().skip(1).toList(),
                data,
                sources.text(Setting.BACKUP_DIRECTORY).map(Path::of),
                PluginSettings.directory(sources),
                http,
                HookSettings.from(sources),
                OutgoingSettings.from(sources),
                PrometheusSettings.from(sources),
                tls,
                zookeeper,
                VoterSettings.from(sources),
                StorageSettings.from(sources),
                HistorySettings.from(sources),
                LimitSettings.from(sources),
                new Requests(sources.number(Setting.REQUESTS_QUEUE_MAX)),
                ProcessSettings.from(sources, zookeeper.sessionTimeout()),
                LogSettings.from(sources, data),
                AuditSettings.from(sources),
                keys,
                InitialAdminSettings.from(sources),
                SharedSettings.from(sources, keys));
    }
}
