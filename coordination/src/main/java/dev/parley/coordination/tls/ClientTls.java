package dev.parley.coordination.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS of a program that sends requests to nodes. */
public final class ClientTls {
    private ClientTls() {}

    /** As the other method, for one CA file and a certificate file that includes its key. */
    public static SSLContext context(Optional<Path> authorities, Optional<Path> certificate, Instant now)
            throws IOException, GeneralSecurityException {
        return context(authorities.stream().toList(), certificate.map(CredentialFiles::of), now);
    }

    /**
     * @param authorities files with the certificates to trust; empty: those that Java trusts
     * @param certificate for servers that ask for one
     * @throws GeneralSecurityException when a file cannot be used; the message names it
     */
    public static SSLContext context(List<Path> authorities, Optional<CredentialFiles> certificate, Instant now)
            throws IOException, GeneralSecurityException {
        Optional<String> password = certificate.isPresent() ? certificate.get().readPassword() : Optional.empty();
        List<X509Certificate> trusted = new ArrayList<>();
        for (Path file : authorities) {
            trusted.addAll(TlsFile.read(file, password).certificates());
        }
        TrustManager @Nullable [] trust = trusted.isEmpty() ? null : new TrustManager[] {Stores.trust(trusted)};
        KeyManager @Nullable [] keys = null;
        if (certificate.isPresent()) {
            keys = new KeyManager[] {Stores.keys("client", certificate.get().read(now))};
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, trust, null);
        return context;
    }
}
