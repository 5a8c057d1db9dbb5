package dev.parley.store.data;

import java.util.Optional;

/**
 * A contiguous part of a keyspace, in unsigned byte order: from {@code start} (inclusive; empty bytes: from the
 * first key) to before {@code end} (absent: to the last key).
 */
public record KeyRange(Bytes start, Optional<Bytes> end) {
    public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, Optional.empty());

    public KeyRange {
        Bounds.size("start", start, Limits.RANGE_BOUND_BYTES_MAX);
        Bounds.size("end", end.orElse(Bytes.EMPTY), Limits.RANGE_BOUND_BYTES_MAX);
    }

    public static KeyRange single(Key key) {
        byte[] next =
                java.util.Arrays.copyOf(key.bytes().unsafeArray(), key.bytes().size() + 1);
        return new KeyRange(key.bytes(), Optional.of(Bytes.wrap(next)));
    }

    /** The key of a range that is {@link #single}. */
    public Optional<Key> onlyKey() {
        boolean single = start.size() > 0
                && start.size() <= Key.SIZE_BYTES_MAX
                && end.filter(bound -> bound.size() == start.size() + 1
                                && bound.at(start.size()) == 0
                                && bound.startsWith(start))
                        .isPresent();
        return single ? Optional.of(new Key(start)) : Optional.empty();
    }

    /** The part of this range behind one of its keys. */
    public KeyRange behind(Key key) {
        return new KeyRange(single(key).end().orElseThrow(), end);
    }

    /** Every key that starts with {@code prefix}. */
    public static KeyRange prefix(Bytes prefix) {
        byte[] bound = prefix.toArray();
        for (int last = bound.length - 1; last >= 0; last--) {
            if (bound[last] != (byte) 0xFF) {
                bound[last]++;
                return new KeyRange(prefix, Optional.of(Bytes.wrap(java.util.Arrays.copyOf(bound, last + 1))));
            }
        }
        return new KeyRange(prefix, Optional.empty());
    }

    public boolean contains(Key key) {
        return key.bytes().compareTo(start) >= 0
                && end.map(bound -> key.bytes().compareTo(bound) < 0).orElse(true);
    }

    /** Whether the other one begins and ends within this one. */
    public boolean contains(KeyRange other) {
        return start.compareTo(other.start) <= 0
                && (end.isEmpty() || other.end.isPresent() && other.end.get().compareTo(end.get()) <= 0);
    }

    /** Whether there can be a key in both. */
    public boolean overlaps(KeyRange other) {
        return startsBeforeEndOf(other) && other.startsBeforeEndOf(this) && !isEmpty() && !other.isEmpty();
    }

    private boolean startsBeforeEndOf(KeyRange other) {
        return other.end.map(bound -> start.compareTo(bound) < 0).orElse(true);
    }

    public boolean isEmpty() {
        return end.map(bound -> start.compareTo(bound) >= 0).orElse(false);
    }
}
