package dev.parley.coordination.tls;

import dev.parley.coordination.text.UserText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Where a certificate and its key are.
 *
 * @param certificate has the certificate and its issuers, in any order
 * @param key may be the same file
 * @param password has the password of an encrypted key in its first line
 */
public record CredentialFiles(Path certificate, Path key, Optional<Path> password) {
    /** One file with the certificate and an unencrypted key. */
    public static CredentialFiles of(Path file) {
        return new CredentialFiles(file, file, Optional.empty());
    }

    /**
     * The files as read.
     *
     * @param all certificates of the file, including those that the chain does not use
     */
    record Content(Credentials credentials, List<X509Certificate> all) {}

    /**
     * Finds the certificate of the key, and builds its chain. The certificate itself may be expired.
     *
     * @throws GeneralSecurityException when something is missing or damaged; the message names the file
     */
    public Credentials read(Instant now) throws IOException, GeneralSecurityException {
        return read(List.of(), now).credentials();
    }

    /** @param authorities where the chain should end, if there is a choice */
    Content read(List<X509Certificate> authorities, Instant now) throws IOException, GeneralSecurityException {
        Optional<String> secret = readPassword();
        TlsFile certificates = TlsFile.read(certificate, secret);
        List<X509Certificate> all = certificates.certificates();
        PrivateKey privateKey = (key.equals(certificate) ? certificates : TlsFile.read(key, secret)).key();
        List<X509Certificate> matching;
        try {
            matching = PrivateKeys.certificatesOf(privateKey, all);
        } catch (GeneralSecurityException unusable) {
            throw new GeneralSecurityException(key + " " + unusable.getMessage(), unusable);
        }
        X509Certificate leaf = matching.stream()
                .max(Certificates.byUsefulness(now))
                .orElseThrow(() -> new GeneralSecurityException(
                        key + " contains a key that does not match any certificate in " + certificate));
        return new Content(new Credentials(privateKey, Certificates.chain(leaf, all, authorities, now)), all);
    }

    Optional<String> readPassword() throws IOException, GeneralSecurityException {
        return password.isPresent() ? Optional.of(firstLine(password.get())) : Optional.empty();
    }

    private static String firstLine(Path file) throws IOException, GeneralSecurityException {
        String text = UserText.decode(file.toString(), TlsFile.bytesOf(file), GeneralSecurityException::new);
        return text.lines().findFirst().orElse("");
    }
}
