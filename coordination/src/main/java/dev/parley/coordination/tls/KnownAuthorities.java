package dev.parley.coordination.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/** The authorities of clients and of nodes, as one reading of a node's certificates has them. Any thread. */
public final class KnownAuthorities {
    private final NodeCertificates source;
    private final X509TrustManager trust;

    /** @param source that a node has in use, and so has found usable */
    public KnownAuthorities(NodeCertificates source) {
        this.source = source;
        try {
            this.trust =
                    Stores.trust(Stream.concat(source.nodeAuthorities().stream(), source.clientAuthorities().stream())
                            .toList());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("authorities that are in use cannot be used", impossible);
        }
    }

    public boolean areThoseOf(NodeCertificates certificates) {
        return source.equals(certificates);
    }

    /** Whether one of them signed this certificate of a client, and it is valid now. */
    public boolean haveSigned(X509Certificate[] chain) {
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
