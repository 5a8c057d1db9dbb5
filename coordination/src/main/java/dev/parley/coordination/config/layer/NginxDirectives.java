package dev.parley.coordination.config.layer;

import dev.parley.coordination.json.StrictJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Writes values as directives for an {@code include} of nginx. Only names below {@code nginx} are written, because nginx refuses a directive
 * that it does not know, and every application also has the shared layers.
 *
 * <p>Entries have no order, so directives are sorted by name. A list of objects is the ordered form: {@code [{"deny":…},{"allow":…}]}.
 */
public final class NginxDirectives {
    private static final String PREFIX = "nginx.";
    private static final Pattern DIRECTIVE = Pattern.compile("[A-Za-z0-9_]+");
    private static final Pattern PLAIN_ARGUMENT = Pattern.compile("[A-Za-z0-9_.:/=*@,+-]+");

    /** A log format must be defined before the {@code access_log} that uses it, and can always come first. */
    private static final String LOG_FORMAT = PREFIX + "log_format";

    /** The directives of each group are evaluated in the order in which they are written. */
    private static final List<Set<String>> ORDER_SENSITIVE =
            List.of(Set.of("allow", "deny"), Set.of("break", "return", "rewrite", "set"));

    private NginxDirectives() {}

    /** @throws UnrepresentableConfig if a name or a value has no such form */
    public static String render(MergedConfig config) {
        var text = new StringBuilder();
        for (Property property : properties(config)) {
            for (Map.Entry<String, JsonNode> directive : directives(property)) {
                if (!DIRECTIVE.matcher(directive.getKey()).matches()) {
                    throw new UnrepresentableConfig(
                            PREFIX + directive.getKey() + " is not the name of an nginx directive.", false);
                }
                for (JsonNode line : lines(directive.getValue())) {
                    text.append(directive.getKey())
                            .append(' ')
                            .append(arguments(property.name(), line))
                            .append(";\n");
                }
            }
        }
        return text.toString();
    }

    /** Names the values whose meaning can depend on their order, and that only sorting has put into an order. */
    public static List<String> warnings(MergedConfig config) {
        List<Property> properties = properties(config);
        List<String> warnings = new ArrayList<>();
        for (Set<String> group : ORDER_SENSITIVE) {
            List<String> names = properties.stream()
                    .filter(property -> writesAny(property, group))
                    .map(Property::name)
                    .toList();
            if (names.size() > 1) {
                warnings.add(String.join(" and ", names)
                        + " are written in alphabetical order, which can change their meaning;"
                        + " put them into one list of objects to choose the order.");
            }
        }
        return warnings;
    }

    private static boolean writesAny(Property property, Set<String> names) {
        return directives(property).stream()
                .anyMatch(directive -> names.contains(directive.getKey())
                        && !lines(directive.getValue()).isEmpty());
    }

    private static List<Property> properties(MergedConfig config) {
        if (config.properties().stream().noneMatch(NginxDirectives::isForNginx)) {
            return List.of();
        }
        return config.shape().visible().values().stream()
                .filter(NginxDirectives::isForNginx)
                .sorted(Comparator.comparing(property -> !property.name().equals(LOG_FORMAT)))
                .toList();
    }

    private static boolean isForNginx(Property property) {
        return property.name().startsWith(PREFIX)
                || (property.name().equals("nginx") && isOrdered(StrictJson.stored(property.json())));
    }

    private static boolean isOrdered(JsonNode value) {
        return value.isArray() && value.valueStream().allMatch(JsonNode::isObject);
    }

    private static List<Map.Entry<String, JsonNode>> directives(Property property) {
        JsonNode value = StrictJson.stored(property.json());
        return isOrdered(value)
                ? value.valueStream().flatMap(JsonNode::propertyStream).toList()
                : List.of(Map.entry(property.name().substring(PREFIX.length()), value));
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
        if (value.isContainer() || value.isNull() || value.asString("").indexOf('\0') >= 0) {
            throw new UnrepresentableConfig(name + " has an argument that nginx cannot read.", false);
        }
        String text = value.asString("");
        return PLAIN_ARGUMENT.matcher(text).matches()
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
