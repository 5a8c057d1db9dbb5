package dev.parley.coordination.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Keys and certificates as Java's TLS takes them. */
final class Stores {
    private static final char[] NO_PASSWORD = new char[0];

    private Stores() {}

    /** Accepts whom one of the authorities signed. */
    static X509ExtendedTrustManager trust(List<X509Certificate> authorities) throws GeneralSecurityException {
        KeyStore store = empty();
        for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return first(factory.getTrustManagers(), X509ExtendedTrustManager.class);
    }

    /** @param alias differs between the key managers of one context */
    static X509ExtendedKeyManager keys(String alias, Credentials credentials) throws GeneralSecurityException {
        KeyStore store = holding(alias, credentials);
        // That of PKIX would decrypt the key from the store for each handshake, which takes 3 ms.
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, NO_PASSWORD);
        return first(factory.getKeyManagers(), X509ExtendedKeyManager.class);
    }

    static byte[] encode(Credentials credentials) {
        try {
            var out = new ByteArrayOutputStream();
            holding("self", credentials).store(out, NO_PASSWORD);
            return out.toByteArray();
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException("cannot encode a loaded private key", impossible);
        }
    }

    private static KeyStore holding(String alias, Credentials credentials) throws GeneralSecurityException {
        KeyStore store = empty();
        store.setKeyEntry(
                alias, credentials.key(), NO_PASSWORD, credentials.chain().toArray(X509Certificate[]::new));
        return store;
    }

    /** Not PKCS #12, which would spend time on deriving a key from the empty password. */
    private static KeyStore empty() throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        try {
            store.load(null, null);
        } catch (IOException impossible) {
            throw new GeneralSecurityException(impossible);
        }
        return store;
    }

    private static <T> T first(Object[] managers, Class<T> kind) {
        return Arrays.stream(managers)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst()
                .orElseThrow();
    }
}
