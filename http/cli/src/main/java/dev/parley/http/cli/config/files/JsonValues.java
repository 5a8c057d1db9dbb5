package dev.parley.http.cli.config.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.store.data.Bytes;

/** Compares values, and hides the sealed text in them. */
public final class JsonValues {
    static final String SEALED = "(sealed)";

    private JsonValues() {}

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

    /** The value as people see it in a plan or a review. */
    public static String shown(JsonNode value) {
        return value.isTextual() && SealedText.occursIn(value)
                ? SEALED
                : masked(value).toString();
    }

    /** A copy with {@link #SEALED} in place of every sealed string. */
    public static JsonNode masked(JsonNode value) {
        return Endpoint.readJson(
                SealedText.replace(Bytes.utf8(value.toString()), text -> SEALED).unsafeArray());
    }
}
