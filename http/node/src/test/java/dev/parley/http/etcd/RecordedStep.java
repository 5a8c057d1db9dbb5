package dev.parley.http.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** One request to etcd and what it answered, as src/test/resources/etcd/README.md explains. */
record RecordedStep(JsonNode line) {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final Pattern REPEATED = Pattern.compile("<(.{4}) repeated, (\\d+) characters>");

    /** By the name of the case, in the order of the file. */
    static Map<String, List<RecordedStep>> cases() throws IOException {
        Map<String, List<RecordedStep>> cases = new LinkedHashMap<>();
        try (InputStream file = RecordedStep.class.getResourceAsStream("/etcd/cases.jsonl")) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                JsonNode step = eachText(JSON.readTree(line), RecordedStep::lengthened);
                cases.computeIfAbsent(step.get("case").asString(), name -> new ArrayList<>())
                        .add(new RecordedStep(step));
            }
        }
        return cases;
    }

    private static String lengthened(String text) {
        Matcher repeated = REPEATED.matcher(text);
        return repeated.matches() ? repeated.group(1).repeat(Integer.parseInt(repeated.group(2)) / 4) : text;
    }

    static JsonNode eachText(JsonNode value, UnaryOperator<String> change) {
        if (value.isString()) {
            return StringNode.valueOf(change.apply(value.stringValue(null)));
        }
        if (value.isArray()) {
            ArrayNode changed = JSON.createArrayNode();
            value.forEach(part -> changed.add(eachText(part, change)));
            return changed;
        }
        if (value.isObject()) {
            ObjectNode changed = JSON.createObjectNode();
            value.properties().forEach(part -> changed.set(part.getKey(), eachText(part.getValue(), change)));
            return changed;
        }
        return value;
    }

    int number() {
        return line.get("step").intValue();
    }

    String path() {
        return line.get("path").asString();
    }

    String method() {
        return line.path("method").asString("POST");
    }

    /** The name of the answer that stays open; empty when it does not. */
    String stream() {
        return line.path("stream").asString();
    }

    /** The name of a request whose answer takes its time; empty for others. */
    String background() {
        return line.path("background").asString();
    }

    JsonNode response() {
        return line.get("response");
    }
}
