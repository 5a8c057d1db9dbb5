package dev.parley.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.function.Function;

/** Decodes a file with a token, a password or PEM by the rules of the nodes: UTF-8, or UTF-16 with a byte order mark, and no NULs. */
final class CredentialText {
    private CredentialText() {}

    /** @param refusal makes the exception from a message that names the file, the cause and the remedy */
    static String decode(String file, byte[] content, Function<String, RuntimeException> refusal) {
        // The JDK has no decoder for both encodings.
        char mark = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
        Charset charset = mark == 0xFEFF || mark == 0xFFFE ? UTF_16 : UTF_8;
        String cause;
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
            if (!text.contains("\0")) {
                return text.startsWith("\uFEFF") ? text.substring(1) : text;
            }
            cause = "it contains a NUL character";
        } catch (CharacterCodingException malformed) {
            cause = "it is neither UTF-8 nor UTF-16 with a byte order mark";
        }
        throw refusal.apply(file + " cannot be used: " + cause + "; save the file as UTF-8");
    }
}
