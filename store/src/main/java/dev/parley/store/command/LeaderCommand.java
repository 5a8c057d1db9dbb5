package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.QueryResult;
import java.time.Duration;
import java.util.List;

/** What the leader asks on behalf of the cluster. */
public sealed interface LeaderCommand extends Command.SystemCommand {
    /** The epoch of the leader that asks; the command is refused unless it is the current one. */
    long epoch();

    /** Moves the agreed clock. */
    @StoredAs(13)
    record Tick(long epoch, long atMillis) implements LeaderCommand {}

    /** Gives up entries up to {@code index}. Refused unless enough stores hold them, or when it is not above. */
    @StoredAs(14)
    record Trim(long epoch, long index) implements LeaderCommand {
        @Override
        public boolean helpsTrimming() {
            return true;
        }
    }

    /** Gives up history that is older, or more, than is to be kept. Refused when it is given up already. */
    @StoredAs(21)
    record ForgetHistory(long epoch, long revision) implements LeaderCommand {
        public ForgetHistory {
            Bounds.notNegative("revision", revision);
        }
    }

    /** Lets entries of {@code level} into the log. Refused until every member reads them. */
    record RaiseFormatLevel(long epoch, int level) implements LeaderCommand {
        public RaiseFormatLevel {
            Bounds.formatLevel(level);
        }
    }

    /** Expires a lease, unless a keepalive came after the {@code keepalives} that the leader saw. */
    @StoredAs(16)
    record ExpireLease(long epoch, long lease, long keepalives) implements LeaderCommand {}

    /** Goes on counting what is stored below the prefixes of new quotas. Refused when all is counted. */
    @StoredAs(132)
    record CountQuotas(long epoch) implements LeaderCommand {
        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_QUOTAS;
        }
    }

    /** Writes down how much of each lease is left, for the next leader. */
    record CheckpointLeases(long epoch, List<Remaining> remaining) implements LeaderCommand {
        public CheckpointLeases {
            remaining = Bounds.list("leases", remaining, Limits.LEASES_PER_CHECKPOINT_MAX);
        }

        /** Applied only while {@code keepalives} is the lease's count. */
        public record Remaining(long lease, long keepalives, Duration left) {
            public Remaining {
                Bounds.notNegative("left", left.toMillis());
            }
        }
    }

    /**
     * The leader has notified a hook of the cluster events up to {@code sequence}. Refused unless {@code epoch} is current.
     *
     * @param created revision that made the hook
     */
    @StoredAs(56)
    record HookNotified(long epoch, String id, long created, long sequence) implements LeaderCommand {
        public HookNotified {
            Bounds.name(id);
        }
    }

    /**
     * Records a result of a roll-out's health query.
     *
     * @param age of the cluster's clock when the evaluation began
     */
    @StoredAs(145)
    record RecordQueryResult(long epoch, long rollout, QueryResult result, long age) implements LeaderCommand {
        public RecordQueryResult {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("age", age);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_TRIALS;
        }
    }

    /**
     * Replaces the census of a roll-out.
     *
     * @param age of the cluster's clock when the leader began to ask the nodes
     */
    @StoredAs(169)
    record RecordCensus(long epoch, long rollout, Census census, long age) implements LeaderCommand {
        public RecordCensus {
            Bounds.notNegative("rollout", rollout);
            Bounds.notNegative("age", age);
        }

        @Override
        public int sinceLevel() {
            return Math.max(EntryCodec.LEVEL_OF_TARGETS, census.tailLevel());
        }
    }
}
