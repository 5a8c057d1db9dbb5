package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node asks the cluster to do. Whether it can be done is decided when it is applied, on every node alike; a
 * condition that does not hold is an {@link Outcome}, never an error.
 *
 * <p>The constructors hold the bounds of {@link Limits} and throw {@link IllegalArgumentException}, so whatever exists
 * can be written to the log and read by every node. Whoever takes input from outside checks it first.
 *
 * <p>Here is what clients ask about keys. Every other subject has a file of its own, {@code …Command}.
 */
public sealed interface Command {
    /** The same, without a condition that stands before it. */
    default Command unconditional() {
        return this;
    }

    /**
     * The {@linkplain EntryCodec#FORMAT_LEVEL format level} since which the command exists. It is not proposed before all
     * members read that level.
     */
    default int sinceLevel() {
        return 1;
    }

    /** Before the etcd API all keys were text, and older nodes take an entry with another one for damaged. */
    private static int sinceLevel(Key key) {
        return key.isText() ? EntryCodec.LOWEST_LEVEL : EntryCodec.LEVEL_OF_ETCD;
    }

    /** The condition on what it is about. */
    default Precondition precondition() {
        return Precondition.NONE;
    }

    /** What it takes of the disk. While that is nearly full, only what needs no lasting room is proposed. */
    Space space();

    enum Space {
        /** Keeps what there is alive, or leads to less of it, and adds next to nothing. */
        NONE,
        /** Takes a little, and gives more back once it is merged. */
        FOR_A_WHILE,
        LASTING
    }

    /** What the keys that a command writes depend on. */
    interface Found {
        /** The operations of a transaction that are to be done. */
        List<Operation> branch(Transaction transaction);

        /** What the requests write that are to be done, at all levels. */
        List<KeyRange> writtenBy(EtcdTransaction transaction);

        List<Key> keysOf(long lease);
    }

    /** On behalf of a client; refused before {@link SystemCommand}s when the log is nearly full. */
    sealed interface ClientCommand extends Command
            permits Put,
                    Delete,
                    DeleteRange,
                    Transaction,
                    EtcdTransaction,
                    EtcdGrantLease,
                    EtcdFirstRevision,
                    LeaseCommand,
                    Compact,
                    Restore,
                    LedgerCommand,
                    LockCommand,
                    ConfigCommand,
                    RolloutCommand,
                    ProtectionCommand,
                    ReviewCommand,
                    EmergencyOverride,
                    WithCensus,
                    ComputedChange,
                    JobCommand,
                    ProcessCommand,
                    Conditional,
                    WhenMatches {
        /** Keys of users that it writes, or would if they existed: a guard over one of them asks for a fence. */
        List<KeyRange> writes(Found found);

        @Override
        default Space space() {
            return Space.LASTING;
        }
    }

    /** About one thing that shows its revision, so that a condition can stand before it. */
    sealed interface Conditional extends ClientCommand
            permits AccessCommand,
                    QuotaCommand,
                    HookCommand,
                    ConfigCommand.PutSchema,
                    ConfigCommand.DeleteSchema,
                    ProcessCommand.PutProcess,
                    ProcessCommand.UpdateProcess,
                    ProcessCommand.DeleteProcess,
                    ProcessCommand.SteerProcess {}

    /** Does another command only while what that is about is as the client saw it. */
    record WhenMatches(Precondition precondition, Conditional command) implements ClientCommand {
        @Override
        public Command unconditional() {
            return command;
        }

        @Override
        public int sinceLevel() {
            return command.sinceLevel();
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return command.writes(found);
        }

        @Override
        public Space space() {
            return command.space();
        }
    }

    /** On behalf of the cluster itself. */
    sealed interface SystemCommand extends Command
            permits MemberCommand,
                    LeaderCommand,
                    PlacementCommand,
                    WorkerCommand,
                    LivenessCommand,
                    RecordHookResult,
                    ReservationCommand,
                    RenewLogin {
        @Override
        default Space space() {
            return Space.NONE;
        }

        /** Whether trimming the log may depend on it, so that it is proposed even while the log is full. */
        default boolean helpsTrimming() {
            return false;
        }
    }

    /** Stores a value. Always makes a revision when its conditions hold. */
    record Put(Key key, Bytes value, String contentType, LeaseChoice lease, Precondition precondition)
            implements ClientCommand {
        public Put {
            Bounds.value(value);
            Bounds.text("content type", contentType);
        }

        @Override
        public int sinceLevel() {
            return Command.sinceLevel(key);
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return List.of(KeyRange.single(key));
        }
    }

