package dev.parley.http.node;

import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.zookeeper.connection.ConnectionConfig;
import dev.parley.coordination.zookeeper.log.EnsembleSurvey;
import dev.parley.coordination.zookeeper.log.LogRemoval;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.runtime.CertificateWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects to each server in {@code zookeeper.connect} as the node would, without starting the node or writing to its directory. */
public final class ExternalServers {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ExternalServers() {}

    /** By server, in the configured order. The node's certificates must be usable. */
    public static Map<String, EnsembleSurvey> survey(NodeConfig config, ZooKeeperSettings.External ensemble) {
        return asNode(config, connection -> {
            Map<String, EnsembleSurvey> surveys = new LinkedHashMap<>();
            for (String server : ensemble.hosts().split(",", -1)) {
                surveys.put(server, EnsembleSurvey.of(server, connection, TIMEOUT));
            }
            return surveys;
        });
    }

    /** Deletes the znodes of the configured cluster. */
    public static LogRemoval.Result dropLog(NodeConfig config, ZooKeeperSettings.External ensemble) {
        return asNode(config, connection -> LogRemoval.run(ensemble.hosts(), connection));
    }

    private static <T> T asNode(NodeConfig config, Function<ConnectionConfig, T> action) {
        try {
            Path certificates = Files.createTempDirectory("parley-doctor");
            try {
                return action.apply(access(config, certificates).connection());
            } finally {
                delete(certificates);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static ClusterAccess access(NodeConfig config, Path certificates) {
        var identity = new NodeIdentity(config.dataDirectory().resolve("identity"));
        Optional<NodeTls> tls = CertificateWatch.open(config, System::currentTimeMillis);
        var cluster = new ClusterAccess(
                config,
                config.clusterId().or(identity::knownCluster).orElse(NodeAssembly.USUAL_CLUSTER),
                config.secret().or(identity::knownSecret).orElseGet(() -> NodeIdentity.newSecret(new SecureRandom())),
                tls,
                certificates);
        tls.ifPresent(ours -> cluster.useInZooKeeper(ours.certificates()));
        return cluster;
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
