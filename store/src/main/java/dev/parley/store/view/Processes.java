package dev.parley.store.view;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Tagged;
import dev.parley.store.data.Version.Live;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The processes and where they are placed, read from any view. Both are keys of {@link Keyspace#PROCESS}: {@code s/name}
 * what is to run, {@code p/name/node} an instance. The revision that makes a placement is its token. What a process writes
 * down for itself is in {@link Keyspace#RECORD} under {@code name/id}, what an instance handed over is in a cell.
 */
public final class Processes {
    /** The kind of fence that instances bring. */
    public static final String FENCE = "process";

    static final Bytes SPECIFICATIONS = Bytes.utf8("s/");
    public static final Bytes PLACEMENTS = Bytes.utf8("p/");

    /** What is longer is cut when it is applied, also inside a character: nodes cut it before they report it. */
    public static final int FAILURE_CHARS_MAX = 1_000;

    private static final int RUN_FLAG = 1;

    private Processes() {}

    /**
     * A process that somebody asked for.
     *
     * @param run false when it is to be stopped
     * @param target node it was moved to on purpose; empty when there is none
     * @param avoid node it was moved away from on purpose; empty when there is none
     * @param revision that changed this last
     * @param revisionBeforeUpdates if the latest changes were updates of the specification, the revision before them; otherwise 0
     */
    public record Process(
            String name,
            ProcessSpecification specification,
            boolean run,
            String target,
            String avoid,
            long createRevision,
            long revision,
            @Tagged(tag = 1, level = 16) long revisionBeforeUpdates) {
        public Process steered(boolean toRun, String toTarget, String toAvoid) {
            return new Process(name, specification, toRun, toTarget, toAvoid, createRevision, revision, 0);
        }

        public Process withSpecification(ProcessSpecification changed) {
            return new Process(name, changed, run, target, avoid, createRevision, revision, revisionBeforeUpdates);
        }

        public Process updated(ProcessSpecification changed) {
            return new Process(name, changed, run, target, avoid, createRevision, revision, steeredRevision());
        }

        /** The revision at which a user last registered, stopped, restarted or migrated the process. */
        public long steeredRevision() {
            return revisionBeforeUpdates == 0 ? revision : revisionBeforeUpdates;
        }
    }

    /** How far an instance is. The codes are on disk and in the log. */
    public enum Stage {
        /** The node is to start it, or starts it again. */
        PLACED(1),
        RUNNING(2),
        /** It ended well and is not started again; nothing of it runs. */
        FINISHED(3),
        /** Its node has given it up; nothing of it runs. */
        FAILED(4);

        private final int code;

        Stage(int code) {
            this.code = code;
        }

        static Stage of(int code) {
            for (Stage each : values()) {
                if (each.code == code) {
                    return each;
                }
            }
            throw new Malformed("unknown process stage " + code);
        }

        /** Whether nothing of the instance runs any more. */
        public boolean isOver() {
            return this == FINISHED || this == FAILED;
        }
    }

    /**
     * An instance on a node.
     *
     * @param memberEpoch index of the entry with which the node had entered the cluster; when it leaves or enters again, the
     *     placement is over
     * @param token of the placement: the revision that made it
     * @param home where the ring would have had it when it was placed
     * @param withdrawn it is to be stopped, and placed again
     * @param startedAtMillis agreed time of the last start, 0 before the first
     * @param lastFailure for people; empty when there was none
     * @param revision that changed this last
     * @param workerToken the token of its newest {@linkplain Workers worker}; 0 if it has had none
     * @param failures how often in a row it and the instances that it replaces have failed; 0 unless the cluster is retrying
     */
    public record Placement(
            String name,
            String node,
            long memberEpoch,
            long token,
            String home,
            Stage stage,
            boolean withdrawn,
            int restarts,
            long startedAtMillis,
            String lastFailure,
            long revision,
            @Tagged(tag = 1, level = 15) long workerToken,
            @Tagged(tag = 2, level = 15) int failures) {
        public Placement {
            if (lastFailure.length() > FAILURE_CHARS_MAX) {
                lastFailure = lastFailure.substring(0, FAILURE_CHARS_MAX);
            }
        }

        public Placement asWithdrawn() {
            return new Placement(
                    name,
                    node,
                    memberEpoch,
                    token,
                    home,
                    stage,
                    true,
                    restarts,
                    startedAtMillis,
                    lastFailure,
                    revision,
                    workerToken,
                    failures);
        }

        public Placement reached(Stage now, int restartsNow, long startedAt, String failure) {
            return new Placement(
                    name,
                    node,
                    memberEpoch,
                    token,
                    home,
                    now,
                    withdrawn,
                    restartsNow,
                    startedAt,
                    failure,
                    revision,
                    workerToken,
                    failures);
        }

        public Placement withWorker(long newToken) {
            return withTail(newToken, failures);
        }

        public Placement withFailures(int count) {
            return withTail(workerToken, count);
        }

        private Placement withTail(long newToken, int count) {
            return new Placement(
                    name,
                    node,
                    memberEpoch,
                    token,
                    home,
                    stage,
                    withdrawn,
                    restarts,
                    startedAtMillis,
                    lastFailure,
                    revision,
                    newToken,
                    count);
        }

        /** The token that fenced writes must carry. It exceeds {@link #token} once a service has been restarted. */
        public long fencingToken() {
            return Math.max(token, workerToken);
        }

        public boolean awaitsRetry() {
            return stage == Stage.FAILED && failures > 0;
        }

        /** Whether a node is still responsible for running it. */
        public boolean isActive(MapView view) {
            return !stage.isOver() && isNodeLive(view);
        }

        /** Whether it was placed for this registration of the name, not for one that was deleted. */
        public boolean isOf(Process process) {
            return token > process.createRevision();
        }

        /** Whether the node has been in the cluster without a break since this was placed. */
        public boolean isNodeLive(MapView view) {
            return LiveMembers.find(view, node)
                    .map(LiveMember::memberEpoch)
                    .filter(current -> current == memberEpoch)
                    .isPresent();
        }
    }

    // -- reading --------------------------------------------------------------------------------------------------

    public static Optional<Process> find(MapView view, String name) {
        return view.liveAt(Keyspace.PROCESS, keyOf(name), Long.MAX_VALUE).map(live -> decode(name, live));
    }

    /** In the order of their names, from the first behind {@code after} on. */
    public static List<Process> list(MapView view, String after, int countMax) {
        List<Process> processes = new ArrayList<>();
        Bytes start = Bytes.utf8("s/" + after + (after.isEmpty() ? "" : "\u0001"));
        KeyRange range = new KeyRange(start, KeyRange.prefix(SPECIFICATIONS).end());
        view.scan(Keyspace.PROCESS, range, Long.MAX_VALUE, false, (key, live) -> {
            processes.add(decode(key.toString().substring(2), live));
            return processes.size() < countMax;
        });
        return List.copyOf(processes);
    }

    /** Of the specification or of an instance that is there, whichever changed last: what clients know a process by. */
    public static long revision(Process process, List<Placement> placements) {
        return placements.stream().mapToLong(Placement::revision).reduce(process.revision(), Math::max);
    }

    /** Of one process, in the order of the nodes. */
    public static List<Placement> placements(MapView view, String name) {
        return placements(view, KeyRange.prefix(Bytes.utf8("p/" + name + "/")));
    }

    /** Of all processes, also of those that are not wanted any more but may still run; by name and node. */
    public static List<Placement> placements(MapView view) {
        return placements(view, KeyRange.prefix(PLACEMENTS));
    }

    private static List<Placement> placements(MapView view, KeyRange range) {
        List<Placement> placements = new ArrayList<>();
        view.scan(Keyspace.PROCESS, range, Long.MAX_VALUE, false, (key, live) -> {
            String text = key.toString();
            int slash = text.indexOf('/', 2);
            placements.add(decode(text.substring(2, slash), text.substring(slash + 1), live));
            return true;
        });
        return List.copyOf(placements);
    }

    public static Optional<Placement> placement(MapView view, String name, String node) {
        return view.liveAt(Keyspace.PROCESS, keyOf(name, node), Long.MAX_VALUE).map(live -> decode(name, node, live));
    }

    /** Whether what the instance with this token writes is accepted. */
    static boolean isHeld(MapView view, String name, long token) {
        Optional<Process> process = Bounds.isName(name) ? find(view, name) : Optional.empty();
        return process.isPresent()
                && placements(view, name).stream()
                        .anyMatch(placement -> placement.fencingToken() == token
                                && placement.isOf(process.get())
                                && placement.isActive(view));
    }

    /** Whether one of the fences names this process. */
    public static boolean hasFence(List<Submission.Fence> fences, String name) {
        return fences.stream()
                .anyMatch(fence -> fence.kind().equals(FENCE) && fence.name().equals(name));
    }

    /** What the last instance handed over, as it was; empty when there is nothing, or it is damaged. */
    public static Optional<Bytes> handedOver(MapView view, String name) {
        return view.cell(SystemKeys.handedOver(name)).flatMap(content -> {
            BinaryReader in = new BinaryReader(content);
            int crc = in.i32();
            Bytes state = in.rest();
            return crc == crcOf(state) ? Optional.of(state) : Optional.empty();
        });
    }

    /** A process's own records that begin with a prefix, in order; the keys are ids. */
    public static List<Outcome.Item> records(MapView view, String name, String prefix, int countMax) {
        List<Outcome.Item> items = new ArrayList<>();
        int own = Bytes.utf8(name + "/").size();
        KeyRange range = KeyRange.prefix(Bytes.utf8(name + "/" + prefix));
        view.scan(Keyspace.RECORD, range, Long.MAX_VALUE, false, (key, live) -> {
            Bytes id = Bytes.copyOf(key.bytes().unsafeArray(), own, key.bytes().size() - own);
            items.add(new Outcome.Item(new Key(id), live));
            return items.size() < countMax;
        });
        return List.copyOf(items);
    }

    /** The keys of all records of a process in {@link Keyspace#RECORD}. Keeps no value, because each can take a megabyte. */
    public static List<Key> recordKeys(MapView view, String name) {
        List<Key> keys = new ArrayList<>();
        view.scan(Keyspace.RECORD, recordsOf(name), Long.MAX_VALUE, false, (key, live) -> keys.add(key));
        return keys;
    }

    public static long countRecords(MapView view, String name, long revision) {
        return view.count(Keyspace.RECORD, recordsOf(name), revision);
    }

    private static KeyRange recordsOf(String name) {
        return KeyRange.prefix(Bytes.utf8(name + "/"));
    }

    public static Optional<Live> record(MapView view, String name, Key id) {
        return view.liveAt(Keyspace.RECORD, recordKey(name, id), Long.MAX_VALUE);
    }

    // -- keys and formats -----------------------------------------------------------------------------------------

    public static Key keyOf(String name) {
        return Key.of("s/" + name);
    }

    public static Key keyOf(String name, String node) {
        return Key.of("p/" + name + "/" + node);
    }

    /** The name of the process that a key of {@link Keyspace#PROCESS} belongs to. */
    public static String nameOf(Key key) {
        String text = key.toString();
        int slash = text.indexOf('/', 2);
        return text.substring(2, slash < 0 ? text.length() : slash);
    }

    public static Key recordKey(String name, Key id) {
        return new Key(new BinaryWriter(name.length() + 1 + id.bytes().size())
                .raw(Bytes.utf8(name + "/").unsafeArray())
                .raw(id.bytes().unsafeArray())
                .toBytes());
    }

    public static int crcOf(Bytes state) {
        CRC32C crc = new CRC32C();
        crc.update(state.unsafeArray());
        return (int) crc.getValue();
    }

    public static Bytes encode(Process process) {
        BinaryWriter out = new BinaryWriter(512);
        process.specification().writeTo(out);
        RecordTail.Flags.write(out, process.run() ? RUN_FLAG : 0, process);
        out.text(process.target()).text(process.avoid());
        return RecordTail.write(out, process.specification()).toBytes();
    }

    private static Process decode(String name, Live live) {
        BinaryReader in = new BinaryReader(live.value());
        ProcessSpecification specification = ProcessSpecification.read(in);
        var flags = RecordTail.Flags.read(in, RUN_FLAG);
        var head = new Process(
                name,
                specification,
                flags.has(RUN_FLAG),
                in.text(),
                in.text(),
                live.createRevision(),
                live.modRevision(),
                0);
        return flags.withTail(head).withSpecification(RecordTail.read(in, specification));
    }

    public static Bytes encode(Placement placement) {
        BinaryWriter out = new BinaryWriter(128)
                .i64(placement.memberEpoch())
                .text(placement.home())
                .u8(placement.stage().code)
                .flag(placement.withdrawn())
                .i32(placement.restarts())
                .i64(placement.startedAtMillis())
                .text(placement.lastFailure());
        return RecordTail.write(out, placement).toBytes();
    }

    private static Placement decode(String name, String node, Live live) {
        BinaryReader in = new BinaryReader(live.value());
        var head = new Placement(
                name,
                node,
                in.i64(),
                live.createRevision(),
                in.text(),
                Stage.of(in.u8()),
                in.flag(),
                in.i32(),
                in.i64(),
                in.text(),
                live.modRevision(),
                0,
                0);
        return RecordTail.read(in, head);
    }
}
