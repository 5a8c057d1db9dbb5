package dev.parley.client.bind;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;

/**
 * Reads and writes JSON trees in which every number keeps its text. Jackson's own trees turn {@code 1.10} into {@code 1.1} or {@code
 * 0.0000001} into {@code 1E-7} before the type that the program wants is known.
 */
public final class VerbatimJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern PLAIN_LONG = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /** Above Jackson's default, because responses wrap stored values in a few more levels. */
    private static final int DEPTH_MAX = 1_100;

    /** One unusual value must not make a whole response unreadable; it is refused when it is bound. */
    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNestingDepth(DEPTH_MAX)
                    .build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build());

    private VerbatimJson() {}

    /** Returns a missing node if the text is not JSON. */
    public static JsonNode parse(byte[] text) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            return parser.nextToken() == null ? NODES.missingNode() : read(parser);
        } catch (IOException malformed) {
            return NODES.missingNode();
        }
    }

    public static byte[] write(JsonNode tree) {
        try {
            return MAPPER.writeValueAsBytes(tree);
        } catch (JsonProcessingException tooDeep) {
            throw new UncheckedIOException(tooDeep);
        }
    }

    private static JsonNode read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.set(name, read(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(parser));
                }
                yield array;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getText());
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private static JsonNode number(String text) {
        return PLAIN_LONG.matcher(text).matches()
                ? NODES.numberNode(Long.parseLong(text))
                : NODES.rawValueNode(new RawValue(text));
    }
}
