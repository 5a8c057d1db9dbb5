package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.store.data.Bytes;
import tools.jackson.databind.JsonNode;

/** Compares values, and hides the sealed text in them. */
public final class JsonValues {
    static final String SEALED = "(sealed)";

    private JsonValues() {}

    public static boolean same(JsonNode left, JsonNode right) {
        return JsonEquality.same(left, right);
    }

    /** The value as people see it in a plan or a review. */
    public static String shown(JsonNode value) {
        return value.isString() && SealedText.occursIn(value)
                ? SEALED
                : masked(value).toString();
    }

    /** A copy with {@link #SEALED} in place of every sealed string. */
    public static JsonNode masked(JsonNode value) {
        return SharedJson.read(
                SealedText.replace(Bytes.utf8(value.toString()), text -> SEALED).unsafeArray());
    }
}
