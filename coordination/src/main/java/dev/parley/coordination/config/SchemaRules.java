package dev.parley.coordination.config;

import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Bytes;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which verdicts a schema gives. A node writes the {@link #MARK} into the text of a new schema, so the verdicts follow the schema through
 * rollbacks, renames, exports and backups. Most schemas give the same verdicts under both rules, and are stored as they were written.
 */
public enum SchemaRules {
    /** Those of version 1.5, including its departures from the specification. See {@link StableKeywords}. */
    LENIENT,

    /** Formats are checked in every draft, numbers are compared by their values, and limits can have any size. */
    STRICT;

    public static final String MARK = "x-parley-strict";

    /** Below the level, nodes of version 1.5 may vote on the same values, and they ignore the mark. */
    static SchemaRules of(JsonNode schema, int formatLevel) {
        return isMarked(schema) && formatLevel >= EntryCodec.LEVEL_OF_INTENDED_CONFIG ? STRICT : LENIENT;
    }

    private static boolean isMarked(JsonNode schema) {
        return schema.path(MARK).booleanValue(false);
    }

    /** Returns the text to store for a new schema. The author's formatting is kept, as is an explicit {@code x-parley-strict}. */
    public static Bytes marked(Bytes schema) {
        JsonNode json = StrictJson.stored(schema);
        if (!json.isObject() || json.has(MARK) || !dependsOnRules(json)) {
            return schema;
        }
        String text = schema.utf8();
        int end = text.substring(0, text.lastIndexOf('}')).stripTrailing().length();
        return Bytes.utf8(text.substring(0, end) + ",\"" + MARK + "\":true" + text.substring(end));
    }

    /** A stored schema as its author wrote it, so that it can be compared with one that the author sends again. */
    public static JsonNode asWritten(JsonNode stored, JsonNode sent) {
        return isMarked(stored) && !sent.has(MARK) ? ((ObjectNode) stored.deepCopy()).without(MARK) : stored;
    }

    /** Searches all members, because a reference can turn any object into a subschema. */
    private static boolean dependsOnRules(JsonNode part) {
        for (Map.Entry<String, JsonNode> member : part.properties()) {
            if (differs(member.getKey(), member.getValue())) {
                return true;
            }
        }
        return part.valueStream().anyMatch(SchemaRules::dependsOnRules);
    }

    private static boolean differs(String keyword, JsonNode argument) {
        return switch (keyword) {
            case "format" -> argument.isString();
            case "uniqueItems" -> argument.booleanValue(false);
            case "multipleOf" -> argument.isNumber();
            case "const" -> argument.isContainer();
            case "enum" -> argument.valueStream().anyMatch(JsonNode::isContainer);
            case "minLength",
                    "maxLength",
                    "minItems",
                    "maxItems",
                    "minProperties",
                    "maxProperties",
                    "minContains",
                    "maxContains" -> argument.isNumber() && !argument.canConvertToInt();
            default -> false;
        };
    }
}
