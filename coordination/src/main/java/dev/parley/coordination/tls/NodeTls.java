package dev.parley.coordination.tls;

import dev.parley.coordination.tls.NodeCertificates.Unusable;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS of this node. Its contexts follow the certificates: connections that begin after {@link #reload} use the new ones, and those
 * that are open stay open. Any thread.
 */
public final class NodeTls {
    private final TlsMode mode;
    private final Path directory;
    private final SSLContext serverContext;
    private final SSLContext peerContext;
    private volatile Loaded current;

    private record Loaded(
            NodeCertificates certificates,
            X509ExtendedKeyManager keys,
            X509ExtendedTrustManager nodes,
            X509ExtendedTrustManager everybody) {

        static Loaded of(NodeCertificates certificates) throws GeneralSecurityException {
            List<X509Certificate> all = new ArrayList<>(certificates.nodeAuthorities());
            all.addAll(certificates.clientAuthorities());
            return new Loaded(
                    certificates,
                    Stores.keys(certificates.self()),
                    Stores.trust(certificates.nodeAuthorities()),
                    Stores.trust(all));
        }
    }

    private NodeTls(TlsMode mode, Path directory, Loaded first) throws GeneralSecurityException {
        this.mode = mode;
        this.directory = directory;
        this.current = first;
        var keys = new CurrentKeys(() -> current.keys());
        this.serverContext = context(keys, new CurrentTrust(() -> current.everybody()));
        this.peerContext = context(keys, new CurrentTrust(() -> current.nodes()));
    }

    private static SSLContext context(CurrentKeys keys, CurrentTrust trust) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new CurrentKeys[] {keys}, new CurrentTrust[] {trust}, null);
        return context;
    }

    /** @throws Unusable when a node could not serve with these certificates */
    public static NodeTls open(TlsMode mode, Path directory, Instant now) throws Unusable {
        NodeCertificates read = NodeCertificates.read(directory, now);
        try {
            return new NodeTls(mode, directory, Loaded.of(read));
        } catch (GeneralSecurityException refused) {
            throw new Unusable(directory + " cannot be used: " + refused.getMessage());
        }
    }

    /**
     * Reads the directory again.
     *
     * @return whether there are new certificates
     * @throws Unusable when there are, but they cannot be used; then the old ones stay
     */
    public boolean reload(Instant now) throws Unusable {
        NodeCertificates read = NodeCertificates.read(directory, now);
        if (read.equals(current.certificates())) {
            return false;
        }
        try {
            current = Loaded.of(read);
            return true;
        } catch (GeneralSecurityException refused) {
            throw new Unusable(directory + " cannot be used: " + refused.getMessage());
        }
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

    /** Whether the other side of a connection showed the certificate of a node. */
    public boolean isNode(Certificate[] shown) {
        return isTrusted(shown, current.nodes());
    }

    /** Whether it showed that of a client or a node. */
    public boolean isClientOrNode(Certificate[] shown) {
        return isTrusted(shown, current.everybody());
    }

    private static boolean isTrusted(Certificate[] shown, X509ExtendedTrustManager trust) {
        X509Certificate[] chain =
                Arrays.stream(shown).filter(X509Certificate.class::isInstance).toArray(X509Certificate[]::new);
        if (chain.length == 0) {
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
