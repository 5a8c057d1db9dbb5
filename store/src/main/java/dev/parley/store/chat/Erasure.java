package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The deletion of messages from a chat room or a channel. It names the messages instead of a time, so it can be applied late, twice or in
 * any order without touching a message that was sent afterwards.
 *
 * @param upTo for each author, the sequence number of the last deleted message
 */
public record Erasure(String name, SortedMap<Author, Long> upTo) {
    /** Keeps an erasure within the size of a journal entry. */
    private static final int AUTHORS_PER_PART = 100;

    public Erasure {
        upTo = Collections.unmodifiableSortedMap(new TreeMap<>(upTo));
    }

    /** Returns 0 if none of the author's messages are deleted. */
    public long lastOf(Author author) {
        return upTo.getOrDefault(author, 0L);
    }

    /** Splits this erasure into parts that can be stored. There are none if it deletes nothing. */
    public List<Erasure> parts() {
        List<SortedMap<Author, Long>> parts = new ArrayList<>();
        upTo.forEach((author, last) -> {
            if (parts.isEmpty() || parts.getLast().size() == AUTHORS_PER_PART) {
                parts.add(new TreeMap<>());
            }
            parts.getLast().put(author, last);
        });
        return parts.stream().map(part -> new Erasure(name, part)).toList();
    }

    public BinaryWriter writeTo(BinaryWriter out) {
        out.text(name).i32(upTo.size());
        upTo.forEach((author, last) ->
                out.text(author.node()).i64(author.incarnation()).i64(last));
        return out;
    }

    Bytes encode() {
        return writeTo(new BinaryWriter(64)).toBytes();
    }

    public static Erasure read(BinaryReader in) {
        String name = in.text();
        SortedMap<Author, Long> upTo = new TreeMap<>();
        for (int left = in.count(Coverage.AUTHORS_MAX); left > 0; left--) {
            upTo.put(new Author(in.text(), in.i64()), in.i64());
        }
        return new Erasure(name, upTo);
    }
}
