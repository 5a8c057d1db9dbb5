package dev.parley.coordination.tls;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys and certificates of a node.
 *
 * @param self identifies this node to the other nodes, and by default to clients
 * @param nodeAuthorities sign the certificates of nodes
 * @param clientAuthorities sign the certificates of clients
 * @param forClients identifies this node to clients only, so any CA may have issued it
 * @param zooKeeperAuthorities sign the certificates of an external ZooKeeper; empty when the nodes' CAs do
 */
public record NodeCertificates(
        Credentials self,
        List<X509Certificate> nodeAuthorities,
        List<X509Certificate> clientAuthorities,
        Optional<Credentials> forClients,
        List<X509Certificate> zooKeeperAuthorities) {
    public static final String SELF_FILE = "node.pem";
    public static final String NODES_FILE = "nodes-ca.pem";
    public static final String CLIENTS_FILE = "clients-ca.pem";
    public static final String ZOOKEEPER_FILE = "zookeeper-ca.pem";

    public NodeCertificates {
        nodeAuthorities = List.copyOf(nodeAuthorities);
        clientAuthorities = List.copyOf(clientAuthorities);
        zooKeeperAuthorities = List.copyOf(zooKeeperAuthorities);
    }

    NodeCertificates withClientAuthorities(List<X509Certificate> authorities) {
        return new NodeCertificates(self, nodeAuthorities, authorities, forClients, zooKeeperAuthorities);
    }

    /** Whether a CA for nodes or clients has been removed since {@code earlier}. */
    public boolean lacksAuthorityOf(NodeCertificates earlier) {
        return !nodeAuthorities.containsAll(earlier.nodeAuthorities)
                || !clientAuthorities.containsAll(earlier.clientAuthorities);
    }

    /** These certificates cannot be used. The message names the file and the reason. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        Unusable(String message) {
            super(message);
        }
    }

    /** @throws Unusable when a file is missing or damaged, or the other nodes would not accept this one */
    public static NodeCertificates read(NodeTlsFiles files, Instant now) throws Unusable {
        try {
            Optional<String> password = files.self().readPassword();
            List<X509Certificate> nodes =
                    TlsFile.read(files.nodeAuthorities(), password).certificates();
            CredentialFiles.Content self = files.self().read(nodes, now);
            CertificateChecks.requireNode(files, self, nodes, now);
            Optional<Credentials> forClients = Optional.empty();
            if (files.forClients().isPresent()) {
                CredentialFiles.Content content = files.forClients().get().read(List.of(), now);
                CertificateChecks.requireServer(files.forClients().get().certificate(), content, now);
                forClients = Optional.of(content.credentials());
            }
            Optional<Path> zooKeeper = files.zooKeeperAuthorities().filter(Files::exists);
            return new NodeCertificates(
                    self.credentials(),
                    nodes,
                    TlsFile.read(files.clientAuthorities(), password).certificates(),
                    forClients,
                    zooKeeper.isPresent()
                            ? TlsFile.read(zooKeeper.get(), password).certificates()
                            : List.of());
        } catch (NoSuchFileException missing) {
            throw new Unusable(missing.getFile() + " cannot be read: it does not exist");
        } catch (AccessDeniedException denied) {
            throw new Unusable(denied.getFile() + " cannot be read: permission denied");
        } catch (IOException unreadable) {
            throw new Unusable("a certificate file cannot be read: " + unreadable.getMessage());
        } catch (GeneralSecurityException unusable) {
            throw new Unusable(String.valueOf(unusable.getMessage()));
        }
    }

    /**
     * Returns the first moment at which a certificate that is in use expires. A file of CAs may keep an old one beside its successor, so
     * only the CAs of this node's own chain count, and of each other file the CA that lasts longest.
     */
    public Instant expiry(Instant now) {
        List<Instant> ends = new ArrayList<>();
        trustPath(now).forEach(certificate -> ends.add(Certificates.expiry(certificate)));
        forClients.ifPresent(credentials -> ends.add(credentials.expiry()));
        Stream.of(clientAuthorities, zooKeeperAuthorities)
                .flatMap(file -> file.stream().map(Certificates::expiry).max(Instant::compareTo).stream())
                .forEach(ends::add);
        return ends.stream().min(Instant::compareTo).orElseThrow();
    }

    /** The path that a client verifies: it takes an issuer from its CAs if it can, and otherwise from the chain that the node sent. */
    List<X509Certificate> trustPath(Instant now) {
        List<X509Certificate> path = new ArrayList<>();
        for (X509Certificate certificate : self.chain()) {
            path.add(certificate);
            if (Certificates.issuer(certificate, nodeAuthorities, now).isPresent()) {
                break;
            }
        }
        Optional<X509Certificate> next = Certificates.issuer(path.getLast(), nodeAuthorities, now);
        while (next.isPresent() && !path.contains(next.get())) {
            path.add(next.get());
            next = Certificates.issuer(next.get(), nodeAuthorities, now);
        }
        return path;
    }
}
