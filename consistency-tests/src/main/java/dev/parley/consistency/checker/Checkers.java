package dev.parley.consistency.checker;

import dev.parley.consistency.checker.linearizability.MutexModel;
import dev.parley.consistency.checker.linearizability.RegisterModel;
import dev.parley.consistency.checker.linearizability.StringModel;
import dev.parley.consistency.checker.linearizability.VersionedRegisterModel;
import dev.parley.consistency.history.MalformedHistoryException;
import dev.parley.consistency.json.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The checkers by the name of their model, which is the argument of {@code consistency check --model}. */
public final class Checkers {

    /**
     * A checker that can be chosen by name.
     *
     * @param summary the operations, and what is checked, in one line
     * @param evidence the operations that the model can judge
     * @param create makes a checker for objects with this initial state; null stands for the usual one
     */
    public record Entry(String summary, Evidence evidence, Function<Json, Checker> create) {}

    private static final Map<String, Entry> ENTRIES = new LinkedHashMap<>();

    static {
        addWithInitial(
                "cas-register",
                Evidence.named("read", "cas"),
                "read, write, cas; linearizable per key",
                initial -> new LinearizabilityChecker(new RegisterModel("cas-register", initial)));
        addWithInitial(
                "register",
                Evidence.named("read", "cas"),
                "read, write, cas; linearizable per key, the same as cas-register",
                initial -> new LinearizabilityChecker(new RegisterModel("register", initial)));
        add(
                "versioned-register",
                ModelEvidence.VERSIONS,
                "like cas-register, but also checks the version and revision of every response",
                () -> (history, limits) -> new LinearizabilityChecker(new VersionedRegisterModel())
                        .check(history, limits)
                        .and(new RevisionOrderChecker().check(history, limits)));
        add(
                "kv",
                Evidence.named("get"),
                "get, put, append on strings; linearizable per key",
                () -> new LinearizabilityChecker(new StringModel()));
        add("set", Evidence.named("read"), "add, remove, read; linearizable", SetChecker::new);
        add(
                "set-full",
                Evidence.named("read"),
                "add, read; no element is lost",
                () -> new SetFullChecker(false, false));
        add(
                "set-full-linearizable",
                Evidence.named("read"),
                "add, read; no element is lost, and no read is stale",
                () -> new SetFullChecker(true, false));
        add(
                "set-final-read",
                Evidence.named("read"),
                "add, read; the last read shows every acknowledged element",
                SetFinalReadChecker::new);
        addWithInitial(
                "counter",
                Evidence.named("read"),
                "add, read; every read is within bounds",
                initial -> new CounterChecker(wholeNumber("counter", initial).orElse(0L)));
        add(
                "watch",
                ModelEvidence.EVENTS,
                "write, delete, watch, log, get, get-all, list; every event arrives once and in order, and reads agree",
                WatchChecker::new);
        add("unique-ids", ModelEvidence.IDS, "generate; no id is generated twice", UniqueIdsChecker::new);
        add(
                "list-append",
                ModelEvidence.TRANSACTIONS,
                "txn of [append, key, element] and [r, key, list]; strictly serializable",
                TransactionChecker::ofLists);
        addWithInitial(
                "bank",
                ModelEvidence.BALANCES,
                "transfer, read; the total never changes",
                initial -> wholeNumber("bank", initial).map(BankChecker::new).orElseGet(BankChecker::new));
        add(
                "unordered-queue",
                Evidence.named("dequeue"),
                "enqueue, dequeue; linearizable bag",
                UnorderedQueueChecker::new);
        add(
                "total-queue",
                Evidence.named("dequeue", "drain"),
                "enqueue, dequeue, drain; every element is dequeued",
                TotalQueueChecker::new);
        add(
                "mutex",
                ModelEvidence.MUTEX,
                "acquire, release; linearizable",
                () -> new LinearizabilityChecker(new MutexModel()));
        addWithInitial(
                "rw-register",
                ModelEvidence.TRANSACTIONS,
                "txn of [w, key, value] and [r, key, value]; strictly serializable",
                TransactionChecker::ofRegisters);
        add(
                "long-fork",
                ModelEvidence.FORKS,
                "read of [r, key, value]; no two reads see two writes in opposite orders",
                LongForkChecker::new);
        add(
                "causal-reverse",
                ModelEvidence.VISIBLE_WRITES,
                "write, read; no read shows a write without those that precede it",
                CausalReverseChecker::new);
        add(
                "fenced-writes",
                ModelEvidence.FENCED_WRITES,
                "hold; no write is accepted after a later token was granted",
                FencingChecker::new);
        add(
                "semaphores",
                Evidence.RULES,
                "hold, queue, abandon; holders fit into the limit, waiters keep their order, and leases end",
                SemaphoreChecker::new);
        add(
                "one-holder",
                Evidence.RULES,
                "lock, shared-lock, semaphore, election, process; a name is held as one kind at a time",
                OneHolderChecker::new);
        add(
                "elections",
                ModelEvidence.LEADERS,
                "hold, leader; one leader at a time, seen in order",
                ElectionChecker::new);
        add(
                "singletons",
                ModelEvidence.INSTANCES,
                "owner, act, failover, beats; one instance at a time, seen in order, and moved from a failed node",
                SingletonChecker::new);
        add(
                "leases",
                Evidence.RULES,
                "live, expire; no key vanishes before its lease expires or outlives it",
                LeaseChecker::new);
        add(
                "ledger",
                ModelEvidence.ENTRIES,
                "append, read, prove; append-only, without gaps, and every proof holds",
                LedgerChecker::new);
        add(
                "chat",
                Evidence.named("read", "history"),
                "post, read, history; all nodes show every message once and in the same order",
                ChatChecker::new);
        add(
                "resumed-readers",
                Evidence.RULES,
                "post, follow, drain; a reader gets each message once, or learns of a gap",
                ResumedReadersChecker::new);
        add(
                "final-values",
                Evidence.RULES,
                "put, txn, delete, delete-range, list; each key ends with the result of a last write",
                FinalValuesChecker::new);
        add(
                "probes",
                Evidence.RULES,
                "any operations, which return observations; the client saw what it expected",
                ProbeChecker::new);
        add(
                "presence",
                Evidence.RULES,
                "member, tabs, orphan; members and users leave neither early nor never",
                PresenceChecker::new);
        add(
                "config",
                ModelEvidence.CHANGES,
                "set, delete, release, rollback, read, layers, watch, cut-off, history; every committed change"
                        + " appears once, atomically and in order",
                ConfigHistoryChecker::new);
        add(
                "rollout",
                ModelEvidence.STAGES,
                "set, rollout, read, watch, reject, trial, fleets, history; each client sees the value for its stage",
                RolloutChecker::new);
        add(
                "backup",
                Evidence.named("restored"),
                "add, change, delete, backup, restored; a backup is the store at one revision",
                BackupChecker::new);
        add(
                "real-clients",
                Evidence.named("watched", "hold", "journal"),
                "write, watched, hold, journal; watchers miss nothing, and jobs under a lock never overlap",
                RealClientsChecker::new);
        add(
                "disaster",
                Evidence.ANY,
                "add, read, watch, lock; a disaster loses only the newest writes, and leaves one history",
                DisasterChecker::new);
        add(
                "workers",
                ModelEvidence.INSTANCES,
                "owner, beats, exits; like singletons, and one job remains, no tick runs twice, no node halts",
                WorkerChecker::new);
        add(
                "bystanders",
                Evidence.ANY,
                "put, get, renew, watched, livez; no call fails, no lock or event is lost, and nodes stay responsive",
                BystanderChecker::new);
        add("stats", Evidence.ANY, "any operations; each kind succeeded at least once", StatsChecker::new);
    }

