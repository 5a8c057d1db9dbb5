package dev.parley.store.data;

import dev.parley.store.command.Command;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import java.time.Duration;

/** Bounds that are part of the agreement: the same on all nodes, and changed only with the format level. See also {@link CountedLimit}. */
public final class Limits {
    public static final int VALUE_BYTES_MAX = 1_000_000;

    /** Of a value that comes through the etcd API: as much as etcd takes in a request. */
    public static final int ETCD_VALUE_BYTES_MAX = 3 << 19;

    /** Keys that one command deletes or replaces; a large value makes one key count as several, see below. */
    public static final int KEYS_PER_COMMAND_MAX = 10_000;

    /** A key counts once more for each time its value holds this. What is replaced must be read and hashed, on every node. */
    public static final int VALUE_BYTES_PER_KEY = 16 << 10;

    public static final int OPERATIONS_PER_TRANSACTION_MAX = 128;
    /** Keys that one {@link Command.Restore} compares, bytes of their values, and those that it brings back, before it stops. */
    public static final int KEYS_PER_RESTORE_MAX = 20_000;

    public static final int VALUE_BYTES_COMPARED_MAX = 128 << 20;

    public static final int VALUE_BYTES_PER_RESTORE_MAX = 16 << 20;
    public static final int RANGE_ITEMS_MAX = 1_000;

    public static final int COMPARISONS_PER_TRANSACTION_MAX = 128;

    /** Keys that the comparisons and reads of one {@link EtcdTransaction} look at; their values hold {@link #VALUE_BYTES_COMPARED_MAX}. */
    public static final int KEYS_READ_PER_TRANSACTION_MAX = 100_000;

    /** Content types, authors, names, addresses, Idempotency-Keys: as UTF-8. */
    public static final int TEXT_BYTES_MAX = 8 << 10;

    /** Start or end of a range; may be longer than a key can be. */
    public static final int RANGE_BOUND_BYTES_MAX = 8 << 10;

    /** Revisions in one {@code If-Match} or {@code If-None-Match}. */
    public static final int TAGS_PER_CONDITION_MAX = 4_096;

    public static final int FENCES_PER_COMMAND_MAX = 16;
    public static final int FINGERPRINT_BYTES_MAX = 64;
    public static final int SUBMISSIONS_PER_BATCH_MAX = 1 << 16;

    /** What the reads of one transaction may return together; more is {@link Outcome.AnswerTooLarge}. */
    public static final int TRANSACTION_ANSWER_BYTES_MAX = 4 << 20;

    /** What an answer remembered under an Idempotency-Key may measure; more is {@link Outcome.AnswerTooLarge}. */
    public static final int REMEMBERED_ANSWER_BYTES_MAX = 256 << 10;

    public static final int REMEMBERED_ANSWERS_MAX = 100_000;

    /** All remembered answers together. */
    public static final int REMEMBERED_ANSWERS_BYTES_MAX = 64 << 20;

    public static final Duration REMEMBERED_FOR = Duration.ofMinutes(10);
    public static final Duration LEASE_TTL_MIN = Duration.ofSeconds(1);
    public static final Duration LEASE_TTL_MAX = Duration.ofHours(24);

    /** Of leases granted by the etcd API. */
    public static final Duration ETCD_LEASE_TTL_MAX = Duration.ofSeconds(9_000_000_000L);

    /** As many as one command deletes, which the end of the lease is. */
    public static final int KEYS_PER_LEASE_MAX = KEYS_PER_COMMAND_MAX;

    /** Permits of a semaphore, and so holders of a shared lock. */
    public static final int PERMITS_MAX = 1_000;

    public static final int WAITERS_PER_LOCK_MAX = 1_000;

    /** Locks and the like that one lease holds or waits for. */
    public static final int CLAIMS_PER_LEASE_MAX = 1_000;

    /** Holders, and waiters, named in a refusal. */
    public static final int CLAIMS_TOLD_MAX = 100;

    public static final int OWNER_CHARS_MAX = 128;
    public static final int CANDIDATE_VALUE_BYTES_MAX = 4 << 10;

    public static final int CHANGES_PER_PROPOSAL_MAX = 10_000;

    /** The most changes in one proposal that nodes below format level 7 can decode. */
    public static final int CHANGES_PER_SMALL_PROPOSAL_MAX = 1_000;

    /** All paths of a proposal together. Proposals and roll-outs keep their paths, so a large one gets no more room than a small one. */
    public static final int PROPOSAL_PATH_BYTES_MAX = CHANGES_PER_SMALL_PROPOSAL_MAX * Key.SIZE_BYTES_MAX;

