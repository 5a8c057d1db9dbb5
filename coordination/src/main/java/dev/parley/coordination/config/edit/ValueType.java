package dev.parley.coordination.config.edit;

import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.data.Bytes;
import tools.jackson.databind.JsonNode;

/** The type of a value, as a warning names it. */
enum ValueType {
    TEXT("text"),
    NUMBER("a number"),
    BOOLEAN("a boolean"),
    LIST("a list"),
    SECTION("a section"),

    /** A missing value, a null or an empty object, which a value of any type may fill. */
    NONE("nothing"),

    /** A secret is stored as text, whatever its reader makes of it. */
    SECRET("a secret");

    private final String phrase;

    ValueType(String phrase) {
        this.phrase = phrase;
    }

    static ValueType of(Bytes json) {
        return json.at(0) == '[' ? LIST : of(StrictJson.stored(json));
    }

    static ValueType of(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> SealedText.isSealed(value.stringValue(null)) ? SECRET : TEXT;
            case NUMBER -> NUMBER;
            case BOOLEAN -> BOOLEAN;
            case ARRAY -> LIST;
            default -> NONE;
        };
    }

    boolean conflictsWith(ValueType other) {
        return this != other && isKnown() && other.isKnown();
    }

    private boolean isKnown() {
        return this != NONE && this != SECRET;
    }

    String phrase() {
        return phrase;
    }
}
