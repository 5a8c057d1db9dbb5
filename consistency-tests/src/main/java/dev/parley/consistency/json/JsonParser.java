package dev.parley.consistency.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/** Builds {@link Json} values from the tokens of Jackson's parser. If two members have the same name, the last one counts. */
public final class JsonParser {
    private static final JsonFactory JACKSON = JsonFactory.builder()
            .configureForJackson2()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(256)
                    // The text is in memory already, so these limits would protect nothing.
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            // Member names are often keys of the store, which seldom repeat.
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    private static final RecentValues<Json> SCALARS = new RecentValues<>();

    /** The cache outlives the documents, so it must not hold large values. */
    private static final int SHARED_LENGTH_MAX = 64;

    private final tools.jackson.core.JsonParser tokens;

    private JsonParser(tools.jackson.core.JsonParser tokens) {
        this.tokens = tokens;
    }

    /**
     * Parses exactly one value.
     *
     * @throws JsonSyntaxException when the text is anything else
     */
    public static Json parse(String text) {
        try (var tokens = JACKSON.createParser(ObjectReadContext.empty(), text)) {
            return new JsonParser(tokens).document();
        }
    }

    private Json document() {
        try {
            Json value = value(tokens.nextToken());
            if (tokens.nextToken() != null) {
                throw malformed("unexpected text after the value");
            }
            return value;
        } catch (StreamConstraintsException excessive) {
            throw malformed("a number is too long or the nesting is too deep");
        } catch (JacksonException invalid) {
            // Jackson's own messages name its classes and options, which mean nothing to a user.
            boolean isTruncated = invalid instanceof UnexpectedEndOfInputException
                    || String.valueOf(invalid.getOriginalMessage()).startsWith("Unexpected end-of-input");
            throw malformed(isTruncated ? "the text ends too early" : "the syntax is wrong");
        } catch (NumberFormatException | ArithmeticException outOfRange) {
            throw malformed("the number is out of range");
        }
    }

    private Json value(@Nullable JsonToken token) {
        return switch (token) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> text(tokens.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> SCALARS.share(Json.number(tokens.getDecimalValue()));
            case VALUE_TRUE, VALUE_FALSE -> Json.of(tokens.getBooleanValue());
            case VALUE_NULL -> Json.NULL;
            case null, default -> throw malformed("expected a value");
        };
    }

    private static Json text(String value) {
        return value.length() <= SHARED_LENGTH_MAX ? SCALARS.share(Json.of(value)) : Json.of(value);
    }

    private Json object() {
        Map<String, Json> members = new LinkedHashMap<>();
        for (String name = tokens.nextName(); name != null; name = tokens.nextName()) {
            members.put(name, value(tokens.nextToken()));
        }
        return new Json.Obj(CompactMembers.of(members));
    }

    private Json array() {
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
