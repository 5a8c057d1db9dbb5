package dev.parley.coordination.gossip.group;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Malformed;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * What nodes tell each other about the members that joined through them. The kinds of entries and the successors follow the entries.
 * The times to live come last, where version 1.5 ignores them.
 */
sealed interface GroupMessage {
    int ENTRIES_MAX = 65_536;

    /** A part of everything at this version; the parts come in order, on one connection. */
    record Whole(long version, boolean first, boolean last, List<GroupEntry> entries) implements GroupMessage {}

    /** What version {@code version} changed; an entry that is gone stands among {@code gone}. */
    record Change(long version, List<GroupEntry> entries, List<GroupEntry.Name> gone, List<Successor> successors)
            implements GroupMessage {}

    /** A process that, as of this version, has entries for members that the sender gives up. */
    record Successor(String node, UUID incarnation, long version) {}

    /** Which version there is, for those who missed it. */
    record Newest(long version) implements GroupMessage {}

    /** Somebody missed something: everything, please. */
    record Ask() implements GroupMessage {}

    record Broadcast(String group, Bytes data) implements GroupMessage {}

    default Bytes encode() {
        BinaryWriter out = new BinaryWriter(256);
        switch (this) {
            case Whole(long version, boolean first, boolean last, List<GroupEntry> entries) -> {
                out.u8(1).i64(version).flag(first).flag(last).i32(entries.size());
                entries.forEach(entry -> entry.writeTo(out));
                entries.forEach(entry -> out.u8(entry.kind().ordinal()));
                entries.forEach(entry -> out.i32(entry.ttlMillis()));
            }
            case Change(
                    long version,
                    List<GroupEntry> entries,
                    List<GroupEntry.Name> gone,
                    List<Successor> successors) -> {
                out.u8(2).i64(version).i32(entries.size());
                entries.forEach(entry -> entry.writeTo(out));
                out.i32(gone.size());
                gone.forEach(name -> out.text(name.group()).text(name.member()));
                entries.forEach(entry -> out.u8(entry.kind().ordinal()));
                out.i32(successors.size());
                successors.forEach(
                        next -> out.text(next.node()).uuid(next.incarnation()).i64(next.version()));
                entries.forEach(entry -> out.i32(entry.ttlMillis()));
            }
            case Newest(long version) -> out.u8(3).i64(version);
            case Ask() -> out.u8(4);
            case Broadcast(String group, Bytes data) -> out.u8(5).text(group).longBytes(data);
        }
        return out.toBytes();
    }

    /** @throws Malformed when it is none */
    static GroupMessage decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return switch (in.u8()) {
            case 1 -> new Whole(in.i64(), in.flag(), in.flag(), withTtls(withKinds(entries(in), in), in));
            case 2 -> change(in);
            case 3 -> new Newest(in.i64());
            case 4 -> new Ask();
            case 5 -> new Broadcast(in.text(), in.longBytes(content.size()));
            default -> throw new Malformed("unknown group message type");
        };
    }

    private static Change change(BinaryReader in) {
        long version = in.i64();
        List<GroupEntry> entries = entries(in);
        List<GroupEntry.Name> gone = in.list(ENTRIES_MAX, () -> new GroupEntry.Name(in.text(), in.text()));
        List<GroupEntry> exact = withKinds(entries, in);
        List<Successor> successors = in.list(ENTRIES_MAX, () -> new Successor(in.text(), in.uuid(), in.i64()));
        return new Change(version, withTtls(exact, in), gone, successors);
    }

    private static List<GroupEntry> withTtls(List<GroupEntry> entries, BinaryReader in) {
        return in.isAtEnd()
                ? entries
                : entries.stream().map(entry -> entry.withTtl(in.i32())).toList();
    }

    private static List<GroupEntry> entries(BinaryReader in) {
        return in.list(ENTRIES_MAX, () -> GroupEntry.read(in));
    }

    private static List<GroupEntry> withKinds(List<GroupEntry> entries, BinaryReader in) {
        GroupEntry.Kind[] kinds = GroupEntry.Kind.values();
        List<GroupEntry> exact = new ArrayList<>();
        for (GroupEntry entry : entries) {
            int kind = in.u8();
            if (kind >= kinds.length) {
                throw new Malformed("a member has the unknown kind " + kind);
            }
            exact.add(entry.with(entry.term(), kinds[kind]));
        }
        return exact;
    }
}
