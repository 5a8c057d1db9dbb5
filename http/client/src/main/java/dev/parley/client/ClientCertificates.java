package dev.parley.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The TLS files of a client. Each is empty where there is none.
 *
 * @param authorities whose nodes are trusted; empty: those that Java trusts
 * @param key empty: it is in the file of the certificate
 */
record ClientCertificates(
        Optional<Path> authorities, Optional<Path> certificate, Optional<Path> key, Optional<Path> password) {
    static final ClientCertificates NONE =
            new ClientCertificates(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final int BYTES_MAX = 4 << 20;

    /** Returns a value that changes when one of the files does, also when a symbolic link is switched. */
    List<String> version() {
        return Stream.of(authorities, certificate, key, password)
                .flatMap(Optional::stream)
                .map(ClientCertificates::version)
                .toList();
    }

    private static String version(Path file) {
        try {
            var attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    /**
     * @return empty when there is neither a CA nor a certificate
     * @throws IllegalArgumentException when a file cannot be used
     */
    Optional<SSLContext> context() {
        if (authorities.isEmpty() && certificate.isEmpty()) {
            return Optional.empty();
        }
        try {
            TrustManager @Nullable [] trust = authorities.isPresent() ? trust(authorities.get()) : null;
            KeyManager @Nullable [] keys = certificate.isPresent() ? keys(certificate.get()) : null;
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return Optional.of(context);
        } catch (GeneralSecurityException | IOException refused) {
            throw new IllegalArgumentException(
                    certificate.or(() -> authorities).orElseThrow() + " cannot be used: " + refused.getMessage(),
                    refused);
        }
    }

    private TrustManager[] trust(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = empty();
        for (Certificate authority : read(file).certificates()) {
            store.setCertificateEntry("authority" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private KeyManager[] keys(Path file) throws GeneralSecurityException, IOException {
        PrivateKey privateKey = read(key.orElse(file)).key();
        List<X509Certificate> chain = chain(privateKey, read(file).certificates());
        KeyStore store = empty();
        store.setKeyEntry("client", privateKey, new char[0], chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    /** Returns the certificate of the key, followed by its valid issuers. The others are left out. */
    static List<X509Certificate> chain(PrivateKey key, List<X509Certificate> all) throws GeneralSecurityException {
        Comparator<X509Certificate> usefulness =
                Comparator.comparing(ClientCertificates::isValid).thenComparing(X509Certificate::getNotAfter);
        Optional<X509Certificate> next =
                all.stream().filter(candidate -> belongTogether(key, candidate)).max(usefulness);
        if (next.isEmpty()) {
            throw new GeneralSecurityException("none of its certificates matches the private key");
        }
        List<X509Certificate> chain = new ArrayList<>();
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            next = all.stream()
                    .filter(issuer -> !chain.contains(issuer) && isValid(issuer) && isIssuedBy(last, issuer))
                    .filter(issuer -> !isIssuedBy(last, last))
                    .max(usefulness);
        }
        return chain;
    }

    private static boolean belongTogether(PrivateKey key, X509Certificate certificate) {
        if (key instanceof RSAKey rsa) {
            return certificate.getPublicKey() instanceof RSAKey other
                    && rsa.getModulus().equals(other.getModulus());
        }
        try {
            Signature signature =
                    Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException | RuntimeException otherKind) {
            return false;
        }
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())
                && passes(() -> certificate.verify(issuer.getPublicKey()));
    }

    private static boolean isValid(X509Certificate certificate) {
        return passes(certificate::checkValidity);
    }

    private interface Check {
        void run() throws GeneralSecurityException;
    }

    private static boolean passes(Check check) {
        try {
            check.run();
            return true;
        } catch (GeneralSecurityException failed) {
            return false;
        }
    }

    private CertificateFile read(Path file) {
        return new CertificateFile(file.toString(), bytesOf(file), password.map(ClientCertificates::firstLine));
    }

    static String firstLine(Path file) {
        return CredentialText.decode(file.toString(), bytesOf(file), IllegalArgumentException::new)
                .lines()
                .findFirst()
                .orElse("");
    }

    private static byte[] bytesOf(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(BYTES_MAX + 1);
            if (content.length > BYTES_MAX) {
                throw new IllegalArgumentException(file + " cannot be used: it is larger than 4 MiB");
            }
            return content;
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(file + " cannot be used: " + unreadable, unreadable);
        }
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