    public static final int UNCHANGED_PREFIXES_MAX = 1_000;

    /** Proposals remembered; the oldest that is decided goes first. */
    public static final int PROPOSALS_KEPT_MAX = 1_000;

    /** Reports of clients about the configuration; the oldest of the largest holder goes first. */
    public static final int CONFIG_ACKS_MAX = 10_000;

    /** A value with where it came from. */
    public static final int CONFIG_ENTRY_BYTES_MAX = VALUE_BYTES_MAX + 3 * TEXT_BYTES_MAX;

    /** Targets in the census of one change. */
    public static final int TARGETS_MAX = 5_000;

    /** Instances of each target that a stage can select by number. */
    public static final int STAGE_INSTANCES_MAX = 100;

    public static final int STAGES_MAX = 20;
    public static final Duration STAGE_MIN = Duration.ofSeconds(1);
    public static final Duration STAGE_MAX = Duration.ofDays(30);

    /** Roll-outs remembered; only one that has ended is forgotten. */
    public static final int ROLLOUTS_KEPT_MAX = 200;

    /** Clients whose reports a roll-out counts. */
    public static final int ROLLOUT_CLIENTS_MAX = 10_000;

    /** Sessions that a roll-out remembers for one client name. */
    public static final int TRIAL_SESSIONS_MAX = 32;

    /** Roll-outs of one path that were taken back since its stable value changed. */
    public static final int TAKEN_BACK_MAX = 32;

    public static final int APPROVALS_REQUIRED_MAX = 5;

    /** A review can need more approvals than any one protection requires, because protections may name different roles. */
    public static final int APPROVALS_PER_REVIEW_MAX = 16;

    public static final int REVIEWS_OPEN_PER_AUTHOR_MAX = 20;
    public static final int REVIEWS_KEPT_MAX = 200;

    /** The history stores the reason for an emergency with every changed path. */
    public static final int EMERGENCY_CHARS_MAX = 500;

    /** Leases in one {@link LeaderCommand.CheckpointLeases}. */
    public static final int LEASES_PER_CHECKPOINT_MAX = 10_000;

    /** Lamport stamps of ledgers end here, so that a JSON number holds each. */
    public static final long STAMP_MAX = (1L << 53) - 1;

    /** Content of an entry of a ledger: a value, a key, an author and metadata. */
    public static final int LEDGER_ENTRY_BYTES_MAX = VALUE_BYTES_MAX + Key.SIZE_BYTES_MAX + 2 * TEXT_BYTES_MAX + 64;

    public static final int HOOK_URL_CHARS_MAX = 2_048;
    public static final int HOOK_PRIORITY_MAX = 1_000;
    public static final int LABELS_MAX = 64;
    public static final int CLUSTER_EVENTS_MAX = 1_000;

    /** The {@linkplain dev.parley.store.view.HookBacklog#weight weight} of one hook's backlog. */
    public static final int HOOK_BACKLOG_MAX = 2_000;

    public static final int MEMBERS_MAX = 1_000;

    /** Open writers; one more ends the oldest. */
    public static final int WRITERS_MAX = 1_000;

    public static final int ARGUMENTS_BYTES_MAX = 64 << 10;
    public static final int RESTARTS_MAX = 1_000;
    public static final long PROCESS_MILLIS_MAX = Duration.ofHours(1).toMillis();
    public static final int TAGS_MAX = 32;
    public static final int METADATA_MAX = 64;
    public static final int HANDED_OVER_BYTES_MAX = 256 << 10;
    public static final int RECORDS_PER_PROCESS_MAX = 1_000;

    /** Replaced workers of one process that are still being asked to stop. */
    public static final int REPLACED_WORKERS_MAX = 16;

    /** The kinds, commands and callback hosts of one node together. */
    public static final int ABILITIES_MAX = 100_000;

    public static final int RECORD_ID_BYTES_MAX = 512;

    /** How far a batch's own clock may lead the leader's last tick. */
    public static final Duration CLOCK_LEAD_MAX = Duration.ofSeconds(10);

    /** How much older a tick makes what is remembered; so a leader ticks at least this often. */
    public static final Duration AGE_PER_TICK_MAX = Duration.ofSeconds(10);

    /** Newest entries that are never trimmed. */
    public static final int ENTRIES_KEPT_MIN = 100;

    public static final int PERMISSIONS_PER_ROLE_MAX = 1_000;

    public static final int ISSUER_KEYS_BYTES_MAX = 32 << 10;

    /** Keys that one command counts for a new quota; a large value counts as {@link #VALUE_BYTES_PER_KEY} says. */
    public static final int KEYS_COUNTED_MAX = 2_000;

    private Limits() {}
}
