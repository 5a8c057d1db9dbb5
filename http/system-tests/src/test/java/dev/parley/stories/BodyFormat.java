package dev.parley.stories;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** The forms in which bodies come, each as a tree of JSON, so that one comparison does for all, and as lines for a reader. */
enum BodyFormat {
    JSON {
        @Override
        JsonNode read(String text) {
            return json(text);
        }

        @Override
        List<String> write(JsonNode body) {
            return body.isString() ? TEXT.write(body) : broken(body, 0);
        }
    },

    /** Server-sent events; their data is JSON. */
    EVENTS {
        @Override
        JsonNode read(String text) {
            ArrayNode events = NODES.arrayNode();
            for (String event : text.strip().split("\n\n")) {
                ObjectNode fields = events.addObject();
                var data = new ArrayList<String>();
                for (String line : event.split("\n")) {
                    int colon = line.indexOf(':');
                    String value = line.substring(colon + 1).strip();
                    if (line.startsWith("data:")) {
                        data.add(value);
                    } else {
                        fields.put(line.substring(0, colon), value);
                    }
                }
                if (!data.isEmpty()) {
                    fields.set("data", json(String.join("\n", data)));
                }
            }
            return events;
        }

        @Override
        List<String> write(JsonNode body) {
            List<String> lines = new ArrayList<>();
            for (JsonNode event : body) {
                if (!lines.isEmpty()) {
                    lines.add("");
                }
                event.properties().forEach(field -> {
                    List<String> value = field.getKey().equals("data")
                            ? JSON.write(field.getValue())
                            : List.of(field.getValue().asString(""));
                    value.forEach(line -> lines.add(field.getKey() + ": " + line));
                });
            }
            return lines;
        }
    },

    /** A JSON object in each line: bulk loads and exports, and what comes on a WebSocket. */
    LINES {
        @Override
        JsonNode read(String text) {
            ArrayNode lines = NODES.arrayNode();
            text.lines().map(BodyFormat::json).forEach(lines::add);
            return lines;
        }

        @Override
        List<String> write(JsonNode body) {
            List<String> lines = new ArrayList<>();
            body.forEach(line -> lines.add(compact(line)));
            return lines;
        }
    },

    /** Names of metrics and of their labels, with their types. Values change all the time, and so do those of labels. */
    METRICS {
        @Override
        JsonNode read(String text) {
            var names = new TreeMap<String, String>();
            String type = "";
            for (String line : text.lines().toList()) {
                Matcher sample = SAMPLE.matcher(line);
                if (line.startsWith("# TYPE ")) {
                    type = line.substring(line.lastIndexOf(' ') + 1);
                } else if (!line.startsWith("#") && sample.find()) {
                    String labels = sample.group(2) == null
                            ? ""
                            : LABEL.matcher(sample.group(2))
                                    .results()
                                    .map(label -> label.group(1))
                                    .collect(Collectors.joining(",", "{", "}"));
                    names.put(sample.group(1) + labels, sample.group(3) == null ? type : sample.group(3));
                }
            }
            ObjectNode metrics = NODES.objectNode();
            names.forEach(metrics::put);
            return metrics;
        }

        @Override
        List<String> write(JsonNode body) {
            return body.properties().stream()
                    .map(metric -> metric.getKey() + " " + metric.getValue().asString(""))
                    .toList();
        }
    },

    TEXT {
        @Override
        JsonNode read(String text) {
            return StringNode.valueOf(text);
        }

        @Override
        List<String> write(JsonNode body) {
            return List.of(body.asString("").split("\n", -1));
        }
    };

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String BASE64 = "base64 ";
    private static final int LINE_CHARS_MAX = 134;

    /** A line of the node's answer, or one that {@code write} made of it. */
    private static final Pattern SAMPLE = Pattern.compile("^(\\w+)(?:\\{(.*)})?(?: ([a-z]+)$)?");

    private static final Pattern LABEL = Pattern.compile("(\\w+)(?:=\"(?:[^\"\\\\]|\\\\.)*\")?,?");

    abstract JsonNode read(String text);

    /** @return lines from which {@link #read} makes the same tree */
    abstract List<String> write(JsonNode body);

    static BodyFormat of(int status, String contentType) {
        if (contentType.matches("application/(.*\\+)?json")) {
            return JSON;
        }
        if (contentType.startsWith("text/event-stream")) {
            return EVENTS;
        }
        if (contentType.startsWith("text/plain; version=")) {
            return METRICS;
        }
        return status == 101 || contentType.startsWith("application/x-ndjson") ? LINES : TEXT;
    }

    /** Bytes that are no text are shown in base64. */
    static String text(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException binary) {
            return BASE64 + Base64.getEncoder().encodeToString(bytes);
        }
    }

    /** What {@link #text} was made of. */
    static byte[] bytes(String text) {
        return text.startsWith(BASE64)
                ? Base64.getDecoder().decode(text.substring(BASE64.length()))
                : text.getBytes(StandardCharsets.UTF_8);
    }

    private static JsonNode json(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException other) {
            return StringNode.valueOf(text);
        }
    }

    private static String compact(JsonNode value) {
        return MAPPER.writeValueAsString(value);
    }

    /** What is too long for one line has each of its parts in lines of its own. */
    private static List<String> broken(JsonNode value, int indent) {
        String whole = compact(value);
        if (indent + whole.length() <= LINE_CHARS_MAX || !value.isContainer()) {
            return List.of(whole);
        }
        List<String> lines = new ArrayList<>();
        lines.add(value.isObject() ? "{" : "[");
        int left = value.size();
        for (String name : value.isObject() ? names(value) : indexes(value)) {
            JsonNode part = value.isObject() ? value.get(name) : value.get(Integer.parseInt(name));
            List<String> inner = broken(part, indent + 2);
            String before = value.isObject() ? compact(StringNode.valueOf(name)) + ":" : "";
            left--;
            for (int at = 0; at < inner.size(); at++) {
                String after = at == inner.size() - 1 && left > 0 ? "," : "";
                lines.add("  " + (at == 0 ? before : "") + inner.get(at) + after);
            }
        }
        lines.add(value.isObject() ? "}" : "]");
        return lines;
    }

    private static List<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey).toList();
    }

    private static List<String> indexes(JsonNode array) {
        return IntStream.range(0, array.size()).mapToObj(Integer::toString).toList();
    }
}
