package dev.parley.http.cli.config.files.format;

import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.node.config.ConfigException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/** Converts YAML scalars to JSON, and reports where YAML 1.1 reads something other than what was typed. */
final class YamlScalars extends SafeConstructor {
    static final String UNSUPPORTED_TAG = "the tag is not supported; quote text that begins with !";

    private static final Set<Tag> TEXT_TAGS = Set.of(Tag.STR, Tag.TIMESTAMP, Tag.BINARY, Tag.MERGE, Tag.YAML);
    private static final Set<Tag> TYPED_TAGS = Set.of(Tag.NULL, Tag.BOOL, Tag.INT, Tag.FLOAT);
    private static final Pattern JSON_NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?[0-9_]*\\.?[0-9_]*([eE][-+]?[0-9]+)?");

    /** The longest number that a node accepts. */
    private static final int NUMBER_CHARS_MAX = 1_000;

    private final Diagnostics diagnostics;
    private int conversions;

    YamlScalars(Diagnostics diagnostics) {
        super(new LoaderOptions());
        this.diagnostics = diagnostics;
    }

    /** A key is the text that was typed, so {@code on} and {@code 404} stay what they are. */
    String key(ScalarNode node) {
        if (!TEXT_TAGS.contains(node.getTag()) && !TYPED_TAGS.contains(node.getTag())) {
            throw unsupportedTag(node);
        }
        return node.getValue();
    }

    /** Spring converts an unquoted key as it does a value, and names the property after the result. */
    void warnIfSpringConverts(ScalarNode key) {
        String typed = key.getValue();
        if (!TYPED_TAGS.contains(key.getTag()) || key.getTag().equals(Tag.NULL) || typed.length() > NUMBER_CHARS_MAX) {
            return;
        }
        try {
            Object converted = constructObject(key);
            if (converted != null && !converted.toString().equals(typed)) {
                diagnostics.warn(
                        YamlFile.line(key.getStartMark()),
                        "the key " + typed + " stays as written, but Spring would read it as " + converted
                                + "; quote it, or write " + converted);
            }
        } catch (NumberFormatException | YAMLException noNumber) {
            // Spring could not load this file at all.
        }
    }

    JsonNode convert(ScalarNode node, int document, String name) {
        String typed = key(node);
        if (TEXT_TAGS.contains(node.getTag())) {
            return StringNode.valueOf(typed);
        }
        if (node.getTag().equals(Tag.NULL)) {
            return NullNode.getInstance();
        }
        JsonNode value = node.getTag().equals(Tag.BOOL) ? bool(node) : number(node);
        if (!value.asString("").equalsIgnoreCase(typed)) {
            int line = YamlFile.line(node.getStartMark());
            if (++conversions > FileFormat.ITEMS_MAX) {
                throw diagnostics.error(line, FileFormat.TOO_MANY);
            }
            diagnostics.conversions().accept(new Conversion(document, name, line, typed, value));
        }
        return value;
    }

    private JsonNode bool(ScalarNode node) {
        if (constructObject(node) instanceof Boolean value) {
            return BooleanNode.valueOf(value);
        }
        throw diagnostics.error(YamlFile.line(node.getStartMark()), "the value is not a boolean");
    }

    /** A number that JSON cannot hold becomes a string, as does the commit hash {@code 1e9999999999}. */
    private JsonNode number(ScalarNode node) {
        String typed = node.getValue();
        if (typed.length() > NUMBER_CHARS_MAX) {
            return StringNode.valueOf(typed);
        }
        try {
            String digits = digits(node);
            JsonNode number = SharedJson.read(digits.getBytes(StandardCharsets.UTF_8));
            return number.isNumber() ? number : StringNode.valueOf(digits);
        } catch (NumberFormatException | YAMLException noNumber) {
            return StringNode.valueOf(typed);
        }
    }

    private String digits(ScalarNode node) {
        String typed = node.getValue();
        if (JSON_NUMBER.matcher(typed).matches()) {
            return typed;
        }
        if (node.getTag().equals(Tag.FLOAT) && DECIMAL.matcher(typed).matches()) {
            return new BigDecimal(typed.replace("_", "")).toString();
        }
        return String.valueOf(constructObject(node));
    }

    ConfigException unsupportedTag(Node node) {
        return diagnostics.error(YamlFile.line(node.getStartMark()), UNSUPPORTED_TAG);
    }
}
