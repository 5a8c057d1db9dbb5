package dev.parley.http.appconfig;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.message.JsonReader;
import dev.parley.store.data.Bytes;

/** Decides whether two JSON values mean the same to a program. */
public final class JsonEquality {
    private JsonEquality() {}

    /** Ignores white space, escapes and the order of members. */
    public static boolean same(JsonNode left, JsonNode right) {
        return left.equals((one, other) -> sameScalar(one, other) ? 0 : 1, right);
    }

    /**
     * The versions {@code 1.1} and {@code 1.10} differ, because programs read the digits. A number with an exponent is compared by value,
     * because the YAML export has to rewrite {@code 1e3} as {@code 1.0E+3}.
     */
    private static boolean sameScalar(JsonNode left, JsonNode right) {
        if (!left.isNumber() || !right.isNumber()) {
            return left.equals(right);
        }
        return hasExponent(left) || hasExponent(right)
                ? left.decimalValue().compareTo(right.decimalValue()) == 0
                : left.asText().equals(right.asText());
    }

    private static boolean hasExponent(JsonNode number) {
        return number.asText().contains("e") || number.asText().contains("E");
    }

    /** @param left well-formed, as is {@code right} */
    public static boolean same(Bytes left, Bytes right) {
        return left.equals(right) || same(JsonReader.stored(left), JsonReader.stored(right));
    }
}
