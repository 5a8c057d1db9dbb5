package dev.parley.http.message;

import dev.parley.coordination.json.MalformedJson;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.TextEncoding;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads the JSON bodies of requests with {@link StrictJson}, and turns its complaints into problems. */
public final class JsonReader {

    /** Text such as {@code blue}, {@code 15s} or {@code 10.0.0.1}, which is no attempt at a JSON number, string, array or object. */
    private static final Pattern BARE_TEXT =
            Pattern.compile("[\\s\\uFEFF]*+(?!-?[1-9]\\d*+(\\.\\d++)?([eE][-+]?\\d++)?\\s*+$)[^\"\\[{\\x00]++");

    private JsonReader() {}

    /** @throws Problem when the bytes are not one well-formed JSON value, of any kind */
    public static JsonNode read(Bytes json) {
        return read(json.unsafeArray(), 0, json.size());
    }

    /** As {@link #read(Bytes)}. */
    static JsonNode read(byte[] body, int start, int length) {
        try {
            return StrictJson.read(body, start, length);
        } catch (MalformedJson malformed) {
            throw problem(malformed);
        }
    }

    public static Problem problem(MalformedJson malformed) {
        return malformed
                .pointer()
                .map(pointer -> Problem.field(pointer, malformed.sentence()))
                .orElseGet(() -> Problem.of(ProblemType.MALFORMED_JSON, malformed.sentence()));
    }

    /** @throws Problem when the request names another content type than JSON */
    public static void requireJsonType(Request request) {
        String type = request.mediaType();
        switch (type) {
            case "", "application/json", Request.CURLS_DEFAULT -> {}
            default ->
                throw Problem.of(
                        ProblemType.UNSUPPORTED_TYPE,
                        "Content-Type",
                        "The body must be application/json; it was sent as " + type + ".");
        }
    }

    /** A body that is any JSON value, without the spaces between its parts. */
    public static Bytes compact(Request request, Bytes content, int bytesMax) {
        JsonNode value = readValue(content);
        requireJsonType(request);
        return limited(Bytes.utf8(value.toString()), bytesMax);
    }

    /** A body that is any JSON value, as it was written, but always in UTF-8 without a byte order mark. */
    public static Bytes written(Request request, Bytes content, int bytesMax) {
        Bytes json = written(content, bytesMax);
        requireJsonType(request);
        return json;
    }

    static Bytes written(Bytes content, int bytesMax) {
        readValue(content);
        byte[] bytes = content.unsafeArray();
        return StrictJson.isPlain(bytes, 0, bytes.length)
                ? content
                : limited(Bytes.utf8(StrictJson.decoded(bytes)), bytesMax);
    }

    /** Reads a body that may be a string, whose quotes are easily forgotten or removed by a shell. */
    private static JsonNode readValue(Bytes content) {
        try {
            return read(content);
        } catch (Problem malformed) {
            if (TextEncoding.isUtf8(content.unsafeArray(), 0, content.size())
                    && BARE_TEXT.matcher(content.utf8()).matches()) {
                throw Problem.of(
                        malformed.type(),
                        "The value must be JSON, so a string needs double quotes. In a shell, write '\"text\"'.");
            }
            throw malformed;
        }
    }

    /** The same value may have more bytes in UTF-8 than it had in the body. */
    public static Bytes limited(Bytes json, int bytesMax) {
        if (json.size() > bytesMax) {
            throw Problem.of(ProblemType.BODY_TOO_LARGE, "The value must be at most " + bytesMax + " bytes as UTF-8.");
        }
        return json;
    }

    /** As {@link StrictJson#stored}. */
    public static JsonNode stored(Bytes json) {
        try {
            return StrictJson.stored(json);
        } catch (MalformedJson malformed) {
            throw problem(malformed);
        }
    }
}
