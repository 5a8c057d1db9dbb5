package dev.parley.coordination.config;

import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A value as {@code const}, {@code enum} and {@code uniqueItems} compare it. Numbers are equal only if they were read as the same type, but
 * the trailing zeros of a decimal do not count, as they do for Jackson.
 */
record ComparedValue(JsonNode json) {
    @Override
    public boolean equals(Object other) {
        return other instanceof ComparedValue value && json.equals(ComparedValue::compareScalars, value.json);
    }

    @Override
    public int hashCode() {
        return hash(json);
    }

    private static int compareScalars(JsonNode left, JsonNode right) {
        if (left.isBigDecimal() && right.isBigDecimal()) {
            return left.decimalValue().compareTo(right.decimalValue());
        }
        return left.equals(right) ? 0 : 1;
    }

    private static int hash(JsonNode value) {
        if (!value.isContainer()) {
            return value.isBigDecimal() ? Double.hashCode(value.decimalValue().doubleValue()) : value.hashCode();
        }
        int hash = 0;
        if (value.isArray()) {
            hash = 1;
            for (JsonNode element : value) {
                hash = 31 * hash + hash(element);
            }
        }
        for (Map.Entry<String, JsonNode> member : value.properties()) {
            hash += member.getKey().hashCode() ^ hash(member.getValue());
        }
        return hash;
    }
}
