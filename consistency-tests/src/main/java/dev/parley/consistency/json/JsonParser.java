package dev.parley.consistency.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds {@link Json} values from the tokens of Jackson's parser. If two members have the same name, the last one counts. */
public final class JsonParser {
    private static final JsonFactory JACKSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(256)
                    // The text is in memory already, so these limits would protect nothing.
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            // Member names are often keys of the store, which seldom repeat.
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    private static final RecentValues<Json> SCALARS = new RecentValues<>();

    /** The cache outlives the documents, so it must not hold large values. */
    private static final int SHARED_LENGTH_MAX = 64;

    private final com.fasterxml.jackson.core.JsonParser tokens;

    private JsonParser(com.fasterxml.jackson.core.JsonParser tokens) {
        this.tokens = tokens;
    }

    /**
     * Parses exactly one value.
     *
     * @throws JsonSyntaxException when the text is anything else
     */
    public static Json parse(String text) {
        try (var tokens = JACKSON.createParser(text)) {
            return new JsonParser(tokens).document();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private Json document() throws IOException {
        try {
            Json value = value(tokens.nextToken());
            if (tokens.nextToken() != null) {
                throw malformed("unexpected text after the value");
            }
            return value;
        } catch (StreamConstraintsException excessive) {
            throw malformed("a number is too long or the nesting is too deep");
        } catch (JsonProcessingException invalid) {
            // Jackson's own messages name its classes and options, which mean nothing to a user.
            boolean isTruncated = invalid instanceof JsonEOFException
                    || String.valueOf(invalid.getOriginalMessage()).startsWith("Unexpected end-of-input");
            throw malformed(isTruncated ? "the text ends too early" : "the syntax is wrong");
        } catch (NumberFormatException | ArithmeticException outOfRange) {
            throw malformed("the number is out of range");
        }
    }

    private Json value(@Nullable JsonToken token) throws IOException {
        return switch (token) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> text(tokens.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> SCALARS.share(Json.number(tokens.getDecimalValue()));
            case VALUE_TRUE, VALUE_FALSE -> Json.of(tokens.getBooleanValue());
            case VALUE_NULL -> Json.NULL;
            case null, default -> throw malformed("expected a value");
        };
    }

    private static Json text(String value) {
        return value.length() <= SHARED_LENGTH_MAX ? SCALARS.share(Json.of(value)) : Json.of(value);
    }

    private Json object() throws IOException {
        Map<String, Json> members = new LinkedHashMap<>();
        for (String name = tokens.nextFieldName(); name != null; name = tokens.nextFieldName()) {
            members.put(name, value(tokens.nextToken()));
        }
        return new Json.Obj(CompactMembers.of(members));
    }

    private Json array() throws IOException {
        List<Json> items = new ArrayList<>();
        for (JsonToken token = tokens.nextToken(); token != JsonToken.END_ARRAY; token = tokens.nextToken()) {
            items.add(value(token));
        }
        return new Json.Array(items);
    }

    private JsonSyntaxException malformed(String reason) {
        return new JsonSyntaxException(
                reason + " at character " + (tokens.currentLocation().getCharOffset() + 1));
    }
}
