package dev.parley.coordination.gossip.group;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;

/**
 * What one node says of one member.
 *
 * @param term of several nodes that speak of a member the highest term counts, then the greater node name: who takes a
 *     member over from another node takes the next term
 * @param user whose member it is; empty when nobody said
 * @param ttlMillis how long a renewal lasts; 0 if the member has only connections, or if its node is of version 1.5
 */
record GroupEntry(Name name, Bytes data, long joinedAtMillis, long term, Kind kind, String user, int ttlMillis) {
    /** Sent by ordinal. */
    enum Kind {
        /** The member stays while it renews, and a higher term replaces this entry. */
        RENEWED,
        /** An older node ends the lower terms. It also says this when one of several connections closes, so connections ignore it. */
        FAREWELL,
        /** The member has a connection to this node, whatever other nodes it uses. */
        CONNECTED,
        /** Somebody has asked to remove the member, which ends all lower terms. */
        REMOVED
    }

    private static final int LEFT = 1;

    private static final int HAS_USER = 2;

    /** A member of a group. */
    record Name(String group, String member) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            int byGroup = group.compareTo(other.group);
            return byGroup != 0 ? byGroup : member.compareTo(other.member);
        }
    }

    boolean left() {
        return kind == Kind.FAREWELL || kind == Kind.REMOVED;
    }

    GroupEntry with(long newTerm, Kind newKind) {
        return new GroupEntry(name, data, joinedAtMillis, newTerm, newKind, user, ttlMillis);
    }

    GroupEntry withTtl(int millis) {
        return new GroupEntry(name, data, joinedAtMillis, term, kind, user, millis);
    }

    /** Writes everything but the exact kind and the time to live, which {@link GroupMessage} adds. */
    void writeTo(BinaryWriter out) {
        out.text(name.group())
                .text(name.member())
                .shortBytes(data.unsafeArray())
                .i64(joinedAtMillis)
                .i64(term)
                .u8((left() ? LEFT : 0) | (user.isEmpty() ? 0 : HAS_USER));
        if (!user.isEmpty()) {
            out.text(user);
        }
    }

    static GroupEntry read(BinaryReader in) {
        Name name = new Name(in.text(), in.text());
        Bytes data = in.shortBytes();
        long joinedAt = in.i64();
        long term = in.i64();
        int flags = in.u8();
        if (flags > (LEFT | HAS_USER)) {
            throw new Malformed("a member has unknown flags " + flags);
        }
        return new GroupEntry(
                name,
                data,
                joinedAt,
                term,
                (flags & LEFT) != 0 ? Kind.FAREWELL : Kind.RENEWED,
                (flags & HAS_USER) == 0 ? "" : in.text(),
                0);
    }

    /** What it costs to send it. */
    int bytes() {
        return 32 + 3 * (name.group().length() + name.member().length() + user.length()) + data.size();
    }
}
