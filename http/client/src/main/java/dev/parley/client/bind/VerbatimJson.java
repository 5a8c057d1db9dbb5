package dev.parley.client.bind;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * Reads and writes JSON trees in which every number keeps its text. Jackson's own trees turn {@code 1.10} into {@code 1.1} or {@code
 * 0.0000001} into {@code 1E-7} before the type that the program wants is known.
 */
public final class VerbatimJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern PLAIN_LONG = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /** The deepest value that can be bound or encoded. */
    private static final int VALUE_DEPTH_MAX = 1_000;

    /** Responses wrap stored values in a few more levels. */
    private static final int DEPTH_MAX = VALUE_DEPTH_MAX + 100;

    /** One unusual value must not make a whole response unreadable; it is refused when it is bound. */
    private static final JsonMapper MAPPER = new JsonMapper(JsonFactory.builder()
            .configureForJackson2()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNestingDepth(DEPTH_MAX)
                    .build())
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build());

    private VerbatimJson() {}

    /** Starts a mapper for a program's types. Jackson 2's conventions keep the names, the order and the notation of what programs have stored. */
    static JsonMapper.Builder valueMapper() {
        return JsonMapper.builder(JsonFactory.builder()
                        .configureForJackson2()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(VALUE_DEPTH_MAX)
                                .build())
                        .streamWriteConstraints(StreamWriteConstraints.builder()
                                .maxNestingDepth(VALUE_DEPTH_MAX)
                                .build())
                        .build())
                .configureForJackson2()
                .accessorNaming(new AccessorNames())
                .annotationIntrospector(new Jackson2Refusal());
    }

    /** Returns a missing node if the text is not JSON. */
    public static JsonNode parse(byte[] text) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            return parser.nextToken() == null ? NODES.missingNode() : read(parser);
        } catch (JacksonException malformed) {
            return NODES.missingNode();
        }
    }

    public static byte[] write(JsonNode tree) {
        return MAPPER.writeValueAsBytes(tree);
    }

    private static JsonNode read(JsonParser parser) {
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
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getString());
            case VALUE_STRING -> NODES.stringNode(parser.getString());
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