    private Checkers() {}

    private static void addWithInitial(String name, Evidence evidence, String summary, Function<Json, Checker> create) {
        ENTRIES.put(name, new Entry(summary, evidence, initial -> evidence.countedIn(name, create.apply(initial))));
    }

    /** Adds a checker of objects that are always empty at first. */
    private static void add(String name, Evidence evidence, String summary, Supplier<Checker> create) {
        addWithInitial(name, evidence, summary, initial -> {
            if (!isEmpty(initial)) {
                throw new MalformedHistoryException(
                        "the initial state of the model " + name + " must be empty, not " + initial.text());
            }
            return create.get();
        });
    }

    private static boolean isEmpty(Json initial) {
        return switch (initial) {
            case Json.Null() -> true;
            case Json.Text(String text) -> text.isEmpty();
            case Json.Array(List<Json> items) -> items.isEmpty();
            case Json.Obj(Map<String, Json> members) -> members.isEmpty();
            case Json.Bool value -> false;
            case Json.Int value -> false;
            case Json.Decimal value -> false;
        };
    }

    private static Optional<Long> wholeNumber(String name, Json initial) {
        if (initial instanceof Json.Int(long number)) {
            return Optional.of(number);
        }
        if (initial.isNull()) {
            return Optional.empty();
        }
        throw new MalformedHistoryException(
                "the initial state of the model " + name + " must be a whole number, not " + initial.text());
    }

    public static Map<String, Entry> all() {
        return Collections.unmodifiableMap(ENTRIES);
    }

    /**
     * Returns the entry of a model.
     *
     * @throws IllegalArgumentException if there is no such model
     */
    public static Entry entry(String model) {
        Entry entry = ENTRIES.get(model);
        if (entry == null) {
            throw new IllegalArgumentException(
                    "unknown model " + model + "; known: " + String.join(", ", ENTRIES.keySet()));
        }
        return entry;
    }

    /**
     * Says what a model verifies, as a clause for a report.
     *
     * @throws IllegalArgumentException if there is no such model
     */
    public static String guarantee(String model) {
        return "the history fits the model " + model + " (" + entry(model).summary() + ")";
    }

    /** The checker of that name, for objects with the usual initial state. */
    public static Optional<Checker> named(String name) {
        return named(name, Json.NULL);
    }

    /**
     * The checker of that name.
     *
     * @throws MalformedHistoryException when its objects cannot have this initial state
     */
    public static Optional<Checker> named(String name, Json initial) {
        return Optional.ofNullable(ENTRIES.get(name))
                .map(entry -> entry.create().apply(initial));
    }
}
