package dev.parley.coordination.json;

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
public final class StrictJson {
    private static final int DEPTH_MAX = 32;

    /** Limit of names, values and brackets in one body, because their tree takes many times the memory of the text. */
    private static final int TOKENS_MAX = 400_000;

    /** The size of the largest body. */
    private static final int STRING_CHARS_MAX = 8 << 20;

    /** Parts of messages that are meant for who programs with the parser. */
    private static final Pattern PARSERS_ADVICE = Pattern.compile(
            ", from `[^`]*`|: enable `[^`]*` to allow| \\(not recognized as one since Feature [^)]*\\)");

    private static final Pattern UNRECOGNIZED_TOKEN = Pattern.compile("Unrecognized token ('.*'): was expecting .*");

    public static final JsonFactory FACTORY = JsonLimits.factory()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxTokenCount(TOKENS_MAX)
                    .maxStringLength(STRING_CHARS_MAX)
                    .build())
            .build();

    private static final ObjectReader READER =
            ExactNumbers.mapper(FACTORY).build().reader();

    private StrictJson() {}

    /** @throws MalformedJson when the bytes are not one well-formed JSON value, of any kind */
    public static JsonNode read(Bytes json) {
        return read(json.unsafeArray(), 0, json.size());
    }

    /** As {@link #read(Bytes)}. */
    public static JsonNode read(byte[] body, int start, int length) {
        Turns.takeIfLarge(length);
        JsonNode node = isPlain(body, start, length)
                ? tree(() -> READER.readTree(body, start, length))
                : tree(() -> READER.readTree(decoded(Arrays.copyOfRange(body, start, start + length))));
        cutText(node).ifPresent(pointer -> {
            throw new MalformedJson(
                    pointer,
                    "The string contains an unpaired surrogate. It may have been truncated in the"
                            + " middle of a character, such as an emoji.");
        });
        return node;
    }

    /** Whether decoding would change nothing, as for nearly every body. The parser then reads the bytes, which saves copying them. */
    public static boolean isPlain(byte[] body, int start, int length) {
        for (int i = start; i < start + length; i++) {
            if (body[i] == 0) {
                return false;
            }
        }
        return (length == 0 || body[start] > 0) && TextEncoding.isUtf8(body, start, length);
    }

    public static String decoded(byte[] body) {
        return UserText.decode("the body", body, cause -> new MalformedJson("The JSON cannot be read: " + cause + "."));
    }

    private static JsonNode tree(Supplier<JsonNode> parsing) {
        try {
            JsonNode node = parsing.get();
            if (node == null || node.isMissingNode()) {
                throw new MalformedJson("The body must be JSON.");
            }
            return node;
        } catch (MismatchedInputException trailing) {
            throw new MalformedJson("There is unexpected content after the JSON value.");
        } catch (JacksonIOException malformed) {
            throw new MalformedJson("The body is not well-formed UTF-8.");
        } catch (JacksonException malformed) {
            throw new MalformedJson(sentence(malformed));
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
    public static String pointer(String object, String field) {
        return object + "/" + field.replace("~", "~0").replace("/", "~1");
    }

    /** A value that is in the store. Former builds took texts that are refused today, see {@link #read(Bytes)}. */
    public static JsonNode stored(Bytes json) {
        return tree(() -> READER.readTree(json.unsafeArray()));
    }
}
