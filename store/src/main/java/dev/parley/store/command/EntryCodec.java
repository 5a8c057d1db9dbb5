package dev.parley.store.command;

import dev.parley.store.command.Submission.Fence;
import dev.parley.store.command.Submission.Idempotency;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Entries of the log as bytes, big endian.
 *
 * <pre>
 *   entry       1 format level | 1 kind | body | 4 CRC32C of all before
 *   open   (1)  16 nonce | 2+n node
 *   batch  (2)  8 writer | 8 number | 8 wall clock, Unix ms | 4 count | count x (4+n submission)
 *   submission  1 flags: 1 author, 2 idempotency, 4 fences, 8 correlation, 16 user, 32 origin, 64 comment
 *               | [2+n author] | [2+n key | 2+n fingerprint]
 *               | [4 count | count x (2+n kind | 2+n name | 8 token)] | [2+n correlation] | [2+n user] | [2+n origin]
 *               | [2+n comment] | command
 * </pre>
 *
 * <p>An entry has the lowest level that includes everything in it, see {@link Command#sinceLevel}. A node refuses to write an entry
 * above the agreed level.
 *
 * The frame (level first, checksum last) is the same in every level to come. A submission is encoded once, when it is
 * taken, and batches are put together from the encoded ones.
 */
public final class EntryCodec {
    /** Highest level that this program reads, and writes once the cluster agreed on it. */
    public static final int FORMAT_LEVEL = 28;

    /**
     * The level of version 1.5. The state machine keeps the rules of all lower levels, because it replays old logs. Everything else may
     * assume this level, because a node serves no requests below it.
     */
    public static final int LOWEST_SERVED_LEVEL = 23;

    // This table says what each format level brings. The numbers are stored in the log, so they never change.

    public static final int LOWEST_LEVEL = 1;
    // A submission carries its correlation.
    public static final int LEVEL_OF_CORRELATION = 2;
    // The commands of etcd's API exist, and keys need not be text.
    static final int LEVEL_OF_ETCD = 3;
    // Users and their permissions exist.
    public static final int LEVEL_OF_USERS = 4;
    // Prefixes of keys can have quotas.
    static final int LEVEL_OF_QUOTAS = 5;
    // A change of the configuration can roll out in stages.
    static final int LEVEL_OF_ROLLOUTS = 5;
    // A submission carries its origin, and a ledger records each change of permissions.
    public static final int LEVEL_OF_ACCESS_LEDGER = 5;
    // Processes, hooks and members of groups have owners.
    public static final int LEVEL_OF_OWNERS = 5;
    // No entry is new, but nodes refuse more; see Access.guardsWhatOthersHave.
    public static final int LEVEL_OF_GUARDS = 6;
    // Secrets, releases that are large or conditional on prefixes, the archive of configuration history, the event
    // config_changed, and the pause after a stage that no client read are added.
    public static final int LEVEL_OF_APP_CONFIG = 7;
    // A deleted user's name stops owning anything, and user names may be e-mail addresses.
    public static final int LEVEL_OF_USER_IDENTITIES = 8;
    // A client's rejection counts although the roll-out already counts as many clients as it may.
    public static final int LEVEL_OF_LATE_REJECTIONS = 8;
    // Every node knows the derived password for an external ensemble.
    public static final int LEVEL_OF_DERIVED_PASSWORD = 8;
    // A stage of a roll-out passes only on fresh evidence from its instances and from its health query.
    public static final int LEVEL_OF_TRIALS = 9;
    // A stage of a roll-out makes up for the time in which none of its instances ran the new value.
    public static final int LEVEL_OF_STAGE_COVERAGE = 10;
    // An application can have a schema for its merged layers.
    public static final int LEVEL_OF_APPLICATION_SCHEMAS = 10;
    // Nodes chain a hash through the entries of the log.
    public static final int LEVEL_OF_HISTORY_CHAIN = 10;
    // Issuers, permissions by profile, protections and reviews are added.
    public static final int LEVEL_OF_TEAMS = 11;
    // Roll-outs know their targets, and a poll carries the report of its instance.
    public static final int LEVEL_OF_TARGETS = 12;
    // Reviews follow their effect, deletions follow references, and incident responders can restore values.
    public static final int LEVEL_OF_PLANS = 13;
    // Chat formats for hooks, sealed webhook URLs and client secrets, and a reserve of tokens are added.
    public static final int LEVEL_OF_INTEGRATIONS = 14;
    // The workers of services are recorded, failed processes are retried, and nodes announce what they can run.
    public static final int LEVEL_OF_WORKERS = 15;
    // Most counted limits have reserves, and channels and chat rooms can be deleted.
    public static final int LEVEL_OF_RESERVES = 16;
    // A stage needs an instance that stayed, and each part of a target needs a canary.
    public static final int LEVEL_OF_STAYS = 16;
    // An update of a job lets its current run finish.
    public static final int LEVEL_OF_GRACEFUL_UPDATES = 16;
    // A running instance keeps its user when another user updates the process.
    public static final int LEVEL_OF_INSTANCE_USERS = 17;
    // A job is accountable for its due times from its registration on, and restarts count across moves.
    public static final int LEVEL_OF_MISSED_RUNS = 18;
    // A value that needs a restart is tried only by an instance that has started with it.
    public static final int LEVEL_OF_RESTARTS = 19;
    // The commit of a configuration change guards everything that its check has read, and nodes reserve turns.
    public static final int LEVEL_OF_SERIAL_CHANGES = 20;
    // A chat message names its authenticated user, chat positions are compact, and full backups contain the chat.
    public static final int LEVEL_OF_LASTING_CHAT = 21;
    // A tick reverts a jump of the agreed time only if the tick is nearer to the time without that jump.
    public static final int LEVEL_OF_NEAREST_TIME = 22;
    // Every shared limit knows its holders: eviction takes from the largest one, and refusal leaves a reserve.
    public static final int LEVEL_OF_SHARES = 23;
    // Limits evict in the same order with and without access control, and the work of each command is bounded.
    public static final int LEVEL_OF_BOUNDED_WORK = 24;
    // A user can grant a lease without an owner, and renewing such a lease needs the permission to write its keys.
    public static final int LEVEL_OF_UNOWNED_LEASES = 25;
    // What was withdrawn stops working, and a command keeps or destroys only what its author meant.
    public static final int LEVEL_OF_SAFE_DEFAULTS = 26;
    // Layers store the order of their keys, new schemas have strict rules, and commits guard new names.
    public static final int LEVEL_OF_INTENDED_CONFIG = 27;
    // A name is held as one kind at a time, locks may have ordinary names, and a leader can mark its term.
    public static final int LEVEL_OF_ONE_HOLDER = 28;

    private static final int OPEN = 1;
    private static final int BATCH = 2;

    private static final int HAS_AUTHOR = 1;
    private static final int HAS_IDEMPOTENCY = 2;
    private static final int HAS_FENCES = 4;
    private static final int HAS_CORRELATION = 8;

    private static final int HAS_USER = 16;
    private static final int HAS_ORIGIN = 32;
    private static final int HAS_COMMENT = 64;

    private static final int CHECKSUM_BYTES = 4;
    private static final int BATCH_FRAME_BYTES = 1 + 1 + 8 + 8 + 8 + 4 + CHECKSUM_BYTES;
    private static final int SUBMISSION_FRAME_BYTES = 4;

    private EntryCodec() {}

    /** What bytes turned out to be. */
    public sealed interface Decoded {
        record Entry(LogEntry entry) implements Decoded {}

        /** Undamaged, but of a level this program is too old for. */
        record Unreadable(int level) implements Decoded {}

        record Damaged(String why) implements Decoded {}
    }

    /** What a batch of encoded submissions takes in the log. */
    public static long batchBytes(int submissions, long submissionBytes) {
        return BATCH_FRAME_BYTES + (long) submissions * SUBMISSION_FRAME_BYTES + submissionBytes;
    }

    public static Bytes encode(LogEntry entry) {
        return switch (entry) {
            case LogEntry.Open open ->
                new BinaryWriter(64)
                        .u8(LOWEST_LEVEL)
                        .u8(OPEN)
                        .uuid(open.nonce())
                        .text(open.node())
                        .checksum()
                        .toBytes();
            case LogEntry.Batch batch ->
                encodeBatch(
                        batch.writer(),
                        batch.number(),
                        batch.atMillis(),
                        batch.submissions().stream()
                                .map(EntryCodec::encodeSubmission)
                                .toList());
        };
    }

    /** The part of a batch that can be prepared before its number is known. */
    public static EncodedSubmission encodeSubmission(Submission submission) {
        BinaryWriter out = new BinaryWriter(CommandCodec.expectedSize(submission.command()));
        boolean author = !submission.author().isEmpty();
        boolean idempotency = submission.idempotency().isPresent();
        boolean fences = !submission.fences().isEmpty();
        boolean correlation = !submission.correlation().isEmpty();
        boolean user = !submission.user().isEmpty();
        boolean origin = !submission.origin().isEmpty();
        boolean comment = !submission.comment().isEmpty();
        out.u8((author ? HAS_AUTHOR : 0)
                | (idempotency ? HAS_IDEMPOTENCY : 0)
                | (fences ? HAS_FENCES : 0)
                | (correlation ? HAS_CORRELATION : 0)
                | (user ? HAS_USER : 0)
                | (origin ? HAS_ORIGIN : 0)
                | (comment ? HAS_COMMENT : 0));
        if (author) {
            out.text(submission.author());
        }
        submission.idempotency().ifPresent(once -> out.text(once.key())
                .shortBytes(once.fingerprint().unsafeArray()));
        if (fences) {
            out.i32(submission.fences().size());
            submission
                    .fences()
                    .forEach(fence -> out.text(fence.kind()).text(fence.name()).i64(fence.token()));
        }
        if (correlation) {
            out.text(submission.correlation());
        }
        if (user) {
            out.text(submission.user());
        }
        if (origin) {
            out.text(submission.origin());
        }
        if (comment) {
            out.text(submission.comment());
        }
        CommandCodec.write(out, submission.command());
        int levelOfRest = origin
                ? LEVEL_OF_ACCESS_LEDGER
                : user ? LEVEL_OF_USERS : correlation ? LEVEL_OF_CORRELATION : LOWEST_LEVEL;
        int level = Math.max(submission.command().sinceLevel(), comment ? LEVEL_OF_PLANS : levelOfRest);
        return new EncodedSubmission(level, out.toBytes());
    }

    /**
     * The bytes of {@link LogEntry.Batch} with these submissions, each from {@link #encodeSubmission}; exactly {@link
     * #batchBytes} of them.
     */
    public static Bytes encodeBatch(long writer, long number, long atMillis, List<EncodedSubmission> submissions) {
        if (submissions.size() > Limits.SUBMISSIONS_PER_BATCH_MAX) {
            throw new IllegalArgumentException(
                    "a batch can contain at most " + Limits.SUBMISSIONS_PER_BATCH_MAX + " submissions");
        }
        long content = 0;
        int level = LOWEST_LEVEL;
        for (EncodedSubmission submission : submissions) {
            content += submission.size();
            level = Math.max(level, submission.level());
        }
        BinaryWriter out = new BinaryWriter(Math.toIntExact(batchBytes(submissions.size(), content)))
                .u8(level)
                .u8(BATCH)
                .i64(writer)
                .i64(number)
                .i64(atMillis)
                .i32(submissions.size());
        for (EncodedSubmission submission : submissions) {
            out.longBytes(submission.bytes());
        }
        return out.checksum().toBytes();
    }

    /** Total: anything that is not a whole, undamaged entry of a known level is named, never thrown. Any thread. */
    public static Decoded decode(Bytes encoded) {
        int end = encoded.size() - CHECKSUM_BYTES;
        if (end < 1) {
            return new Decoded.Damaged("the entry is truncated");
        }
        CRC32C sum = new CRC32C();
        sum.update(encoded.unsafeArray(), 0, end);
        if (new BinaryReader(encoded, end, encoded.size()).i32() != (int) sum.getValue()) {
            return new Decoded.Damaged("the checksum does not match");
        }
        try {
            return decodeBody(encoded, end);
        } catch (Malformed | IllegalArgumentException broken) {
            return new Decoded.Damaged(String.valueOf(broken.getMessage()));
        }
    }

    /** The time that a batch's writer has put into it, read without decoding the commands. Empty for any other entry. */
    public static OptionalLong batchMillis(Bytes encoded) {
        int offset = 2 + 2 * Long.BYTES; // after the level, the kind, the writer and the batch's number
        return encoded.size() >= offset + Long.BYTES && encoded.unsafeArray()[1] == BATCH
                ? OptionalLong.of(new BinaryReader(encoded, offset, encoded.size()).i64())
                : OptionalLong.empty();
    }

    private static Decoded decodeBody(Bytes encoded, int end) {
        BinaryReader in = new BinaryReader(encoded, 0, end);
        int level = in.u8();
        if (level > FORMAT_LEVEL) {
            return new Decoded.Unreadable(level);
        }
        if (level < 1) {
            return new Decoded.Damaged("invalid format level " + level);
        }
        int kind = in.u8();
        LogEntry entry =
                switch (kind) {
                    case OPEN -> new LogEntry.Open(in.uuid(), in.text());
                    case BATCH -> decodeBatch(in, level);
                    default -> throw new Malformed("unknown entry type " + kind);
                };
        in.expectEnd();
        return new Decoded.Entry(entry);
    }

    private static LogEntry.Batch decodeBatch(BinaryReader in, int level) {
        long writer = in.i64();
        long number = in.i64();
        long atMillis = in.i64();
        return new LogEntry.Batch(
                writer, number, atMillis, in.list(Limits.SUBMISSIONS_PER_BATCH_MAX, () -> decodeSubmission(in, level)));
    }

    private static Submission decodeSubmission(BinaryReader entry, int level) {
        BinaryReader in = entry.part();
        int flags = in.u8();
        int known = HAS_AUTHOR
                | HAS_IDEMPOTENCY
                | HAS_FENCES
                | (level >= LEVEL_OF_CORRELATION ? HAS_CORRELATION : 0)
                | (level >= LEVEL_OF_USERS ? HAS_USER : 0)
                | (level >= LEVEL_OF_ACCESS_LEDGER ? HAS_ORIGIN : 0)
                | (level >= LEVEL_OF_PLANS ? HAS_COMMENT : 0);
        if ((flags & ~known) != 0) {
            throw new Malformed("a submission has unknown flags " + flags);
        }
        String author = (flags & HAS_AUTHOR) == 0 ? "" : in.text();
        Optional<Idempotency> idempotency = (flags & HAS_IDEMPOTENCY) == 0
                ? Optional.empty()
                : Optional.of(new Idempotency(in.text(), in.shortBytes()));
        List<Fence> fences = (flags & HAS_FENCES) == 0
                ? List.of()
                : in.list(Limits.FENCES_PER_COMMAND_MAX, () -> new Fence(in.text(), in.text(), in.i64()));
        String correlation = (flags & HAS_CORRELATION) == 0 ? "" : in.text();
        String user = (flags & HAS_USER) == 0 ? "" : in.text();
        String origin = (flags & HAS_ORIGIN) == 0 ? "" : in.text();
        String comment = (flags & HAS_COMMENT) == 0 ? "" : in.text();
        Command command = CommandCodec.read(in);
        in.expectEnd();
        if (command.sinceLevel() > level) {
            throw new Malformed(
                    "an entry of format level " + level + " contains a command of level " + command.sinceLevel());
        }
        return new Submission(command, author, idempotency, fences, correlation, user, origin, comment);
    }
}
