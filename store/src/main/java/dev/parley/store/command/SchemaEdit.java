package dev.parley.store.command;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.Optional;

/**
 * Attaches a schema to a prefix, or deletes the prefix's schema, as part of a review.
 *
 * @param json the new schema; empty for a deletion
 * @param isForced whether the schema is attached even if existing values violate it
 */
public record SchemaEdit(Key prefix, Optional<Bytes> json, boolean isForced) {

    public SchemaEdit {
        json.ifPresent(Bounds::value);
    }

    /** The paths for which the edit needs permissions: those that begin like the prefix up to its first segment {@code *}. */
    public KeyRange paths() {
        int star = ("/" + prefix + "/").indexOf("/*/");
        return KeyRange.prefix(
                star < 0 ? prefix.bytes() : Bytes.utf8(prefix.toString().substring(0, star)));
    }

    SchemaEdit withoutSchema() {
        return new SchemaEdit(prefix, json.map(schema -> Bytes.EMPTY), isForced);
    }

    void writeTo(BinaryWriter out) {
        out.key(prefix).flag(json.isPresent());
        json.ifPresent(out::longBytes);
        out.flag(isForced);
    }

    static SchemaEdit read(BinaryReader in) {
        return new SchemaEdit(
                in.key(), in.flag() ? Optional.of(in.longBytes(Limits.VALUE_BYTES_MAX)) : Optional.empty(), in.flag());
    }
}
