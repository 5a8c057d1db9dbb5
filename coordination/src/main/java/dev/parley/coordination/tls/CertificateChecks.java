package dev.parley.coordination.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks a node's own certificates as its peers and clients will.
 *
 * <p>A certificate that no other node would accept is always refused. A certificate that only some clients would reject gets a
 * {@linkplain #warnings warning} at startup, because the node has nothing better to use. At a renewal the node does have something better,
 * so it refuses a certificate that is {@linkplain #regression worse} than the current one.
 */
public final class CertificateChecks {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int RSA_BITS_MIN = 2_048;

    private CertificateChecks() {}

    static void requireNode(
            NodeTlsFiles files, CredentialFiles.Content self, List<X509Certificate> authorities, Instant now)
            throws GeneralSecurityException {
        Path file = files.self().certificate();
        List<X509Certificate> chain = self.credentials().chain();
        requireValidServer(file, chain.getFirst(), now);
        if (!allows(chain.getFirst(), CLIENT_AUTH)) {
            throw new GeneralSecurityException(file + " lacks the extended key usage clientAuth, which a node needs to"
                    + " connect to other nodes; set it as tls.public-cert-file, and give the node a certificate of"
                    + " its own, for example from parley cert create");
        }
        try {
            var others = Stores.trust(authorities);
            others.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            others.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (GeneralSecurityException refused) {
            X509Certificate last = chain.getLast();
            boolean reachesAuthority = chain.stream().anyMatch(link -> Certificates.issuer(link, authorities, now)
                    .isPresent());
            String reason = reachesAuthority
                    ? refused.getMessage()
                    : invalidIssuer(last, self.all(), now)
                            .orElse("its issuer " + last.getIssuerX500Principal() + " is not in that file");
            throw new GeneralSecurityException(
                    file + " would be refused by the other nodes, which trust "
                            + files.nodeAuthorities().getFileName() + ": " + reason,
                    refused);
        }
    }

    /** The clients' CAs are unknown here, so only the direct issuer is certain to be needed. */
    static void requireServer(Path file, CredentialFiles.Content content, Instant now) throws GeneralSecurityException {
        X509Certificate certificate = content.credentials().certificate();
        requireValidServer(file, certificate, now);
        Optional<String> reason = invalidIssuer(certificate, content.all(), now);
        if (reason.isPresent()) {
            throw new GeneralSecurityException(file + " would be refused by clients: " + reason.get());
        }
    }

    private static void requireValidServer(Path file, X509Certificate certificate, Instant now)
            throws GeneralSecurityException {
        Optional<String> invalidity = Certificates.invalidity(certificate, now);
        if (invalidity.isPresent()) {
            throw new GeneralSecurityException(file + " " + invalidity.get());
        }
        if (!isForServer(certificate)) {
            throw new GeneralSecurityException(
                    file + " lacks the extended key usage serverAuth, so it can only be used as a client certificate");
        }
    }

    static boolean isForServer(X509Certificate certificate) {
        return allows(certificate, SERVER_AUTH);
    }

    private static boolean allows(X509Certificate certificate, String usage) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (GeneralSecurityException damaged) {
            return false;
        }
    }

    private static Optional<String> invalidIssuer(X509Certificate certificate, List<X509Certificate> all, Instant now) {
        return Certificates.issuer(certificate, all, now).flatMap(issuer -> Certificates.invalidity(issuer, now)
                .map(reason -> "its issuer " + issuer.getSubjectX500Principal() + " " + reason));
    }

    /**
     * Returns a sentence for each reason why some peer or client will reject these certificates.
     *
     * @param host at which the other nodes reach this one
     */
    public static List<String> warnings(NodeTlsFiles files, NodeCertificates certificates, String host, Instant now) {
        List<String> warnings = new ArrayList<>();
        X509Certificate self = certificates.self().certificate();
        if (!Certificates.names(self, host)) {
            warnings.add(omits(files.self().certificate(), self, host));
        }
        warnings.addAll(weaknesses(files, certificates, now));
        return warnings;
    }

    private static List<String> weaknesses(NodeTlsFiles files, NodeCertificates certificates, Instant now) {
        List<String> found = new ArrayList<>(weaknesses(files.self().certificate(), certificates.trustPath(now), now));
        certificates
                .forClients()
                .ifPresent(credentials -> found.addAll(
                        weaknesses(files.forClients().orElseThrow().certificate(), credentials.chain(), now)));
        return found;
    }

    /** Java accepts all of this, but OpenSSL or Go does not. */
    private static List<String> weaknesses(Path file, List<X509Certificate> path, Instant now) {
        List<String> found = new ArrayList<>();
        if (Certificates.hosts(path.getFirst()).isEmpty()) {
            found.add(file + " has no subject alternative name, which browsers and etcd clients require");
        }
        for (X509Certificate link : path) {
            Certificates.invalidity(link, now)
                    .ifPresent(reason -> found.add(
                            file + " depends on the CA " + link.getSubjectX500Principal() + ", which " + reason));
            if (link.getPublicKey() instanceof RSAKey rsa && rsa.getModulus().bitLength() < RSA_BITS_MIN) {
                found.add(file + " depends on an RSA key of fewer than " + RSA_BITS_MIN
                        + " bits, which many clients reject");
            }
            String signature = link.getSigAlgName();
            if (signature.startsWith("SHA1") && !link.getIssuerX500Principal().equals(link.getSubjectX500Principal())) {
                found.add(file + " depends on a SHA-1 signature, which many clients reject");
            }
        }
        return found;
    }

    /**
     * Says why somebody who accepts the current certificates would reject the next ones. A flaw that both have is no reason, or the node
     * would keep its certificate until that expires.
     *
     * @param hosts at which the node is known to be reached
     */
    static Optional<String> regression(
            NodeTlsFiles files, NodeCertificates current, NodeCertificates next, List<String> hosts, Instant now) {
        List<String> known = weaknesses(files, current, now);
        return lostHost(files.self().certificate(), current.self(), next.self(), hosts)
                .or(() -> next.forClients()
                        .flatMap(renewed -> lostPublicHost(
                                files.forClients().orElseThrow().certificate(),
                                current.forClients().orElseThrow(),
                                renewed,
                                hosts)))
                .or(() -> weaknesses(files, next, now).stream()
                        .filter(weakness -> !known.contains(weakness))
                        .findFirst());
    }

    private static Optional<String> lostHost(Path file, Credentials current, Credentials next, List<String> hosts) {
        return hosts.stream()
                .filter(host -> Certificates.names(current.certificate(), host)
                        && !Certificates.names(next.certificate(), host))
                .map(host -> omits(file, next.certificate(), host))
                .findFirst();
    }

    /** The node may not know the names that its clients use, but a certificate that keeps none of them is for another server. */
    private static Optional<String> lostPublicHost(
            Path file, Credentials current, Credentials next, List<String> hosts) {
        List<String> former = Certificates.hosts(current.certificate());
        boolean keepsOne = Stream.concat(former.stream(), Certificates.hosts(next.certificate()).stream())
                .anyMatch(host -> Certificates.names(current.certificate(), host)
                        && Certificates.names(next.certificate(), host));
        return lostHost(file, current, next, keepsOne ? hosts : former);
    }

    private static String omits(Path file, X509Certificate certificate, String host) {
        List<String> named = Certificates.hosts(certificate);
        return file + " is not valid for this node's address " + host
                + (named.isEmpty() ? "" : "; it is valid for " + String.join(", ", named));
    }
}
