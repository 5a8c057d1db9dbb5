package dev.parley.http.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.appconfig.MergedConfig;
import dev.parley.http.appconfig.Property;
import dev.parley.http.appconfig.UnrepresentableConfig;
import dev.parley.http.message.JsonReader;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes values as directives for an {@code include} of nginx. Only names below {@code nginx} are written, because nginx refuses a directive
 * that it does not know, and every application also has the shared layers.
 */
final class NginxDirectives {
    private static final String PREFIX = "nginx.";
    private static final Pattern DIRECTIVE = Pattern.compile("[A-Za-z0-9_]+");
    private static final Pattern PLAIN_ARGUMENT = Pattern.compile("[A-Za-z0-9_.:/=*@,+-]+");

    private NginxDirectives() {}

    /** @throws UnrepresentableConfig if a name or a value has no such form */
    static String render(MergedConfig config) {
        var text = new StringBuilder();
        for (Property property : config.properties()) {
            String name = property.name();
            if (!name.startsWith(PREFIX)) {
                continue;
            }
            String directive = name.substring(PREFIX.length());
            if (!DIRECTIVE.matcher(directive).matches()) {
                throw new UnrepresentableConfig(name + " is not the name of an nginx directive.", false);
            }
            for (JsonNode line : lines(JsonReader.stored(property.json()))) {
                text.append(directive).append(' ').append(arguments(name, line)).append(";\n");
            }
        }
        return text.toString();
    }

    /** A list of lists repeats the directive. {@code null} and an empty list leave it out, so that a profile can remove one. */
    private static List<JsonNode> lines(JsonNode value) {
        if (value.isNull()) {
            return List.of();
        }
        boolean isRepeated = value.isArray() && value.valueStream().allMatch(JsonNode::isArray);
        return isRepeated ? value.valueStream().toList() : List.of(value);
    }

    private static String arguments(String name, JsonNode line) {
        List<JsonNode> arguments = line.isArray() ? line.valueStream().toList() : List.of(line);
        return arguments.stream().map(argument -> argument(name, argument)).collect(Collectors.joining(" "));
    }

    /** Quoted unless it is plain, so that no value can end its directive and begin another. */
    private static String argument(String name, JsonNode value) {
        if (value.isBoolean()) {
            return value.booleanValue() ? "on" : "off";
        }
        if (value.isContainerNode() || value.isNull() || value.asText().indexOf('\0') >= 0) {
            throw new UnrepresentableConfig(name + " has an argument that nginx cannot read.", false);
        }
        String text = value.asText();
        return PLAIN_ARGUMENT.matcher(text).matches()
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
