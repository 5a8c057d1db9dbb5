package dev.parley.coordination.config.layer;

import com.google.common.collect.Iterables;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DecimalNode;

/** Decides whether two JSON values mean the same to a program. */
public final class JsonEquality {
    private JsonEquality() {}

    /** Ignores white space, escapes and the order of members. */
    public static boolean same(JsonNode left, JsonNode right) {
        return left.equals((one, other) -> sameScalar(one, other) ? 0 : 1, right);
    }

    /**
     * Whether the maps inside lists have their keys in the same order. The order of other maps is that of their {@linkplain KeyOrder layer}.
     *
     * @param left the {@link #same} as {@code right}
     */
    public static boolean sameOrderInLists(JsonNode left, JsonNode right) {
        return sameOrder(left, right, false);
    }

    private static boolean sameOrder(JsonNode left, JsonNode right, boolean isInList) {
        if (left.isArray()) {
            return IntStream.range(0, left.size())
                    .allMatch(index -> sameOrder(left.path(index), right.path(index), true));
        }
        return (!isInList || Iterables.elementsEqual(left.propertyNames(), right.propertyNames()))
                && left.propertyStream()
                        .allMatch(member -> sameOrder(member.getValue(), right.path(member.getKey()), isInList));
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
                : left.asString("").equals(right.asString(""));
    }

    private static boolean hasExponent(JsonNode number) {
        return number.asString("").contains("e") || number.asString("").contains("E");
    }

    /** Ignores trailing zeroes too, which many programs drop when they pass JSON on. {@link JsonNode#equals} does not. */
    public static boolean sameIgnoringScale(JsonNode left, JsonNode right) {
        return left.equals((one, other) -> withoutScale(one).equals(withoutScale(other)) ? 0 : 1, right);
    }

    /** Returns a node that is equal for {@code 1.1} and {@code 1.10}. */
    public static JsonNode withoutScale(JsonNode scalar) {
        try {
            return scalar.isBigDecimal()
                    ? DecimalNode.valueOf(scalar.decimalValue().stripTrailingZeros())
                    : scalar;
        } catch (ArithmeticException exponentBeyondInt) {
            return scalar;
        }
    }

    /** @param left well-formed, as is {@code right} */
    public static boolean same(Bytes left, Bytes right) {
        return left.equals(right) || same(StrictJson.stored(left), StrictJson.stored(right));
    }
}
