package dev.parley.coordination.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.parley.coordination.text.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A file with certificates, private keys or both, in PEM, DER, PKCS #7 or PKCS #12. The content decides the format, never the name.
 *
 * <p>Bouncy Castle decodes the containers. The results are the JDK's own certificates and keys, and Bouncy Castle's security provider is
 * never loaded, because loading it would slow down every start. The message of every exception begins with the name of the file.
 */
public final class TlsFile {
    /** The CA bundle of an operating system has about 200 KiB. */
    private static final int BYTES_MAX = 4 << 20;

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PKCS12 = "PKCS12";
    private static final Set<String> CERTIFICATE_LABELS =
            Set.of(CERTIFICATE, "X509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7", "CMS");
    private static final byte DER_SEQUENCE = 0x30;
    private static final byte INDEFINITE_LENGTH = (byte) 0x80;

    private final String name;
    private final List<PemObject> blocks;
    private final Optional<String> password;

    private TlsFile(String name, List<PemObject> blocks, Optional<String> password) {
        this.name = name;
        this.blocks = blocks;
        this.password = password;
    }

    /** @param password for encrypted content */
    public static TlsFile read(Path file, Optional<String> password) throws IOException, GeneralSecurityException {
        return parse(file.toString(), bytesOf(file), password);
    }

