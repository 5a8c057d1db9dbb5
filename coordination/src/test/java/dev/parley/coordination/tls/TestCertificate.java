package dev.parley.coordination.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A certificate and its key, made for a test. It became valid a month ago and expires the given number of days from {@link #NOW}. */
public record TestCertificate(String name, KeyPair keys, X509Certificate certificate) {
    public static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private static final AtomicLong SERIALS = new AtomicLong();

    /** What a certificate may be used for. */
    public enum Usage {
        AUTHORITY(),
        NODE(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
        SERVER(KeyPurposeId.id_kp_serverAuth),
        CLIENT(KeyPurposeId.id_kp_clientAuth);

        private final List<KeyPurposeId> purposes;

        Usage(KeyPurposeId... purposes) {
            this.purposes = List.of(purposes);
        }
    }

    public static TestCertificate root(String name, int days) throws Exception {
        KeyPair keys = newKeys();
        return new TestCertificate(name, keys, null).sign(name, keys, Usage.AUTHORITY, days);
    }

    private static KeyPair newKeys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    public TestCertificate issue(String subject, Usage usage, int days, String... hosts) throws Exception {
        return sign(subject, newKeys(), usage, days, hosts);
    }

    public TestCertificate sign(String subject, KeyPair subjectKeys, Usage usage, int days, String... hosts)
            throws Exception {
        var builder = new JcaX509v3CertificateBuilder(
                new X500Name("CN=" + name),
                BigInteger.valueOf(SERIALS.incrementAndGet()),
                Date.from(NOW.minus(Duration.ofDays(30))),
                Date.from(NOW.plus(Duration.ofDays(days))),
                new X500Name("CN=" + subject),
                subjectKeys.getPublic());
        if (usage == Usage.AUTHORITY) {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        } else {
            builder.addExtension(
                    Extension.extendedKeyUsage,
                    false,
                    new ExtendedKeyUsage(usage.purposes.toArray(KeyPurposeId[]::new)));
        }
        if (hosts.length > 0) {
            GeneralName[] names = Stream.of(hosts)
                    .map(host -> new GeneralName(
                            IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                    .toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
        return new TestCertificate(
                subject, subjectKeys, new JcaX509CertificateConverter().getCertificate(builder.build(signer)));
    }

    public String pem() {
        return Credentials.pem(List.of(certificate));
    }

    public String keyPem() {
        return Pem.block("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** Writes the certificate and the key into one file. */
    public Path writeWithKey(Path file) throws IOException {
        return Files.writeString(file, pem() + keyPem());
    }
}
