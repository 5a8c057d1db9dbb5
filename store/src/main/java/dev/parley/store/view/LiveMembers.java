package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Tagged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The members whose process runs, as far as ZooKeeper's sessions tell, read from any view. Other members stay registered
 * until they are removed.
 */
public final class LiveMembers {
    private LiveMembers() {}

    /**
     * A member whose process runs.
     *
     * @param incarnation of its process
     * @param labels {@code key=value}
     * @param sinceMillis agreed time, for people
     * @param memberEpoch index of the entry with which it entered; it differs each time, even for the same incarnation
     * @param abilities what it can run; empty until it has announced that
     */
    public record LiveMember(
            String node,
            UUID incarnation,
            String version,
            List<String> labels,
            long sinceMillis,
            long memberEpoch,
            @Tagged(tag = 1, level = 15) List<String> abilities) {
        public LiveMember {
            labels = List.copyOf(labels);
            abilities = List.copyOf(abilities);
        }

        /** A member that has just entered. */
        public LiveMember(
                String node,
                UUID incarnation,
                String version,
                List<String> labels,
                long sinceMillis,
                long memberEpoch) {
            this(node, incarnation, version, labels, sinceMillis, memberEpoch, List.of());
        }

        public LiveMember withAbilities(List<String> announced) {
            return new LiveMember(node, incarnation, version, labels, sinceMillis, memberEpoch, announced);
        }
    }

    /** In the order of their names. */
    public static List<LiveMember> all(MapView view) {
        List<LiveMember> liveMembers = new ArrayList<>();
        view.cells(SystemKeys.LIVE_MEMBERS, (name, content) -> liveMembers.add(decode(content)));
        return List.copyOf(liveMembers);
    }

    public static Optional<LiveMember> find(MapView view, String node) {
        return view.cell(SystemKeys.liveMember(node)).map(LiveMembers::decode);
    }

    public static void put(StateMap map, LiveMember liveMember) {
        BinaryWriter out = new BinaryWriter(128)
                .text(liveMember.node())
                .uuid(liveMember.incarnation())
                .text(liveMember.version())
                .i64(liveMember.sinceMillis())
                .i64(liveMember.memberEpoch())
                .i32(liveMember.labels().size());
        liveMember.labels().forEach(out::text);
        RecordTail.write(out, liveMember);
        map.putCell(SystemKeys.liveMember(liveMember.node()), out.toBytes());
    }

    public static void remove(StateMap map, String node) {
        map.removeCell(SystemKeys.liveMember(node));
    }

    private static LiveMember decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        String node = in.text();
        UUID incarnation = in.uuid();
        String version = in.text();
        long since = in.i64();
        long memberEpoch = in.i64();
        List<String> labels = in.list(Limits.LABELS_MAX, in::text);
        return RecordTail.read(in, new LiveMember(node, incarnation, version, labels, since, memberEpoch));
    }
}