    static byte[] bytesOf(Path file) throws IOException, GeneralSecurityException {
        if (Files.isDirectory(file)) {
            throw new GeneralSecurityException(file + " is a directory, not a file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(BYTES_MAX + 1);
            if (content.length > BYTES_MAX) {
                throw new GeneralSecurityException(file + " is larger than " + (BYTES_MAX >> 20) + " MiB");
            }
            return content;
        }
    }

    /** @param name of the file, for messages */
    public static TlsFile parse(String name, byte[] content, Optional<String> password)
            throws GeneralSecurityException {
        boolean isDer = content.length > 0
                && content[0] == DER_SEQUENCE
                && !new String(content, ISO_8859_1).contains("-----BEGIN ");
        try {
            return new TlsFile(name, isDer ? derBlocks(content) : Pem.blocks(pemText(name, content)), password);
        } catch (IOException | RuntimeException damaged) {
            // Bouncy Castle reports malformed input with several kinds of unchecked exceptions.
            throw new GeneralSecurityException(
                    name + " is damaged or incomplete " + (isDer ? "DER: " : "PEM: ") + damaged.getMessage(), damaged);
        }
    }

    private static String pemText(String name, byte[] content) throws GeneralSecurityException {
        return UserText.decode(
                name, content, cause -> new GeneralSecurityException(name + " is not PEM, DER or PKCS #12: " + cause));
    }

    /** Gives each DER value the label that PEM would give it. */
    private static List<PemObject> derBlocks(byte[] content) throws IOException {
        List<PemObject> found = new ArrayList<>();
        try (var in = new ASN1InputStream(content)) {
            for (ASN1Primitive value = in.readObject(); value != null; value = in.readObject()) {
                found.add(new PemObject(labelOf(ASN1Sequence.getInstance(value)), value.getEncoded(ASN1Encoding.DL)));
            }
        }
        return found;
    }

    private static String labelOf(ASN1Sequence value) {
        boolean secondIsOctets = value.getObjectAt(1) instanceof ASN1OctetString;
        if (!(value.getObjectAt(0) instanceof ASN1Integer version)) {
            return secondIsOctets ? PrivateKeys.ENCRYPTED : CERTIFICATE;
        }
        if (secondIsOctets) {
            return PrivateKeys.SEC1;
        }
        if (value.getObjectAt(1) instanceof ASN1Integer) {
            return PrivateKeys.PKCS1;
        }
        return version.hasValue(3) ? PKCS12 : PrivateKeys.PKCS8;
    }

    /** Whether the file has nothing but blanks, comments or other text. */
    boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Returns at least one certificate, without duplicates, in the order of the file. */
    public List<X509Certificate> certificates() throws GeneralSecurityException {
        Set<Certificate> found = new LinkedHashSet<>();
        for (PemObject block : blocks) {
            if (CERTIFICATE_LABELS.contains(block.getType())) {
                found.addAll(certificatesIn(block));
            } else if (block.getType().equals(PKCS12)) {
                KeyStore store = open(block);
                for (String alias : Collections.list(store.aliases())) {
                    Certificate[] chain = store.getCertificateChain(alias);
                    Collections.addAll(found, chain == null ? new Certificate[0] : chain);
                    Optional.ofNullable(store.getCertificate(alias)).ifPresent(found::add);
                }
            }
        }
        if (found.isEmpty()) {
            throw lacks("certificate");
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    private List<Certificate> certificatesIn(PemObject block) throws GeneralSecurityException {
        try {
            byte[] der = block.getContent();
            if (der.length < 2 || der[0] != DER_SEQUENCE) {
                throw new IOException("it is not an ASN.1 sequence");
            }
            if (der[1] == INDEFINITE_LENGTH) {
                // The JDK would follow nested values of indefinite length until its stack overflows.
                der = ASN1Primitive.fromByteArray(der).getEncoded(ASN1Encoding.DL);
            }
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            var in = new ByteArrayInputStream(der);
            // OpenSSL appends its trust settings to a trusted certificate.
            return block.getType().startsWith("TRUSTED")
                    ? List.of(factory.generateCertificate(in))
                    : List.copyOf(factory.generateCertificates(in));
        } catch (GeneralSecurityException | IOException | RuntimeException damaged) {
            throw new GeneralSecurityException(
                    name + " has a certificate that cannot be read: " + damaged.getMessage(), damaged);
        }
    }

    /** Returns the only private key. Copies of one key count as one. */
    public PrivateKey key() throws GeneralSecurityException {
        Set<PrivateKey> found = new LinkedHashSet<>();
        for (PemObject block : blocks) {
            if (block.getType().endsWith(PrivateKeys.PKCS8)) {
                try {
                    found.add(PrivateKeys.decode(block, password));
                } catch (GeneralSecurityException unusable) {
                    throw new GeneralSecurityException(name + " " + unusable.getMessage(), unusable);
                }
            } else if (block.getType().equals(PKCS12)) {
                found.addAll(keysIn(open(block)));
            }
            if (found.size() > 1) {
                throw new GeneralSecurityException(name + " has several private keys; keep only one");
            }
        }
        return found.stream().findFirst().orElseThrow(() -> lacks("private key"));
    }

    private List<PrivateKey> keysIn(KeyStore store) throws GeneralSecurityException {
        List<PrivateKey> keys = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password.orElse("").toCharArray()) instanceof PrivateKey key) {
                    keys.add(key);
                }
            }
        } catch (GeneralSecurityException | RuntimeException unusable) {
            throw new GeneralSecurityException(name + " " + PrivateKeys.passwordProblem(password), unusable);
        }
        return keys;
    }

    private KeyStore open(PemObject block) throws GeneralSecurityException {
        try {
            KeyStore store = KeyStore.getInstance(PKCS12);
            store.load(
                    new ByteArrayInputStream(block.getContent()),
                    password.orElse("").toCharArray());
            return store;
        } catch (GeneralSecurityException | IOException | RuntimeException unusable) {
            String reason = unusable.getCause() instanceof UnrecoverableKeyException
                    ? PrivateKeys.passwordProblem(password)
                    : "is a PKCS #12 file that cannot be read: " + unusable.getMessage();
            throw new GeneralSecurityException(name + " " + reason, unusable);
        }
    }

    /** Names what the file has instead, since the usual mistake is to confuse two files. */
    private GeneralSecurityException lacks(String wanted) {
        List<String> labels =
                blocks.stream().map(PemObject::getType).distinct().limit(5).toList();
        return new GeneralSecurityException(name + " has no " + wanted
                + (labels.isEmpty() ? " in PEM, DER or PKCS #12 format" : ", only " + String.join(" and ", labels)));
    }
}
