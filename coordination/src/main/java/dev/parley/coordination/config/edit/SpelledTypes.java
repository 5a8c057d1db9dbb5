package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.JsonEquality;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Recognizes a value that has the wrong type only because of how it was quoted. A whole number or a boolean that replaces text is no such
 * value: it loses nothing, and is how values from a properties file get their types.
 */
final class SpelledTypes {
    /** What a value could be mistaken for. Two values of the same form are judged alike. */
    enum Form {
        PLAIN,
        QUOTED_NUMBER,
        QUOTED_BOOLEAN,
        QUOTED_LIST,
        FRACTION
    }

    private static final Pattern VERSION = Pattern.compile("[0-9][0-9.]*");

    /** Only text keeps trailing zeros, an exponent, or more digits than JavaScript has, so their quotes are deliberate. */
    private static final Pattern EXACT_NUMBER = Pattern.compile("-?[0-9]{1,15}(\\.[0-9]{0,14}[1-9])?");

    private SpelledTypes() {}

    static Form formOf(JsonNode value) {
        if (!value.isString()) {
            return value.isFloatingPointNumber() ? Form.FRACTION : Form.PLAIN;
        }
        if (spells(IntNode.valueOf(0), value)) {
            return Form.QUOTED_NUMBER;
        }
        if (spells(BooleanNode.TRUE, value)) {
            return Form.QUOTED_BOOLEAN;
        }
        return spells(JsonNodeFactory.instance.arrayNode(), value) ? Form.QUOTED_LIST : Form.PLAIN;
    }

    private static boolean spells(JsonNode former, JsonNode text) {
        return !StoredTypes.parsed(former, text).isString();
    }

    /** The cause and the remedy, to follow "The new value of x", if the value only spells the type of the former one. */
    static Optional<String> slip(JsonNode former, JsonNode value, ChangeSource source) {
        if (value.isFloatingPointNumber() && former.isString()) {
            String text = former.stringValue();
            boolean onlyGainsType =
                    text.equals(value.toString()) && EXACT_NUMBER.matcher(text).matches();
            return VERSION.matcher(text).matches() && !onlyGainsType
                    ? Optional.of(
                            "is a number in place of text, and a number loses its trailing zeros. Write it as text, in quotes.")
                    : Optional.empty();
        }
        if (!value.isString() || !spells(former, value) || isDeliberate(former, value, source)) {
            return Optional.empty();
        }
        String type = ValueType.of(former).phrase();
        return Optional.of("is text that only spells " + type + ", in place of " + type + "."
                + (former.isBoolean() ? " Python and JavaScript take any such text as switched on." : "")
                + " Write " + type + ", without quotes.");
    }

    /** Quotes are how the author of a YAML file keeps a version, a postal code or the word NO from being misread. */
    private static boolean isDeliberate(JsonNode former, JsonNode value, ChangeSource source) {
        String text = value.stringValue().trim();
        if (former.isNumber() && !EXACT_NUMBER.matcher(text).matches()) {
            return true;
        }
        boolean onlyGainsQuotes = JsonEquality.same(former, StoredTypes.parsed(former, value));
        return source == ChangeSource.FILES && onlyGainsQuotes && !text.matches("(?i)true|false");
    }
}
