package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import java.util.Comparator;

/**
 * Names a message and says where it stands in its room: by stamp, then node, then incarnation, the same on all nodes.
 *
 * @param stamp of the Lamport clock of its node
 */
public record ChatId(long stamp, Author author) implements Comparable<ChatId> {
    /** Before every message. */
    public static final ChatId LOWEST = new ChatId(0, new Author("", 0));

    /** After every message. */
    static final ChatId HIGHEST = new ChatId(Long.MAX_VALUE, new Author("\uFFFF", Long.MAX_VALUE));

    private static final Comparator<ChatId> ORDER =
            Comparator.comparingLong(ChatId::stamp).thenComparing(ChatId::author);

    @Override
    public int compareTo(ChatId other) {
        return ORDER.compare(this, other);
    }

    public boolean isAfter(ChatId other) {
        return compareTo(other) > 0;
    }

    /** The highest id before this one. */
    ChatId predecessor() {
        return new ChatId(stamp, new Author(author.node(), author.incarnation() - 1));
    }

    public void writeTo(BinaryWriter out) {
        out.i64(stamp).text(author.node()).i64(author.incarnation());
    }

    public static ChatId read(BinaryReader in) {
        return new ChatId(in.i64(), new Author(in.text(), in.i64()));
    }

    /** {@code <stamp>-<node>}. */
    public String text() {
        return stamp + "-" + author.node();
    }
}
