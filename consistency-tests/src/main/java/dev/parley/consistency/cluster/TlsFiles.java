package dev.parley.consistency.cluster;

import dev.parley.consistency.text.InputText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads a client's PEM files. The suite cannot use the reader of Parley's client, because it must not depend on the product. */
final class TlsFiles {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");
    private static final int BYTES_MAX = 4 << 20;

    private TlsFiles() {}

    /**
     * @param caFile without it, the context trusts what Java trusts
     * @param time at which certificates must be valid, if not now
     * @throws ClusterException if a file cannot be used
     */
    static SSLContext context(Optional<Path> caFile, Optional<Instant> time, Optional<ClientKeyFiles> identity) {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    identity.isPresent() ? identity.get().keyManagers() : null,
                    caFile.isPresent() ? trust(caFile.get(), time).getTrustManagers() : null,
                    null);
            return tls;
        } catch (IOException | GeneralSecurityException unusable) {
            throw new ClusterException("the certificates cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    private static TrustManagerFactory trust(Path caFile, Optional<Instant> time)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = emptyStore();
        for (Certificate authority : certificates(caFile)) {
            trusted.setCertificateEntry("ca" + trusted.size(), authority);
        }
        var checks = new PKIXBuilderParameters(trusted, null);
        checks.setRevocationEnabled(false);
        time.map(Date::from).ifPresent(checks::setDate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(new CertPathTrustManagerParameters(checks));
        return trust;
    }

    static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }

    static List<Certificate> certificates(Path file) throws GeneralSecurityException {
        List<Certificate> certificates = new ArrayList<>();
        for (byte[] encoded : blocks(file, "CERTIFICATE")) {
            certificates.add(
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
        }
        if (certificates.isEmpty()) {
            throw new ClusterException(file + " contains no certificate in PEM format");
        }
        return certificates;
    }

    static List<byte[]> blocks(Path file, String label) {
        try {
            return BLOCK.matcher(text(file))
                    .results()
                    .filter(block -> block.group(1).equals(label))
                    .map(block -> Base64.getMimeDecoder().decode(block.group(2)))
                    .toList();
        } catch (IllegalArgumentException damaged) {
            throw new ClusterException(file + " contains a damaged block " + label, damaged);
        }
    }

    static String text(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return InputText.decode(in.readNBytes(BYTES_MAX));
        } catch (InputText.Undecodable undecodable) {
            throw new ClusterException(
                    file + " must be text, such as PEM, but " + undecodable.getMessage(), undecodable);
        } catch (IOException unreadable) {
            throw new ClusterException(
                    "the file " + file + (Files.exists(file) ? " cannot be read" : " does not exist"), unreadable);
        }
    }
}
