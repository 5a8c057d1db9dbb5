package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.text.ParseException;
import java.util.Map;

/** Parses the JSON objects that identity providers produce. */
final class ProviderJson {
    private ProviderJson() {}

    /** Malformed UTF-8 is refused, because replacing it could make two different subjects equal (RFC 8725, section 3.7). */
    static Map<String, Object> parse(byte[] json) throws ParseException {
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString();
            String content = text.startsWith("\uFEFF") ? text.substring(1) : text;
            if (!content.stripLeading().startsWith("{")) { // Nimbus also accepts null and arrays of pairs
                throw new ParseException("not a JSON object", 0);
            }
            return JSONObjectUtils.parse(content);
        } catch (CharacterCodingException malformed) {
            throw new ParseException("not UTF-8", 0);
        }
    }
}
