package dev.parley.store.command;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.ArrayList;
import java.util.List;

/**
 * A condition on a proposal: no entry below these prefixes was put or deleted after a revision.
 *
 * @param prefixes at least one; an empty prefix covers the whole configuration
 */
public record UnchangedSince(List<Bytes> prefixes, long revision) {
    public UnchangedSince {
        prefixes = Bounds.list("prefixes", prefixes, Limits.UNCHANGED_PREFIXES_MAX);
        prefixes.forEach(prefix -> Bounds.size("prefix", prefix, Key.SIZE_BYTES_MAX));
        Bounds.notNegative("revision", revision);
        if (prefixes.isEmpty()) {
            throw new IllegalArgumentException("the condition needs a prefix");
        }
    }

    /** The ranges of the prefixes in ascending order, without those that another one covers. */
    public List<KeyRange> ranges() {
        List<KeyRange> ranges = new ArrayList<>();
        for (Bytes prefix : prefixes.stream().sorted().toList()) {
            if (ranges.isEmpty() || !prefix.startsWith(ranges.getLast().start())) {
                ranges.add(KeyRange.prefix(prefix));
            }
        }
        return ranges;
    }

    public void writeTo(BinaryWriter out) {
        out.i32(prefixes.size());
        prefixes.forEach(prefix -> out.shortBytes(prefix.unsafeArray()));
        out.i64(revision);
    }

    public static UnchangedSince read(BinaryReader in) {
        return new UnchangedSince(in.list(Limits.UNCHANGED_PREFIXES_MAX, in::shortBytes), in.i64());
    }
}
