package dev.parley.coordination.tls;

import dev.parley.coordination.tls.NodeCertificates.Unusable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS of this node. Its contexts follow the certificates: connections that begin after {@link #reload} use the new ones, and those
 * that are open stay open until {@link #recheckConnections}. Any thread.
 */
public final class NodeTls {
    /** The application protocol (ALPN) by which a node asks another node for its node certificate. It is HTTP/1.1 in all else. */
    public static final String PEER_PROTOCOL = "parley-peer";

    private final TlsMode mode;
    private final NodeTlsFiles files;
    private final List<String> hosts;
    private final SSLContext serverContext;
    private final SSLContext peerContext;
    private final List<Runnable> connectionChecks = new CopyOnWriteArrayList<>();
    private final IncomingLinks links = new IncomingLinks(this::certificates);
    private volatile Loaded current;

    private record Loaded(
            NodeCertificates certificates,
            Instant expiry,
            X509ExtendedKeyManager keys,
            X509ExtendedTrustManager nodes,
            X509ExtendedTrustManager clients,
            X509ExtendedTrustManager everybody) {

        static Loaded of(NodeCertificates certificates, Instant now) throws GeneralSecurityException {
            List<X509Certificate> all = new ArrayList<>(certificates.nodeAuthorities());
            all.addAll(certificates.clientAuthorities());
            return new Loaded(
                    certificates,
                    certificates.expiry(now),
                    NodeKeys.of(certificates),
                    Stores.trust(certificates.nodeAuthorities()),
                    Stores.trust(certificates.clientAuthorities()),
                    Stores.trust(all));
        }
    }

    private NodeTls(TlsMode mode, NodeTlsFiles files, List<String> hosts, Loaded first)
            throws GeneralSecurityException {
        this.mode = mode;
        this.files = files;
        this.hosts = List.copyOf(hosts);
        this.current = first;
        var keys = new CurrentKeys(() -> current.keys());
        this.serverContext = context(keys, new CurrentTrust(() -> current.everybody()));
        this.peerContext = PeerEngine.in(context(keys, new CurrentTrust(() -> current.nodes())));
    }

    private static SSLContext context(CurrentKeys keys, CurrentTrust trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new CurrentKeys[] {keys}, new CurrentTrust[] {trust}, null);
        return context;
    }

    /**
     * @param hosts at which the node is reached; a renewed certificate must name those that the current one names
     * @throws Unusable when a node could not serve with these certificates
     */
    public static NodeTls open(TlsMode mode, NodeTlsFiles files, List<String> hosts, Instant now) throws Unusable {
        NodeCertificates read = NodeCertificates.read(files, now);
        try {
            return new NodeTls(mode, files, hosts, Loaded.of(read, now));
        } catch (GeneralSecurityException refused) {
            throw new Unusable(files.self().certificate() + " cannot be used: " + refused.getMessage());
        }
    }

    /** Opens a directory that {@code parley cert create} wrote. */
    public static NodeTls open(TlsMode mode, Path directory, Instant now) throws Unusable {
        return open(mode, NodeTlsFiles.in(directory), List.of(), now);
    }

    /**
     * Reads the files again.
     *
     * @return whether there are new certificates
     * @throws Unusable when there are, but they cannot be used; then the old ones stay
     */
    public boolean reload(Instant now) throws Unusable {
        NodeCertificates read = NodeCertificates.read(files, now);
        if (read.equals(current.certificates())) {
            return false;
        }
        Optional<String> regression = CertificateChecks.regression(files, current.certificates(), read, hosts, now);
        if (regression.isPresent()) {
            throw new Unusable(regression.get());
        }
        try {
            current = Loaded.of(read, now);
            return true;
        } catch (GeneralSecurityException refused) {
            throw new Unusable(files.self().certificate() + " cannot be used: " + refused.getMessage());
        }
    }

    /**
     * Reads only the file with the CAs for clients, which may list none.
     *
     * @return empty if the file is unreadable or damaged, or is also the file with the CAs for nodes
     */
    public Optional<List<X509Certificate>> readClientAuthorities() {
        if (files.clientAuthorities().equals(files.nodeAuthorities())) {
            return Optional.empty();
        }
        try {
            TlsFile file = TlsFile.read(files.clientAuthorities(), files.self().readPassword());
            return Optional.of(file.isEmpty() ? List.of() : file.certificates());
        } catch (IOException | GeneralSecurityException reportedByReload) {
            return Optional.empty();
        }
    }

    /** Replaces the CAs for clients and keeps everything else. Only the thread that calls {@link #reload} may call this. */
    public void trustClientsOf(List<X509Certificate> authorities, Instant now) {
        try {
            current = Loaded.of(certificates().withClientAuthorities(authorities), now);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot use certificates that were already loaded", impossible);
        }
    }

    /** Registers a server's part of {@link #recheckConnections}. */
    public void addConnectionCheck(Runnable check) {
        connectionChecks.add(check);
    }

    /** Ends the open requests that were admitted by a certificate that is no longer trusted. */
    public void recheckConnections() {
        connectionChecks.forEach(Runnable::run);
    }

    public IncomingLinks links() {
        return links;
    }

    /** See {@link NodeCertificates#expiry}. */
    public Instant expiry() {
        return current.expiry();
    }

    public TlsMode mode() {
        return mode;
    }

    /** Those in use. */
    public NodeCertificates certificates() {
        return current.certificates();
    }

    /** For ports that take clients and nodes. */
    public SSLContext serverContext() {
        return serverContext;
    }

    /** For connections to other nodes; trusts nobody else. */
    public SSLContext peerContext() {
        return peerContext;
    }

    /**
     * Whether the other side of a connection showed the certificate of a node. One CA may sign for nodes and clients, as kubeadm's does,
     * so the certificate must also be valid for a server.
     */
    public boolean isNode(Certificate[] shown) {
        return isTrusted(shown, current.nodes()) && CertificateChecks.isForServer((X509Certificate) shown[0]);
    }

    /** The common name of the certificate that the other side showed, if a CA for clients signed it. */
    public Optional<String> clientName(X509Certificate[] shown) {
        return isTrusted(shown, current.clients()) ? Certificates.commonName(shown[0]) : Optional.empty();
    }

    /** Whether it showed that of a client or a node. */
    public boolean isClientOrNode(Certificate[] shown) {
        return isTrusted(shown, current.everybody());
    }

    private static boolean isTrusted(Certificate[] shown, X509ExtendedTrustManager trust) {
        X509Certificate[] chain =
                Arrays.stream(shown).filter(X509Certificate.class::isInstance).toArray(X509Certificate[]::new);
        // A trust manager without any CA throws an unchecked exception.
        if (chain.length == 0 || trust.getAcceptedIssuers().length == 0) {
            return false;
        }
        try {
            trust.checkClientTrusted(chain, "UNKNOWN");
            return true;
        } catch (CertificateException stranger) {
            return false;
        }
    }
}
