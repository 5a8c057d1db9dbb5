package dev.parley.coordination.config.edit;

import dev.parley.coordination.json.MalformedJson;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;

/** Properties and env files have only strings. Their text takes the type of the value that it replaces, if it spells such a value. */
public final class StoredTypes {
    /** The words that Spring, YAML 1.1 and most readers of environment variables take for a boolean. */
    private static final Pattern TRUE = Pattern.compile("true|yes|on|1", Pattern.CASE_INSENSITIVE);

    private static final Pattern FALSE = Pattern.compile("false|no|off|0", Pattern.CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

    private StoredTypes() {}

    public static FileValue like(JsonNode stored, FileValue value) {
        return value.isUntypedText() ? new FileValue(value.path(), parsed(stored, value.value()), value.file()) : value;
    }

    /** The value for another spelling of its name. It takes the stored type only if its text stays the same, because both become one variable. */
    static JsonNode forSpelling(JsonNode stored, JsonNode value) {
        return Stream.of(stored, value.isString() ? parsed(stored, value) : value)
                .filter(typed -> typed.isValueNode()
                        && value.isValueNode()
                        && typed.asString("null").equals(value.asString("null")))
                .findFirst()
                .orElse(value);
    }

    /** The value of the stored type that a string spells, or else the string. */
    static JsonNode parsed(JsonNode stored, JsonNode string) {
        String text = string.stringValue(null).trim();
        if (stored.isBoolean()
                && (TRUE.matcher(text).matches() || FALSE.matcher(text).matches())) {
            return BooleanNode.valueOf(TRUE.matcher(text).matches());
        }
        boolean spellsType =
                (stored.isNumber() && NUMBER.matcher(text).matches()) || (stored.isArray() && text.startsWith("["));
        try {
            return spellsType ? StrictJson.read(Bytes.utf8(text)) : string;
        } catch (MalformedJson malformed) {
            return string;
        }
    }
}
