package dev.parley.http.message;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.text.UserText;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.turns.Turns;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * Reads the JSON texts of clients. All of them are read here, so that the same encodings are taken and the same faults refused everywhere.
 */
public final class JsonReader {
    private static final int DEPTH_MAX = 32;

    /** Limit of names, values and brackets in one body, because their tree takes many times the memory of the text. */
    static final int TOKENS_MAX = 400_000;

    /** Parts of messages that are meant for who programs with the parser. */
    private static final Pattern PARSERS_ADVICE = Pattern.compile(
            ", from `[^`]*`|: enable `[^`]*` to allow| \\(not recognized as one since Feature [^)]*\\)");

    private static final Pattern UNRECOGNIZED_TOKEN = Pattern.compile("Unrecognized token ('.*'): was expecting .*");

    /** Text such as {@code blue}, {@code 15s} or {@code 10.0.0.1}, which is no attempt at a JSON number, string, array or object. */
    private static final Pattern BARE_TEXT =
            Pattern.compile("[\\s\\uFEFF]*+(?!-?[1-9]\\d*+(\\.\\d++)?([eE][-+]?\\d++)?\\s*+$)[^\"\\[{\\x00]++");

    public static final JsonFactory FACTORY = JsonLimits.factory()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxTokenCount(TOKENS_MAX)
                    .maxStringLength(JsonObject.BODY_BYTES_MAX)
                    .build())
            .build();

    private static final ObjectReader READER =
            ExactNumbers.mapper(FACTORY).build().reader();

    private JsonReader() {}

    /** @throws Problem when the bytes are not one well-formed JSON value, of any kind */
    public static JsonNode read(Bytes json) {
        return read(json.unsafeArray(), 0, json.size());
    }

    /** As {@link #read(Bytes)}. */
    static JsonNode read(byte[] body, int start, int length) {
        Turns.takeIfLarge(length);
        JsonNode node = isPlain(body, start, length)
                ? tree(() -> READER.readTree(body, start, length))
                : tree(() -> READER.readTree(decoded(Arrays.copyOfRange(body, start, start + length))));
        cutText(node).ifPresent(pointer -> {
            throw Problem.field(
                    pointer,
                    "The string contains an unpaired surrogate. It may have been truncated in the"
                            + " middle of a character, such as an emoji.");
        });
        return node;
    }

    /** Whether decoding would change nothing, as for nearly every body. The parser then reads the bytes, which saves copying them. */
    private static boolean isPlain(byte[] body, int start, int length) {
        for (int i = start; i < start + length; i++) {
            if (body[i] == 0) {
                return false;
            }
        }
        return (length == 0 || body[start] > 0) && TextEncoding.isUtf8(body, start, length);
    }

    private static String decoded(byte[] body) {
        return UserText.decode(
                "the body",
                body,
                cause -> Problem.of(ProblemType.MALFORMED_JSON, "The JSON cannot be read: " + cause + "."));
    }

    private static JsonNode tree(Supplier<JsonNode> parsing) {
        try {
            JsonNode node = parsing.get();
            if (node == null || node.isMissingNode()) {
                throw Problem.of(ProblemType.MALFORMED_JSON, "The body must be JSON.");
            }
            return node;
        } catch (MismatchedInputException trailing) {
            throw Problem.of(ProblemType.MALFORMED_JSON, "There is unexpected content after the JSON value.");
        } catch (JacksonIOException malformed) {
            throw Problem.of(ProblemType.MALFORMED_JSON, "The body is not well-formed UTF-8.");
        } catch (JacksonException malformed) {
            throw Problem.of(ProblemType.MALFORMED_JSON, sentence(malformed));
        }
    }

    /** The pointer to the first text, or the object with the first name, that no encoding can hold; mostly there is none. */
    private static Optional<String> cutText(JsonNode node) {
        if (node.isString()) {
            return TextEncoding.isWellFormed(node.stringValue()) ? Optional.empty() : Optional.of("");
        }
        if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                Optional<String> below = cutText(node.get(i));
                if (below.isPresent()) {
                    return Optional.of("/" + i + below.get());
                }
            }
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            if (!TextEncoding.isWellFormed(field.getKey())) {
                return Optional.of("");
            }
            Optional<String> below = cutText(field.getValue());
            if (below.isPresent()) {
                return Optional.of(pointer("", field.getKey()) + below.get());
            }
        }
        return Optional.empty();
    }

    /** What is wrong and where, without the names of the parser's classes. */
    private static String sentence(JacksonException malformed) {
        String line = ParserMessage.of(malformed).lines().findFirst().orElse("The JSON is malformed");
        int inside = line.indexOf(" (start marker at ");
        String what = PARSERS_ADVICE
                .matcher(inside < 0 ? line : line.substring(0, inside))
                .replaceAll("");
        TokenStreamLocation at = malformed.getLocation();
        String where = at == null || at.getLineNr() < 0
                ? ""
                : " (line " + at.getLineNr() + ", column " + at.getColumnNr() + ")";
        Matcher token = UNRECOGNIZED_TOKEN.matcher(what);
        if (token.matches()) {
            return token.group(1) + " is not a JSON value" + where + "; a string needs double quotes.";
        }
        return (what.endsWith(".") ? what.substring(0, what.length() - 1) : what) + where + ".";
    }

    /** The JSON pointer to a field of an object that has a pointer. */
    static String pointer(String object, String field) {
        return object + "/" + field.replace("~", "~0").replace("/", "~1");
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
        return isPlain(bytes, 0, bytes.length) ? content : limited(Bytes.utf8(decoded(bytes)), bytesMax);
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
    private static Bytes limited(Bytes json, int bytesMax) {
        if (json.size() > bytesMax) {
            throw Problem.of(ProblemType.BODY_TOO_LARGE, "The value must be at most " + bytesMax + " bytes as UTF-8.");
        }
        return json;
    }

    /** A value that is in the store. Former builds took texts that are refused today, see {@link #read(Bytes)}. */
    public static JsonNode stored(Bytes json) {
        return tree(() -> READER.readTree(json.unsafeArray()));
    }
}
