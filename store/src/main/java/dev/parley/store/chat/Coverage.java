package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which messages of a room somebody has, or gave up: of each author the numbers. Two that are equal describe equal
 * histories; what one lacks is the difference, exactly. Not thread-safe.
 */
public final class Coverage {
    static final int AUTHORS_MAX = 100_000;

    private final SortedMap<Author, NumberRanges> numbers = new TreeMap<>();

    public Coverage() {}

    public Coverage(Coverage other) {
        addAll(other);
    }

    public boolean contains(Author author, long sequence) {
        NumberRanges ranges = numbers.get(author);
        return ranges != null && ranges.contains(sequence);
    }

    public boolean contains(ChatMessage message) {
        return contains(message.author(), message.sequence());
    }

    /** @return whether it was new */
    public boolean add(ChatMessage message) {
        return of(message.author()).add(message.sequence());
    }

    public void addAll(Coverage other) {
        other.numbers.forEach((author, ranges) -> of(author).addAll(ranges));
    }

    public boolean containsAll(Coverage other) {
        return other.numbers.entrySet().stream().allMatch(theirs -> {
            NumberRanges mine = numbers.get(theirs.getKey());
            return mine != null && mine.containsAll(theirs.getValue());
        });
    }

    /** The messages that the other coverage lacks. */
    public Coverage minus(Coverage other) {
        var rest = new Coverage();
        var none = new NumberRanges();
        numbers.forEach((author, ranges) -> {
            NumberRanges left = ranges.minus(other.numbers.getOrDefault(author, none));
            if (left.count() > 0) {
                rest.numbers.put(author, left);
            }
        });
        return rest;
    }

    /** The number of messages. */
    public long size() {
        return numbers.values().stream().mapToLong(NumberRanges::size).sum();
    }

    private NumberRanges of(Author author) {
        return numbers.computeIfAbsent(author, none -> new NumberRanges());
    }

    /** Of each author the numbers. */
    public SortedMap<Author, NumberRanges> numbers() {
        return Collections.unmodifiableSortedMap(numbers);
    }

    /** About so large it is when it is written. */
    int bytes() {
        return numbers.entrySet().stream()
                .mapToInt(entry -> 16
                        + 3 * entry.getKey().node().length()
                        + 16 * entry.getValue().count())
                .sum();
    }

    public void writeTo(BinaryWriter out) {
        out.i32(numbers.size());
        numbers.forEach((author, ranges) -> {
            out.text(author.node()).i64(author.incarnation()).i32(ranges.count());
            ranges.forEach((first, last) -> out.i64(first).i64(last));
        });
    }

    /** @throws dev.parley.store.data.Malformed when it is none */
    public static Coverage read(BinaryReader in) {
        Coverage coverage = new Coverage();
        int authors = in.count(AUTHORS_MAX);
        for (int i = 0; i < authors; i++) {
            NumberRanges ranges = coverage.of(new Author(in.text(), in.i64()));
            int count = in.count(Integer.MAX_VALUE);
            for (int j = 0; j < count; j++) {
                ranges.add(in.i64(), in.i64());
            }
        }
        return coverage;
    }

    /** Returns whether any message was removed. */
    boolean remove(Erasure erasure) {
        boolean changed = false;
        for (Map.Entry<Author, NumberRanges> entry : numbers.entrySet()) {
            changed |= entry.getValue().removeUpTo(erasure.lastOf(entry.getKey()));
        }
        numbers.values().removeIf(ranges -> ranges.count() == 0);
        return changed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Coverage coverage && numbers.equals(coverage.numbers);
    }

    @Override
    public int hashCode() {
        return numbers.hashCode();
    }

    @Override
    public String toString() {
        return numbers.toString();
    }
}
