package dev.parley.store.chat;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** A set of numbers from 1 on, kept as ranges: who has everything needs one. Not thread-safe. */
public final class NumberRanges {
    private final NavigableMap<Long, Long> lastByFirst = new TreeMap<>();

    public NumberRanges() {}

    public boolean contains(long number) {
        Map.Entry<Long, Long> range = lastByFirst.floorEntry(number);
        return range != null && range.getValue() >= number;
    }

    /** @return whether it was new */
    public boolean add(long number) {
        if (contains(number)) {
            return false;
        }
        add(number, number);
        return true;
    }

    /** Adds the numbers from {@code first} to {@code last}, both included. */
    public void add(long first, long last) {
        if (first > last) {
            return;
        }
        long from = first;
        long to = last;
        Map.Entry<Long, Long> before = lastByFirst.floorEntry(first);
        if (before != null && before.getValue() >= first - 1) {
            from = before.getKey();
            to = Math.max(to, before.getValue());
        }
        for (Map.Entry<Long, Long> next = lastByFirst.ceilingEntry(from);
                next != null && next.getKey() <= to + 1;
                next = lastByFirst.ceilingEntry(from)) {
            to = Math.max(to, next.getValue());
            lastByFirst.remove(next.getKey());
        }
        lastByFirst.put(from, to);
    }

    /** Returns whether any number was removed. */
    boolean removeUpTo(long number) {
        Map.Entry<Long, Long> cut = lastByFirst.floorEntry(number);
        if (cut == null) {
            return false;
        }
        lastByFirst.headMap(number, true).clear();
        if (cut.getValue() > number) {
            lastByFirst.put(number + 1, cut.getValue());
        }
        return true;
    }

    /** The lowest number, or 0 if there is none. */
    public long first() {
        return lastByFirst.isEmpty() ? 0 : lastByFirst.firstKey();
    }

    /** The highest number, or 0 if there is none. */
    public long last() {
        return lastByFirst.isEmpty() ? 0 : lastByFirst.lastEntry().getValue();
    }

    public void addAll(NumberRanges other) {
        other.lastByFirst.forEach(this::add);
    }

    public boolean containsAll(NumberRanges other) {
        return other.lastByFirst.entrySet().stream().allMatch(range -> {
            Map.Entry<Long, Long> mine = lastByFirst.floorEntry(range.getKey());
            return mine != null && mine.getValue() >= range.getValue();
        });
    }

    /** The numbers that the other set lacks. */
    NumberRanges minus(NumberRanges other) {
        var rest = new NumberRanges();
        lastByFirst.forEach((first, last) -> {
            long next = first;
            long from = Objects.requireNonNullElse(other.lastByFirst.floorKey(first), first);
            for (Map.Entry<Long, Long> cut :
                    other.lastByFirst.subMap(from, true, last, true).entrySet()) {
                rest.add(next, cut.getKey() - 1);
                if (cut.getValue() >= last) {
                    return;
                }
                next = Math.max(next, cut.getValue() + 1);
            }
            rest.add(next, last);
        });
        return rest;
    }

    /** How many numbers the set contains. */
    long size() {
        long size = 0;
        for (Map.Entry<Long, Long> range : lastByFirst.entrySet()) {
            size += range.getValue() - range.getKey() + 1;
        }
        return size;
    }

    public int count() {
        return lastByFirst.size();
    }

    /** Each range, first and last number, in ascending order. */
    public void forEach(BiConsumer<Long, Long> range) {
        lastByFirst.forEach(range);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NumberRanges ranges && lastByFirst.equals(ranges.lastByFirst);
    }

    @Override
    public int hashCode() {
        return lastByFirst.hashCode();
    }

    @Override
    public String toString() {
        return lastByFirst.toString();
    }
}
