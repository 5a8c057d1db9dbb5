package dev.parley.coordination.zookeeper.server;

import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.TlsMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;

/**
 * What ZooKeeper is told of TLS. It reads keys and certificates from files itself, for each new connection of clients, and does not check
 * whether they can be used.
 *
 * @param directory with copies of the files of this node's certificates that were found usable
 */
public record ZooKeeperTls(TlsMode mode, Path directory) {
    /** The file in the directory with the key and the certificate of this node. */
    public static final String KEY_STORE = "node.jks";

    private static final String PREFIX = "zookeeper.";
    private static final String AUTHENTICATION = ProviderRegistry.AUTHPROVIDER_PROPERTY_PREFIX + "x509";

    /** Has a running server use the files anew where it keeps what it read. The ports between servers notice by themselves. */
    public static void renewed() {
        // Without a server in this process there is nothing to renew, and ZooKeeper would log that as a fault.
        if (System.getProperty(AUTHENTICATION) != null) {
            ProviderRegistry.addOrUpdateProvider(AUTHENTICATION);
        }
    }

    /** Settings of the server that hold for the whole JVM. */
    void apply() {
        System.setProperty("zookeeper.serverCnxnFactory", NettyServerCnxnFactory.class.getName());
        System.setProperty(AUTHENTICATION, X509AuthenticationProvider.class.getName());
        System.setProperty(NettyServerCnxnFactory.PORT_UNIFICATION_KEY, Boolean.toString(mode.takesPlainText()));
        System.setProperty("zookeeper.ssl.clientAuth", "need");
        // The signature of the nodes' CA authenticates a server. Its certificate only has to name the host of its
        // HTTP URL, which may differ from both its source address and its address in the list of peers.
        System.setProperty("zookeeper.ssl.quorum.hostnameVerification", "false");
        // ZooKeeper's default is TLS 1.2, whose handshake adds round trips to every election.
        System.setProperty("zookeeper.ssl.quorum.protocol", "TLSv1.3");
        stores("ssl.", directory.resolve(NodeCertificates.NODES_FILE)).forEach(System::setProperty);
        stores("ssl.quorum.", linkToAuthorities()).forEach(System::setProperty);
    }

    /**
     * For the ports between servers ZooKeeper watches each of the two files with a thread of its own, which then reads both. A thread that
     * began between the two changes may finish last, and leave the old key in use, even with the new certificate. A link never changes, so
     * only the node's own file, which is written last, has them read.
     */
    private Path linkToAuthorities() {
        Path link = directory.resolve("quorum-ca.pem");
        try {
            Files.deleteIfExists(link);
            return Files.createSymbolicLink(link, Path.of(NodeCertificates.NODES_FILE));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Settings of a member of an ensemble. */
    void addTo(Properties member) {
        member.setProperty("sslQuorum", Boolean.toString(mode.speaksTls()));
        member.setProperty("portUnification", Boolean.toString(mode.takesPlainText()));
        member.setProperty("sslQuorumReloadCertFiles", "true");
    }

    /**
     * Settings of a client; empty when it speaks plain text.
     *
     * @param authorities of the servers
     * @param checksHost whether the certificate must name the address of the server; that of this process is known without
     */
    public Map<String, String> client(Path authorities, boolean checksHost) {
        if (!mode.speaksTls()) {
            return Map.of();
        }
        Map<String, String> settings = stores("ssl.", authorities);
        settings.put("zookeeper.client.secure", "true");
        settings.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        settings.put("zookeeper.ssl.hostnameVerification", Boolean.toString(checksHost));
        return settings;
    }

    private Map<String, String> stores(String kind, Path authorities) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(
                PREFIX + kind + "keyStore.location",
                directory.resolve(KEY_STORE).toString());
        settings.put(PREFIX + kind + "keyStore.type", "JKS");
        settings.put(PREFIX + kind + "trustStore.location", authorities.toString());
        settings.put(PREFIX + kind + "trustStore.type", "PEM");
        return settings;
    }
}
