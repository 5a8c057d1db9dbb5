package dev.parley.coordination.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** The text form of keys and certificates, RFC 7468. */
public final class Pem {
    private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END) [A-Z0-9 #]{1,64}-----");

    /** How "-----BEGIN" starts in base64, which is how Kubernetes secrets and kubeconfig files store PEM. */
    private static final String BEGIN_IN_BASE64 = "LS0tLS1CRUdJTi";

    private static final int LINE_CHARS = 64;

    private Pem() {}

    /** Returns all blocks, and ignores the text around them, such as OpenSSL's bag attributes. */
    static List<PemObject> blocks(String text) throws IOException {
        List<PemObject> found = new ArrayList<>();
        try (var reader = new PemReader(new StringReader(normalize(text)))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                found.add(block);
            }
        }
        return found;
    }

    /** Undoes what editors, shells and templates do to PEM. The blocks are ASCII, so other characters, such as no-break spaces, are noise. */
    private static String normalize(String saved) {
        String text = saved.replaceAll("\\P{ASCII}", "").strip();
        if (text.startsWith(BEGIN_IN_BASE64)) {
            text = new String(Base64.getMimeDecoder().decode(text), ISO_8859_1);
        }
        String uncommented = text.replace("\\r", "")
                .replace("\\n", "\n")
                .lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
        // Two boundaries share a line after cat has joined files that lack a final newline.
        return BOUNDARY.matcher(uncommented).replaceAll("\n$0\n");
    }

    public static String block(String label, byte[] content) {
        String lines = Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }
}
