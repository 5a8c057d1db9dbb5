package dev.parley.http.cli.moving.etcd;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;

/**
 * A key with what is compared of it.
 *
 * @param lease 0 when there is none
 * @param revision by which the key became so, on its own side; 0 when it does not matter
 */
record Item(byte[] key, byte[] value, long lease, long revision) {
    Item(byte[] key, byte[] value, long lease) {
        this(key, value, lease, 0);
    }

    static Item of(JsonNode keyValue) {
        return new Item(
                bytes(keyValue, "key"),
                bytes(keyValue, "value"),
                keyValue.path("lease").asLong(0),
                keyValue.path("mod_revision").asLong(0));
    }

    private static byte[] bytes(JsonNode keyValue, String field) {
        JsonNode text = keyValue.path(field);
        return text.isMissingNode() ? new byte[0] : text.binaryValue();
    }

    boolean isSameAs(Item other) {
        return lease == other.lease && Arrays.equals(value, other.value);
    }

    int bytes() {
        return key.length + value.length;
    }

    String name() {
        return new String(key, StandardCharsets.UTF_8);
    }
}
