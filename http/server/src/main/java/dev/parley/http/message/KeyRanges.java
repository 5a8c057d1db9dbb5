package dev.parley.http.message;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.Optional;

/** Reads the range of keys that a request names: {@code prefix}, or {@code start} and/or {@code end}. */
public final class KeyRanges {
    public static final List<String> PARAMETERS = List.of("prefix", "start", "end");

    private KeyRanges() {}

    /** All keys when the request names no range. */
    public static KeyRange of(Params params) {
        Optional<Bytes> prefix = params.bound("prefix");
        Optional<Bytes> start = params.bound("start");
        Optional<Bytes> end = params.bound("end");
        if (prefix.isPresent() && (start.isPresent() || end.isPresent())) {
            throw Problem.parameter("prefix", "prefix cannot be combined with start or end.");
        }
        return prefix.map(KeyRange::prefix).orElseGet(() -> new KeyRange(start.orElse(Bytes.EMPTY), end));
    }

    /** The range of a delete. It is never all keys by accident: {@code all=true} must say so. */
    public static KeyRange toDelete(Params params) {
        if (params.firstOf(PARAMETERS).isEmpty()) {
            throw Problem.parameter("prefix", "Specify a range, either with prefix or with start and end.");
        }
        KeyRange range = of(params);
        if (range.equals(KeyRange.ALL) && !params.flag("all")) {
            String field = params.has("prefix") ? "prefix" : "start";
            throw Problem.parameter(field, "This range covers every key. Add all=true to confirm.");
        }
        return range;
    }

    /** The range of a delete in a transaction, which is never all keys. */
    public static KeyRange toDelete(JsonObject object) {
        KeyRange range = of(object);
        if (range.equals(KeyRange.ALL)) {
            String field = object.has("prefix") ? "prefix" : "start";
            throw Problem.field(
                    object.pointer(field),
                    "A transaction cannot delete every key. Use DELETE /v1/kv?prefix=&all=true instead.");
        }
        return range;
    }

    /** @param object has checked its fields */
    public static KeyRange of(JsonObject object) {
        Optional<Bytes> prefix = bound(object, "prefix");
        Optional<Bytes> start = bound(object, "start");
        Optional<Bytes> end = bound(object, "end");
        if (prefix.isPresent() == (start.isPresent() || end.isPresent())) {
            throw Problem.field(object.pointer(), "prefix cannot be combined with start or end.");
        }
        return prefix.map(KeyRange::prefix).orElseGet(() -> new KeyRange(start.orElse(Bytes.EMPTY), end));
    }

    private static Optional<Bytes> bound(JsonObject object, String field) {
        Optional<Bytes> bound = object.text(field).map(Bytes::utf8);
        if (bound.isPresent() && bound.get().size() > Key.SIZE_BYTES_MAX + 1) {
            throw Problem.field(object.pointer(field), field + " exceeds the maximum length of a key.");
        }
        return bound;
    }

    /** Whether the ranges have a key in common. */
    public static boolean overlap(KeyRange left, KeyRange right) {
        return !left.isEmpty()
                && !right.isEmpty()
                && left.end().map(end -> right.start().compareTo(end) < 0).orElse(true)
                && right.end().map(end -> left.start().compareTo(end) < 0).orElse(true);
    }
}
