package dev.parley.coordination.tls;

import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the node certificate and the public certificate, which share the node's ports.
 *
 * <p>Other nodes announce themselves with {@link NodeTls#PEER_PROTOCOL} and always get the node certificate. A client gets the public
 * certificate, unless it asks for a host that only the node certificate names.
 */
final class NodeKeys extends CurrentKeys {
    private static final String NODE = "node";
    private static final String PUBLIC = "public";

    private final X509Certificate nodeCertificate;
    private final X509Certificate publicCertificate;
    private final X509ExtendedKeyManager publicKeys;

    private NodeKeys(X509ExtendedKeyManager nodeKeys, Credentials self, Credentials forClients)
            throws GeneralSecurityException {
        super(() -> nodeKeys);
        this.nodeCertificate = self.certificate();
        this.publicCertificate = forClients.certificate();
        this.publicKeys = Stores.keys(PUBLIC, forClients);
    }

    static X509ExtendedKeyManager of(NodeCertificates certificates) throws GeneralSecurityException {
        X509ExtendedKeyManager nodeKeys = Stores.keys(NODE, certificates.self());
        Optional<Credentials> forClients = certificates.forClients();
        return forClients.isPresent() ? new NodeKeys(nodeKeys, certificates.self(), forClients.get()) : nodeKeys;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return engine != null && wantsPublic(engine)
                ? publicKeys.chooseEngineServerAlias(keyType, issuers, engine)
                : super.chooseEngineServerAlias(keyType, issuers, engine);
    }

    private boolean wantsPublic(SSLEngine engine) {
        if (NodeTls.PEER_PROTOCOL.equals(engine.getHandshakeApplicationProtocol())) {
            return false;
        }
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
            for (var name : session.getRequestedServerNames()) {
                if (name instanceof SNIHostName host) {
                    return Certificates.names(publicCertificate, host.getAsciiName())
                            || !Certificates.names(nodeCertificate, host.getAsciiName());
                }
            }
        }
        // A client that connects to an IP address sends no name.
        return !Certificates.addresses(publicCertificate).isEmpty()
                || Certificates.addresses(nodeCertificate).isEmpty();
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return PUBLIC.equals(alias) ? publicKeys.getCertificateChain(alias) : super.getCertificateChain(alias);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return PUBLIC.equals(alias) ? publicKeys.getPrivateKey(alias) : super.getPrivateKey(alias);
    }
}
