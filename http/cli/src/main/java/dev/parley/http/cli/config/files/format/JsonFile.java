package dev.parley.http.cli.config.files.format;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.json.ParserMessage;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads JSON, with the comments and trailing commas that .NET allows. Numbers keep their digits, and a duplicate key is an error. */
final class JsonFile {
    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(FileFormat.DEPTH_MAX)
            .maxTokenCount(FileFormat.ITEMS_MAX)
            .build();

    private static final ObjectMapper JSON = ExactNumbers.mapper(JsonLimits.factory()
                    .streamReadConstraints(LIMITS)
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonFile() {}

    static List<ObjectNode> parse(String text, Diagnostics diagnostics) {
        return read(text, diagnostics, parser -> document(parser, diagnostics));
    }

    /** Reads a text that is known to begin with a list. */
    static JsonNode parseList(String text, Diagnostics diagnostics) {
        return read(text, diagnostics, parser -> {
            JsonNode list = JSON.readTree(parser);
            if (parser.nextToken() != null) {
                throw diagnostics.error(parser.currentLocation().getLineNr(), "more text follows the JSON list");
            }
            return list;
        });
    }

    private static <T> T read(String text, Diagnostics diagnostics, Function<JsonParser, T> reading) {
        try (JsonParser parser = JSON.createParser(text)) {
            try {
                return reading.apply(parser);
            } catch (JacksonException malformed) {
                throw diagnostics.error(parser.currentLocation().getLineNr(), cause(malformed));
            }
        }
    }

    private static List<ObjectNode> document(JsonParser parser, Diagnostics diagnostics) {
        JsonToken first = parser.nextToken();
        if (first == null) {
            return List.of();
        }
        if (first != JsonToken.START_OBJECT) {
            throw diagnostics.error(
                    parser.currentLocation().getLineNr(),
                    FileFormat.NO_MAPPING + "; give the value a name, as in {\"items\": [1, 2]}");
        }
        var document = (ObjectNode) JSON.readTree(parser);
        if (parser.nextToken() != null) {
            throw diagnostics.error(parser.currentLocation().getLineNr(), "more text follows the JSON object");
        }
        return List.of(document);
    }

    /** Jackson's message without its advice for programmers, and without the offending text, which may be part of a password. */
    private static String cause(JacksonException malformed) {
        String message = ParserMessage.of(malformed);
        if (malformed instanceof StreamConstraintsException && message.contains("nesting depth")) {
            return FileFormat.TOO_DEEP;
        }
        if (malformed instanceof StreamConstraintsException && message.startsWith("Token count")) {
            return FileFormat.TOO_MANY;
        }
        if (message.startsWith("Unrecognized token") || message.startsWith("Non-standard token")) {
            return "expected a JSON value; text needs double quotes";
        }
        if (message.startsWith("Malformed numeric value")) {
            return "the number is out of range";
        }
        return message.replaceFirst(
                        "(?s)(: enable `| \\(not recognized as| \\((for \\w+ starting|start marker) at).*", "")
                .replaceFirst("(?s) (\\('.' \\(code [^)]*\\)\\)|'.' \\(code [^)]*\\))", "")
                .replaceFirst(", from `[^`]*`", "");
    }
}
