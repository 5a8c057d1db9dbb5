package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Tagged;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.PathTrail;
import dev.parley.store.rollout.Pick;
import dev.parley.store.rollout.QueryVerdict;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.rollout.TrialTiming;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The roll-outs and what their clients say, read from any view. */
public final class Rollouts {
    private Rollouts() {}

    public static Key keyOf(long id) {
        return ConfigProposal.keyOf(id);
    }

    public static Optional<Rollout> find(MapView view, long id) {
        return findLazily(view, id).map(Rollouts::loaded);
    }

    /** As {@link #find}, but reads the paths on first use, so the result must not outlive the view. */
    public static Optional<Rollout> findLazily(MapView view, long id) {
        return view.liveAt(Keyspace.CONFIG_ROLLOUT, keyOf(id), Long.MAX_VALUE).map(live -> Rollout.of(view, live));
    }

    /** The newest state of a roll-out, without reading its paths a second time. */
    public static Rollout refresh(MapView view, Rollout earlier) {
        return findLazily(view, earlier.id()).orElseThrow().withPaths(earlier.paths());
    }

    private static Rollout loaded(Rollout rollout) {
        return rollout.withPaths(RolloutPaths.of(rollout.paths()).load());
    }

    /** Visits them, newest first, until the visitor says false. */
    public static void visit(MapView view, long revision, Predicate<Rollout> visitor) {
        view.scan(
                Keyspace.CONFIG_ROLLOUT,
                KeyRange.ALL,
                revision,
                true,
                (key, live) -> visitor.test(loaded(Rollout.of(view, live))));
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

    /** The roll-outs that are changing paths in the range, each with the stages that have begun. */
    public static Set<PathTrail.Passage> passages(MapView view, KeyRange range, long revision) {
        Set<PathTrail.Passage> passages = new LinkedHashSet<>();
        view.scan(Keyspace.CONFIG_TRAIL, range, revision, false, (path, trail) -> {
            PathTrail.of(trail).running().ifPresent(running -> passages.add(running.passage()));
            return true;
        });
        return passages;
    }

    /** The new value of a path while it is rolled out; empty if the roll-out deletes the path, or if there is none. */
    public static Optional<Bytes> stagedValue(MapView view, Key path, long revision) {
        return trail(view, path, revision)
                .running()
                .flatMap(PathTrail.Running::entry)
                .map(entry -> ConfigEntry.decode(entry).json());
    }

    /** Whether the roll-out began with a census, and so follows the rules for targets. */
    public static boolean hasTargets(MapView view, long rollout) {
        return RolloutPart.CENSUS_AGE.read(view, rollout).isPresent();
    }

    /** @param id of a roll-out, a pending proposal or a review */
    public static Optional<Census> census(MapView view, long id) {
        return RolloutPart.CENSUS.read(view, id).map(Census::read);
    }

    public static long censusAge(MapView view, long rollout) {
        return RolloutPart.CENSUS_AGE.read(view, rollout).map(BinaryReader::i64).orElse(0L);
    }

    /** The scopes of the protections that an emergency has overridden for the roll-out. */
    public static List<ProtectedScope> waivers(MapView view, long rollout) {
        return RolloutPart.WAIVERS
                .read(view, rollout)
                .map(in -> in.list(CountedLimit.PROTECTIONS.ceiling(), () -> ProtectedScope.read(in)))
                .orElse(List.of());
    }

    /** The {@linkplain ConfigAck#ownLayers own layers} of the client whose reason the reason of a stopped roll-out quotes. */
    public static List<String> quotedLayers(MapView view, long rollout) {
        return RolloutPart.QUOTED_LAYERS
                .read(view, rollout)
                .map(in -> in.list(Limits.LABELS_MAX, in::text))
                .orElse(List.of());
    }

    // -- its clients ----------------------------------------------------------------------------------------------

    /** What a client says of the new value. */
    public enum Said {
        NOTHING,
        APPLIED,
        REJECTED,
        /** All sessions of the client have announced their end. */
        LEFT,
        /** The client stopped reporting without saying why. */
        VANISHED
    }

    /**
     * A client that was shown the new value.
     *
     * @param since revision that gave it to the client
     * @param sessions oldest first; empty for a client that reports only once
     * @param reason why a client with sessions rejected the value
     * @param targets the names of the targets whose layers the client has read without a session
     * @param ownLayers those of the report that gave the reason, see {@link ConfigAck}
     */
    public record Reader(
            String name,
            long since,
            Said said,
            List<TrialSession> sessions,
            String reason,
            List<String> targets,

            @Tagged(tag = 1, level = EntryCodec.LEVEL_OF_SHARES)
            List<String> ownLayers) {
        public Reader {
            targets = List.copyOf(targets);
            sessions = List.copyOf(sessions);
        }

        public Reader(String name, long since, Said said) {
            this(name, since, said, List.of(), "", List.of(), List.of());
        }

        public Reader withTarget(String target) {
            if (targets.contains(target) || targets.size() == Limits.TRIAL_SESSIONS_MAX) {
                return this;
            }
            return new Reader(
                    name,
                    since,
                    said,
                    sessions,
                    reason,
                    Stream.concat(targets.stream(), Stream.of(target)).toList(),
                    ownLayers);
        }

        /** For a client that reports only once. */
        public Reader saying(Said report) {
            return new Reader(name, since, report, List.of(), "", targets, List.of());
        }

        public Optional<TrialSession> session(String id) {
            return sessions.stream().filter(session -> session.id().equals(id)).findFirst();
        }

        /** Whether a running process of the client needs a restart for the value. */
        public boolean needsRestart() {
            return sessions.stream().anyMatch(session -> session.isOpen() && session.needsRestart());
        }

        /** A rejection is final, so that a restart cannot erase it. */
        public Reader withSessions(List<TrialSession> changed) {
            return new Reader(
                    name,
                    since,
                    said == Said.REJECTED ? said : summarize(changed),
                    changed,
                    reason,
                    targets,
                    ownLayers);
        }

        public Reader mapSessions(UnaryOperator<TrialSession> change) {
            return withSessions(sessions.stream().map(change).toList());
        }

        public Reader asRejected(String why, List<String> layers) {
            return new Reader(name, since, Said.REJECTED, sessions, why, targets, layers);
        }

        private static Said summarize(List<TrialSession> sessions) {
            List<TrialSession> open =
                    sessions.stream().filter(TrialSession::isOpen).toList();
            if (open.isEmpty()) {
                return sessions.stream().anyMatch(TrialSession::vanished) ? Said.VANISHED : Said.LEFT;
            }
            return open.stream().allMatch(session -> session.status() == TrialStatus.HEALTHY)
                    ? Said.APPLIED
                    : Said.NOTHING;
        }

        private Bytes encode() {
            BinaryWriter out = new BinaryWriter(96).i64(since).u8(said.ordinal());
            if (!sessions.isEmpty() || !targets.isEmpty()) { // otherwise the bytes are those of format level 8
                out.i32(sessions.size());
                sessions.forEach(session -> session.writeTo(out));
                out.text(reason);
                if (!targets.isEmpty() || !ownLayers.isEmpty()) {
                    RecordTail.write(out.texts(targets), this);
                }
            }
            return out.toBytes();
        }
    }

    /** @param readers all clients that were shown the new value, of which so many applied it, rejected it, left and vanished */
    public record Tally(long readers, long applied, long rejected, long left, long vanished) {
        static final Tally NONE = new Tally(0, 0, 0, 0, 0);

        public long silent() {
            return readers - applied - rejected - left - vanished;
        }

        /** Whether further clients go uncounted. */
        public boolean isFull() {
            return readers >= Limits.ROLLOUT_CLIENTS_MAX;
        }

        private Tally plus(Said said, int clients) {
            return new Tally(
                    readers + clients,
                    applied + (said == Said.APPLIED ? clients : 0),
                    rejected + (said == Said.REJECTED ? clients : 0),
                    left + (said == Said.LEFT ? clients : 0),
                    vanished + (said == Said.VANISHED ? clients : 0));
        }

        private Bytes encode() {
            BinaryWriter out = new BinaryWriter(40).i64(readers).i64(applied).i64(rejected);
            if (left + vanished > 0) { // otherwise the bytes are those of format level 8
                out.i64(left).i64(vanished);
            }
            return out.toBytes();
        }
    }

    public static Tally tally(MapView view, long rollout) {
        return view.cell(SystemKeys.rolloutTally(rollout))
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return new Tally(
                            in.i64(), in.i64(), in.i64(), in.isAtEnd() ? 0 : in.i64(), in.isAtEnd() ? 0 : in.i64());
                })
                .orElse(Tally.NONE);
    }

    public static TrialTiming timing(MapView view, long rollout) {
        return new TrialTiming(
                tally(view, rollout).readers(), SystemKeys.number(view, SystemKeys.rolloutOutage(rollout), 0));
    }

    public static QueryVerdict verdict(MapView view, long rollout) {
        return view.cell(SystemKeys.rolloutVerdict(rollout))
                .map(QueryVerdict::decode)
                .orElse(QueryVerdict.NONE);
    }

    /** Whether a report can affect a decision. Most reports only repeat that an instance is healthy, and need not reach the log. */
    public static boolean isWorthRecording(MapView view, Rollout rollout, RolloutCommand.ReportTrial report) {
        Optional<Reader> reader = reader(view, rollout.id(), report.client());
        if (!rollout.isUnderWay()
                || reader.filter(known -> known.said() == Said.REJECTED).isPresent()) {
            return false;
        }
        if (report.status() == TrialStatus.REJECTED) {
            return true;
        }
        if (reader.isEmpty()) {
            return hasRoomFor(view, rollout.id(), report.client());
        }
        return reader.get()
                .session(report.session())
                .map(session -> (report.status() == TrialStatus.NEEDS_RESTART
                                ? session.status() != TrialStatus.HEALTHY || !session.needsRestart()
                                : session.status() != report.status())
                        || (report.isOrderly() && !session.isOrderly())
                        || (session.vanished() && report.status() != TrialStatus.TRYING)
                        || session.replacedAge().isPresent()
                        || session.heardAge() < timing(view, rollout.id()).outageAge()
                        || (rollout.isDue(report.age()) && !session.confirms(rollout.due())))
                .orElse(true);
    }

    /** Whether the roll-out counts a further client. A canary that the cluster has picked always counts. */
    public static boolean hasRoomFor(MapView view, long rollout, String client) {
        return !tally(view, rollout).isFull() || Pick.of(view, rollout, client).isCanary();
    }

    /** The clients that have, or recently had, a session which another one seems to have replaced. */
    public static List<Reader> restartedReaders(MapView view, long rollout) {
        Bytes prefix = SystemKeys.rolloutRestarts(rollout);
        List<String> clients = new ArrayList<>();
        view.cells(prefix, (name, content) -> clients.add(clientOf(name, prefix)));
        return clients.stream()
                .map(client -> reader(view, rollout, client).orElseThrow())
                .toList();
    }

    private static String clientOf(Bytes cell, Bytes prefix) {
        return Bytes.copyOf(cell.unsafeArray(), prefix.size(), cell.size() - prefix.size())
                .utf8();
    }

    public static Optional<Reader> reader(MapView view, long rollout, String client) {
        return view.cell(SystemKeys.rolloutReader(rollout, client)).map(content -> reader(client, content));
    }

    private static Reader reader(String client, Bytes content) {
        BinaryReader in = new BinaryReader(content);
        long since = in.i64();
        Said said = Said.values()[in.u8()];
        return in.isAtEnd()
                ? new Reader(client, since, said)
                : RecordTail.read(
                        in,
                        new Reader(
                                client,
                                since,
                                said,
                                in.list(Limits.TRIAL_SESSIONS_MAX, () -> TrialSession.read(in)),
                                in.text(),
                                in.isAtEnd() ? List.of() : in.list(Limits.TRIAL_SESSIONS_MAX, in::text),
                                List.of()));
    }

    /** Visits the clients by their names until the visitor says false. */
    public static void readers(MapView view, long rollout, Predicate<Reader> visitor) {
        Bytes prefix = SystemKeys.rolloutReaders(rollout);
        view.cells(prefix, (name, content) -> visitor.test(reader(clientOf(name, prefix), content)));
    }

    /** Counts a client, or what it says, and returns the sum. */
    public static Tally putReader(StateMap map, long rollout, Reader reader) {
        Optional<Said> former = reader(map, rollout, reader.name()).map(Reader::said);
        map.putCell(SystemKeys.rolloutReader(rollout, reader.name()), reader.encode());
        Tally added = tally(map, rollout).plus(reader.said(), 1);
        Tally tally = former.map(said -> added.plus(said, -1)).orElse(added);
        map.putCell(SystemKeys.rolloutTally(rollout), tally.encode());
        return tally;
    }

    public static void forgetReaders(StateMap map, long rollout) {
        List<Bytes> names = new ArrayList<>();
        map.cells(SystemKeys.rolloutReaders(rollout), (name, content) -> names.add(name));
        map.cells(SystemKeys.rolloutRestarts(rollout), (name, content) -> names.add(name));
        map.cells(SystemKeys.rolloutPicks(rollout), (name, content) -> names.add(name));
        names.forEach(map::removeCell);
        RolloutPart.removeAll(map, rollout);
        map.removeCell(SystemKeys.rolloutTally(rollout));
        Stream.of(
                        SystemKeys.rolloutUnread(rollout),
                        SystemKeys.rolloutOutage(rollout),
                        SystemKeys.rolloutDraw(rollout),
                        SystemKeys.rolloutVerdict(rollout))
                .filter(name -> map.cell(name).isPresent())
                .forEach(map::removeCell);
    }
}
