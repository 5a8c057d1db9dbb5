package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.rollout.PathTrail;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The roll-outs and what their clients say, read from any view. */
public final class Rollouts {
    private Rollouts() {}

    public static Key keyOf(long id) {
        return ConfigProposal.keyOf(id);
    }

    public static Optional<Rollout> find(MapView view, long id) {
        return view.liveAt(Keyspace.CONFIG_ROLLOUT, keyOf(id), Long.MAX_VALUE).map(Rollout::of);
    }

    /** Visits them, newest first, until the visitor says false. */
    public static void visit(MapView view, long revision, Predicate<Rollout> visitor) {
        view.scan(Keyspace.CONFIG_ROLLOUT, KeyRange.ALL, revision, true, (key, live) -> visitor.test(Rollout.of(live)));
    }

    /** Ids of those that are running or paused, oldest first. */
    public static List<Long> underWay(MapView view) {
        return view.cell(SystemKeys.ROLLOUTS_UNDER_WAY)
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return Stream.generate(in::i64)
                            .limit(content.size() / Long.BYTES)
                            .toList();
                })
                .orElse(List.of());
    }

    public static void putUnderWay(StateMap map, Stream<Long> ids) {
        BinaryWriter out = new BinaryWriter(64);
        ids.forEach(out::i64);
        map.putCell(SystemKeys.ROLLOUTS_UNDER_WAY, out.toBytes());
    }

    /** What roll-outs did to a path. */
    public static PathTrail trail(MapView view, Key path, long revision) {
        return view.liveAt(Keyspace.CONFIG_TRAIL, path, revision)
                .map(PathTrail::of)
                .orElse(PathTrail.NONE);
    }

    /** The new value of a path while it is rolled out; empty if the roll-out deletes the path, or if there is none. */
    public static Optional<Bytes> stagedValue(MapView view, Key path, long revision) {
        return trail(view, path, revision)
                .running()
                .flatMap(PathTrail.Running::entry)
                .map(entry -> ConfigEntry.decode(entry).json());
    }

    // -- its clients ----------------------------------------------------------------------------------------------

    /** What a client says of the new value. */
    public enum Said {
        NOTHING,
        APPLIED,
        REJECTED
    }

    /** A client that was shown the new value. @param since revision that gave it to the client */
    public record Reader(String name, long since, Said said) {}

    /** @param readers all clients that were shown the new value, of which so many applied and rejected it */
    public record Tally(long readers, long applied, long rejected) {
        static final Tally NONE = new Tally(0, 0, 0);

        public long silent() {
            return readers - applied - rejected;
        }

        /** @param former what the client had said; empty when it is new */
        Tally with(Optional<Said> former, Said said) {
            return new Tally(
                    readers + (former.isEmpty() ? 1 : 0),
                    applied
                            + count(said, Said.APPLIED)
                            - former.map(was -> count(was, Said.APPLIED)).orElse(0),
                    rejected
                            + count(said, Said.REJECTED)
                            - former.map(was -> count(was, Said.REJECTED)).orElse(0));
        }

        private static int count(Said said, Said what) {
            return said == what ? 1 : 0;
        }
    }

    public static Tally tally(MapView view, long rollout) {
        return view.cell(SystemKeys.rolloutTally(rollout))
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return new Tally(in.i64(), in.i64(), in.i64());
                })
                .orElse(Tally.NONE);
    }

    public static Optional<Reader> reader(MapView view, long rollout, String client) {
        return view.cell(SystemKeys.rolloutReader(rollout, client)).map(content -> reader(client, content));
    }

    private static Reader reader(String client, Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return new Reader(client, in.i64(), Said.values()[in.u8()]);
    }

    /** Visits the clients by their names until the visitor says false. */
    public static void readers(MapView view, long rollout, Predicate<Reader> visitor) {
        Bytes prefix = SystemKeys.rolloutReaders(rollout);
        view.cells(prefix, (name, content) -> {
            String client = Bytes.copyOf(name.unsafeArray(), prefix.size(), name.size() - prefix.size())
                    .utf8();
            return visitor.test(reader(client, content));
        });
    }

    /** Counts a client, or what it says, and returns the sum. */
    public static Tally putReader(StateMap map, long rollout, Reader reader) {
        Optional<Said> former = reader(map, rollout, reader.name()).map(Reader::said);
        map.putCell(
                SystemKeys.rolloutReader(rollout, reader.name()),
                new BinaryWriter(9)
                        .i64(reader.since())
                        .u8(reader.said().ordinal())
                        .toBytes());
        Tally tally = tally(map, rollout).with(former, reader.said());
        map.putCell(
                SystemKeys.rolloutTally(rollout),
                new BinaryWriter(24)
                        .i64(tally.readers())
                        .i64(tally.applied())
                        .i64(tally.rejected())
                        .toBytes());
        return tally;
    }

    public static void forgetReaders(StateMap map, long rollout) {
        List<Bytes> names = new ArrayList<>();
        map.cells(SystemKeys.rolloutReaders(rollout), (name, content) -> names.add(name));
        names.forEach(map::removeCell);
        map.removeCell(SystemKeys.rolloutTally(rollout));
        if (map.cell(SystemKeys.rolloutUnread(rollout)).isPresent()) {
            map.removeCell(SystemKeys.rolloutUnread(rollout));
        }
    }
}
