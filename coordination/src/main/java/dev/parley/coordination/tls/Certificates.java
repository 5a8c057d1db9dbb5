package dev.parley.coordination.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.util.IPAddress;

/** Questions about certificates: who issued them, when they are valid, and which hosts they name. */
final class Certificates {
    private static final int CHAIN_LENGTH_MAX = 10;

    private Certificates() {}

    static boolean isValid(X509Certificate certificate, Instant now) {
        return invalidity(certificate, now).isEmpty();
    }

    /** Says why the certificate is not valid now, such as "expired at ...". */
    static Optional<String> invalidity(X509Certificate certificate, Instant now) {
        Instant start = certificate.getNotBefore().toInstant();
        if (now.isBefore(start)) {
            return Optional.of("is not valid before " + start);
        }
        return now.isAfter(expiry(certificate)) ? Optional.of("expired at " + expiry(certificate)) : Optional.empty();
    }

    static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Sorts valid certificates last, and among them the one that lasts longest. */
    static Comparator<X509Certificate> byUsefulness(Instant now) {
        return Comparator.comparing((X509Certificate certificate) -> isValid(certificate, now))
                .thenComparing(Certificates::expiry);
    }

    /** Returns the most useful of the candidates that signed the certificate. */
    static Optional<X509Certificate> issuer(
            X509Certificate certificate, List<X509Certificate> candidates, Instant now) {
        return candidates.stream()
                .filter(candidate -> isIssuedBy(certificate, candidate))
                .max(byUsefulness(now));
    }

    /**
     * Returns the certificate and its issuers, as far as the candidates have valid ones.
     *
     * @param authorities decide between cross-signed versions of an issuer
     */
    static List<X509Certificate> chain(
            X509Certificate leaf, List<X509Certificate> candidates, List<X509Certificate> authorities, Instant now) {
        List<X509Certificate> chain = new ArrayList<>(List.of(leaf));
        while (chain.size() < CHAIN_LENGTH_MAX && !isIssuedBy(chain.getLast(), chain.getLast())) {
            Optional<X509Certificate> next = candidates.stream()
                    .filter(candidate -> !chain.contains(candidate) && isValid(candidate, now))
                    .filter(candidate -> isIssuedBy(chain.getLast(), candidate))
                    .max(Comparator.comparing((X509Certificate candidate) ->
                                    issuer(candidate, authorities, now).isPresent())
                            .thenComparing(Certificates::expiry));
            if (next.isEmpty()) {
                break;
            }
            chain.add(next.get());
        }
        return chain;
    }

    /** Whether the signatures of the chain lead to one of the authorities, whether or not a certificate has expired. */
    static boolean leadsTo(List<X509Certificate> chain, List<X509Certificate> authorities) {
        List<X509Certificate> rest = new ArrayList<>(chain);
        Optional<X509Certificate> next = rest.stream().findFirst();
        while (next.isPresent()) {
            X509Certificate certificate = next.get();
            if (authorities.contains(certificate)
                    || authorities.stream().anyMatch(authority -> isIssuedBy(certificate, authority))) {
                return true;
            }
            rest.remove(certificate);
            next = rest.stream()
                    .filter(issuer -> isIssuedBy(certificate, issuer))
                    .findFirst();
        }
        return false;
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException | RuntimeException otherKey) {
            return false;
        }
    }

    /** Empty unless the subject has exactly one common name. */
    static Optional<String> commonName(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        for (RDN part : X500Name.getInstance(
                        certificate.getSubjectX500Principal().getEncoded())
                .getRDNs()) {
            for (var attribute : part.getTypesAndValues()) {
                if (attribute.getType().equals(BCStyle.CN) && attribute.getValue() instanceof ASN1String text) {
                    names.add(text.getString());
                }
            }
        }
        return names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty();
    }

    /** The host names and IP addresses among the subject alternative names. */
    static List<String> hosts(X509Certificate certificate) {
        List<String> hosts = new ArrayList<>(alternativeNames(certificate, GeneralName.dNSName));
        hosts.addAll(addresses(certificate));
        return hosts;
    }

    static List<String> addresses(X509Certificate certificate) {
        return alternativeNames(certificate, GeneralName.iPAddress);
    }

    /** Whether Java's TLS client would accept the certificate for this host name or IP address. */
    static boolean names(X509Certificate certificate, String host) {
        String bare = host.replaceAll("^\\[|]$|\\.$", "").toLowerCase(Locale.ROOT);
        if (IPAddress.isValid(bare)) {
            var wanted = new GeneralName(GeneralName.iPAddress, bare);
            return addresses(certificate).stream()
                    .anyMatch(address -> IPAddress.isValid(address)
                            && wanted.equals(new GeneralName(GeneralName.iPAddress, address)));
        }
        List<String> names = alternativeNames(certificate, GeneralName.dNSName);
        String wildcard = bare.contains(".") ? "*" + bare.substring(bare.indexOf('.')) : bare;
        return (names.isEmpty() ? commonName(certificate).stream() : names.stream())
                .anyMatch(name -> name.equalsIgnoreCase(bare) || name.equalsIgnoreCase(wildcard));
    }

    private static List<String> alternativeNames(X509Certificate certificate, int type) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> name.getFirst().equals(type))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException damaged) {
            return List.of();
        }
    }
}
