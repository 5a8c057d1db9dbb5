package dev.parley.http.cli.shared.client;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts the stages of a roll-out between the values of {@code --stage} and the API's JSON. */
public final class Stages {
    private Stages() {}

    public static ArrayNode parse(CommandLine command, List<String> texts) {
        ArrayNode stages = Endpoint.JSON.createArrayNode();
        texts.forEach(text -> stages.add(parse(command, text)));
        return stages;
    }

    private static ObjectNode parse(CommandLine command, String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new ParameterException(
                    command,
                    "--stage must have the form instances:duration, such as 1:10m, 5%:10m or zone=a:30m, but was "
                            + text);
        }
        ObjectNode stage = Endpoint.JSON.createObjectNode().put("for", text.substring(colon + 1));
        List<String> labels = new ArrayList<>();
        for (String part : text.substring(0, colon).split(",")) {
            if (part.matches("[0-9]{1,3}%")) {
                stage.put("percent", Integer.parseInt(part.substring(0, part.length() - 1)));
            } else if (part.matches("[0-9]{1,9}")) {
                stage.put("instances", Integer.parseInt(part));
            } else {
                labels.add(part);
            }
        }
        return labels.isEmpty() ? stage : stage.put("labels", String.join(",", labels));
    }

    /** The stages as {@code --stage} takes them, separated by spaces. */
    public static String text(JsonNode stages) {
        return stages.valueStream().map(Stages::textOf).collect(Collectors.joining(" "));
    }

    static String textOf(JsonNode stage) {
        List<String> selectors = new ArrayList<>();
        String labels = stage.path("labels").asString("");
        int percent = stage.path("percent").asInt(100);
        if (stage.has("instances")) {
            selectors.add(stage.path("instances").asString(""));
        } else if (labels.isEmpty() || percent < 100) {
            selectors.add(percent + "%");
        }
        if (!labels.isEmpty()) {
            selectors.add(labels);
        }
        return String.join(",", selectors) + ":" + stage.path("for").asString("");
    }
}