    /** Deletes one key. Makes a revision only when there was one. */
    record Delete(Key key, Precondition precondition) implements ClientCommand {
        @Override
        public int sinceLevel() {
            return Command.sinceLevel(key);
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return List.of(KeyRange.single(key));
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * Deletes the keys of a range in one revision.
     *
     * @param partial when more keys are live than {@link Limits#KEYS_PER_COMMAND_MAX} allows: true deletes the first ones,
     *     false deletes nothing and answers {@link Outcome.RangeTooLarge}
     */
    record DeleteRange(KeyRange range, boolean partial) implements ClientCommand {
        @Override
        public List<KeyRange> writes(Found found) {
            return List.of(range);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }

    /**
     * If every comparison holds then {@code success}, else {@code failure}; at most one revision. When the operations
     * name a key twice, the last write of it counts.
     */
    record Transaction(List<Comparison> comparisons, List<Operation> success, List<Operation> failure)
            implements ClientCommand {
        public Transaction {
            comparisons = Bounds.list("comparisons", comparisons, Limits.COMPARISONS_PER_TRANSACTION_MAX);
            success = Bounds.list("operations", success, Limits.OPERATIONS_PER_TRANSACTION_MAX);
            failure = Bounds.list("operations", failure, Limits.OPERATIONS_PER_TRANSACTION_MAX);
        }

        @Override
        public int sinceLevel() {
            Stream<Key> named = Stream.concat(success.stream(), failure.stream())
                    .flatMap(operation -> switch (operation) {
                        case Operation.Put put -> Stream.of(put.key());
                        case Operation.Get get -> Stream.of(get.key());
                        case Operation.Delete delete -> Stream.of();
                        case Operation.Range range -> Stream.of();
                    });
            return Stream.concat(comparisons.stream().map(Comparison::key), named)
                    .mapToInt(Command::sinceLevel)
                    .max()
                    .orElse(EntryCodec.LOWEST_LEVEL);
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return found.branch(this).stream()
                    .flatMap(operation -> operation.writes().stream())
                    .toList();
        }

        @Override
        public Space space() {
            boolean puts = Stream.concat(success.stream(), failure.stream()).anyMatch(Operation.Put.class::isInstance);
            return puts ? Space.LASTING : Space.FOR_A_WHILE;
        }
    }

    /** Gives up the history below {@code revision}. Makes no revision; one below the agreed one changes nothing. */
    @StoredAs(20)
    record Compact(long revision) implements ClientCommand {
        public Compact {
            Bounds.notNegative("revision", revision);
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return List.of();
        }

        @Override
        public Space space() {
            return Space.NONE;
        }
    }

    /**
     * Brings keys of a range back to what they were at {@code revision}, in one revision: the first ones that differ, at
     * most {@link Limits#KEYS_PER_COMMAND_MAX} of them. How far it came is in {@link Outcome.Restored}.
     */
    @StoredAs(22)
    record Restore(KeyRange range, long revision) implements ClientCommand {
        public Restore {
            Bounds.notNegative("revision", revision);
        }

        @Override
        public List<KeyRange> writes(Found found) {
            return List.of(range);
        }
    }

    // -- parts --------------------------------------------------------------------------------------------------

    /** Which lease a put ties its key to. */
    sealed interface LeaseChoice {
        /** None; a lease the key had is taken off. */
        record None() implements LeaseChoice {}

        record Existing(long lease) implements LeaseChoice {}

        /** A new lease for this key alone; its id is the revision of the put. */
        record Own(Duration ttl) implements LeaseChoice {
            public Own {
                Bounds.ttl(ttl);
            }
        }
    }

    /** Conditions on the revision that a key, or another thing, shows; a missing one has none. Both must hold. */
    record Precondition(Match ifMatch, Match ifNoneMatch) {
        public static final Precondition NONE = new Precondition(new Match.Absent(), new Match.Absent());

        public sealed interface Match {
            /** The header was not sent. */
            record Absent() implements Match {}

            /** {@code *}: any existing key. */
            record Any() implements Match {}

            /** One of these mod revisions; empty when no tag was one of ours. */
            record OneOf(List<Long> revisions) implements Match {
                public OneOf {
                    revisions = Bounds.list("tags", revisions, Limits.TAGS_PER_CONDITION_MAX);
                }
            }
        }
    }

    /** One comparison of a transaction. A missing key has numbers 0 and no value. */
    sealed interface Comparison {
        Key key();

        Relation relation();

        record OfNumber(Key key, Field field, Relation relation, long operand) implements Comparison {}

        record OfValue(Key key, Relation relation, Bytes operand) implements Comparison {
            public OfValue {
                Bounds.value(operand);
            }
        }

        enum Field {
            VERSION,
            CREATE_REVISION,
            MOD_REVISION
        }

        enum Relation {
            EQUAL,
            NOT_EQUAL,
            LESS,
            GREATER;

            /** @param order of what is compared and the operand, as a comparator has it */
            public boolean holds(int order) {
                return switch (this) {
                    case EQUAL -> order == 0;
                    case NOT_EQUAL -> order != 0;
                    case LESS -> order < 0;
                    case GREATER -> order > 0;
                };
            }
        }
    }

    /** One operation inside a transaction. Reads see what earlier operations of the same transaction wrote. */
    sealed interface Operation {
        /** The keys that it writes, or would if they existed. */
        default Optional<KeyRange> writes() {
            return Optional.empty();
        }

        /** @param lease not {@link LeaseChoice.Own}: one revision can grant one lease only */
        record Put(Key key, Bytes value, String contentType, LeaseChoice lease) implements Operation {
            public Put {
                Bounds.value(value);
                Bounds.text("content type", contentType);
                if (lease instanceof LeaseChoice.Own) {
                    throw new IllegalArgumentException("a put in a transaction cannot create a lease");
                }
            }

            @Override
            public Optional<KeyRange> writes() {
                return Optional.of(KeyRange.single(key));
            }
        }

        record Get(Key key) implements Operation {}

        record Delete(KeyRange range) implements Operation {
            @Override
            public Optional<KeyRange> writes() {
                return Optional.of(range);
            }
        }

        /** @param limit 1 to {@link Limits#RANGE_ITEMS_MAX} */
        record Range(KeyRange range, int limit) implements Operation {
            public Range {
                if (limit < 1 || limit > Limits.RANGE_ITEMS_MAX) {
                    throw new IllegalArgumentException(
                            "limit must be 1 to " + Limits.RANGE_ITEMS_MAX + ", was " + limit);
                }
            }
        }
    }
}
