package dev.parley.http.cli.files.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.toml.TomlFactory;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.parley.coordination.json.ExactNumbers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Reads JSON and TOML. Numbers keep their digits, TOML's dates stay text, and a duplicate key is an error. */
final class JacksonFiles {
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(FileFormat.DEPTH_MAX)
            .build();

    private static final ObjectMapper JSON = ExactNumbers.mapper(
                    JsonFactory.builder().streamReadConstraints(LIMITS).build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final ObjectMapper TOML = TomlMapper.builder(
                    TomlFactory.builder().streamReadConstraints(LIMITS).build())
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private JacksonFiles() {}

    static List<ObjectNode> json(String text, Diagnostics diagnostics) {
        try (JsonParser parser = JSON.createParser(text)) {
            try {
                return json(parser, diagnostics);
            } catch (JsonProcessingException malformed) {
                throw diagnostics.error(parser.currentLocation().getLineNr(), cause(malformed));
            } catch (NumberFormatException tooLarge) {
                throw diagnostics.error(parser.currentLocation().getLineNr(), "the number is out of range");
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static List<ObjectNode> json(JsonParser parser, Diagnostics diagnostics) throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return List.of();
        }
        if (first != JsonToken.START_OBJECT) {
            throw diagnostics.error(parser.currentLocation().getLineNr(), FileFormat.NO_MAPPING);
        }
        ObjectNode document = JSON.readTree(parser);
        if (parser.nextToken() != null) {
            throw diagnostics.error(parser.currentLocation().getLineNr(), "more text follows the JSON object");
        }
        return List.of(document);
    }

    static List<ObjectNode> toml(String text, Diagnostics diagnostics) {
        try {
            return TOML.readTree(text) instanceof ObjectNode document
                    ? List.of((ObjectNode) asJson(document, 1, diagnostics))
                    : List.of();
        } catch (JsonProcessingException malformed) {
            JsonLocation location = malformed.getLocation();
            throw location == null || location.getLineNr() < 1
                    ? diagnostics.error(cause(malformed))
                    : diagnostics.error(location.getLineNr(), cause(malformed));
        }
    }

    /** Replaces the numbers that JSON lacks, and limits the depth of dotted keys, which the parser does not count. */
    private static JsonNode asJson(JsonNode value, int depth, Diagnostics diagnostics) {
        if (value.isContainerNode() && depth > FileFormat.DEPTH_MAX) {
            throw diagnostics.error(FileFormat.TOO_DEEP);
        }
        if (value instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(asJson(member.getValue(), depth + 1, diagnostics)));
        } else if (value instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, asJson(list.get(i), depth + 1, diagnostics));
            }
        } else if (value.isDouble() && !Double.isFinite(value.doubleValue())) {
            diagnostics.warn(value.asText() + " is stored as a string, because JSON has no such number");
            return TextNode.valueOf(value.asText());
        }
        return value;
    }

    /** Jackson's message without its advice for programmers. */
    private static String cause(JsonProcessingException malformed) {
        String message = malformed.getOriginalMessage();
        if (malformed instanceof StreamConstraintsException && message.contains("nesting depth")) {
            return FileFormat.TOO_DEEP;
        }
        return message.replaceFirst(
                        "(?s)(: enable `| \\(not recognized as| \\((for \\w+ starting|start marker) at).*", "")
                .replaceFirst(", from `[^`]*`", "");
    }
}
