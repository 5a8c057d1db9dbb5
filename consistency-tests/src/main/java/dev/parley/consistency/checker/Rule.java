package dev.parley.consistency.checker;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A promise of the manual that a checker judges, and whose applications a report counts. {@link #toString} is the kind of the finding
 * that a violation causes.
 */
public enum Rule {
    EARLY("A lease lasts for its TTL from the sending of the last acknowledged renewal"),
    OUTLIVED("A revocation ends a lease, together with its keys and locks"),
    ENDLESS("A lease that nobody renews expires, together with its keys and locks"),
    PARTLY_EXPIRED("All keys of a lease are deleted in one revision"),
    IGNORED_RENEWAL("A renewal that is acknowledged as the TTL ends keeps the lease alive"),
    REVIVED_LEASE("A lease whose renewal was refused has lost its keys"),

    OVERTAKEN("A write with the fence of a former holder is refused"),
    OVERLAPPING_HOLDS("A lock, a leadership or a permit lasts until its release or the end of its lease"),
    TWO_KINDS("A name is held as one kind at a time: as a lock, a semaphore, an election or a process"),
    TOKEN_ORDER("Each fencing token is greater than all earlier tokens"),
    QUEUE_ORDER("Waiting clients get a lock in the order in which they queued"),
    FORMER_LEADER("Clients see the leaders of an election in order"),

    NO_FAILOVER("A singleton runs on another node once its node has failed"),
    STILL_RUNNING("A node that is cut off stops its singletons before another node may start them"),

    REFUSED_AND_COMMITTED("A refused change of the configuration is never committed"),
    MISSING("An acknowledged change of the configuration is committed as a whole"),
    NO_MAJORITY("A change of the configuration needs the acks of a majority"),
    WRONG_VALUE("A read of an entry shows the value at the revision that the response names"),
    WRONG_LAYERS("A read of several layers shows one revision"),
    IGNORED_PRECONDITION("A change is committed only if its If-Match, If-None-Match or unchanged holds"),
    MIXED_ROLLBACK("A rollback restores every entry, also beside other changes"),
    WRONG_EVENTS("A watch of the configuration delivers each change once, whole and in order"),
    SILENT_WATCH("A watch of the configuration reaches the newest change"),
    STRANDED_WATCH("A node without a quorum sends its watchers away"),

    MISSED_MESSAGE("A reader of a room or a channel that resumes at any node gets every message, or learns of a gap"),
    REPEATED_MESSAGE("A reader of a room or a channel gets no message twice"),

    EARLY_LEFT("A member of a group stays for its TTL"),
    ENDLESS_MEMBER("A member that does not renew or has lost its node, and a user without a connection, leave"),
    FALSE_LEFT("A user is present while any connection lasts"),
    WRONG_FINAL_VALUE("A key ends with the result of its last write"),
    STALE_READ("Every kind of read at any node reflects all acknowledged writes"),
    BELOW_MIN_REVISION("A stale read with min_revision shows at least that revision"),
    WRONG_PAST("A read, an export or a diff at a past revision shows that revision"),
    WRONG_HISTORY("The history of a key or an entry has every version, newest first"),
    TORN_LISTING("All pages of a listing show one revision"),
    IGNORED_CONDITION("A write to a key, a schema or a process is applied only if its condition holds"),
    TORN_TRANSACTION("A transaction runs one branch in one revision, and sees its own writes"),
    REORDERED_LOAD("A bulk load applies and reports its lines in order"),
    REPEATED_WRITE("A retry with the same Idempotency-Key or lease takes effect only once"),
    WRONG_WATCH("A watch with initial, with a filter, by long polls or on a WebSocket delivers each change once"),
    SLEEPING_READ("A read that waits for a change responds when the change happens"),
    UNGUARDED_WRITE("Every write to a guarded key needs a fence for each guard"),
    FOREIGN_LEASE("The end of a lease deletes no key that has left that lease"),
    STUCK_WAITER("The first waiting client gets a lock, a permit or a leadership after its release"),
    DEPARTED_WAITER("A waiting client that disconnects or loses its lease leaves the queue"),
    TIMED_OUT_WAITER(
            "A wait for a lock ends with a grant, or after its timeout with no grant and no place in the queue"),
    WRONG_OUTCOME("A write with a short timeout is applied if it was acknowledged, and never if it was refused"),
    IGNORED_ABORT(
            "A roll-out that is aborted as its last stage ends is either reverted or finished, as the response says"),
    WRONG_ELECTION_STREAM("The stream of an election shows the current leader, and then each change"),
    NOT_APPLIED("A change waits for the members that applied asks for, and those members show it"),
    IGNORED_QUORUM("A change with quorum=all needs the ack of every member"),
    INVALID_COMMIT("Concurrent changes never violate a schema, or put one entry below another"),
    REVIVED_PROCESS("A stopped process stays stopped through an update"),
    WRONG_GROUP_EVENTS("A group's stream reports each arrival, departure and broadcast once, and no move"),
    MESSAGE_ORDER("A publisher's messages keep their order, and a reply follows what its author has seen"),
    UNDELETED_MESSAGE("A deletion of a channel or a room removes the earlier messages at every node"),
    TOO_FEW_COPIES("A message with acks=majority is on a majority of the nodes");

    /**
     * How long a healthy cluster may take for something that it does by itself, such as an expiry or a failover. The bound is far above
     * the promised times, so that a busy machine causes no false alarm.
     */
    public static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final Map<String, Rule> BY_KIND =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(Rule::toString, rule -> rule));

    private final String promise;

    Rule(String promise) {
        this.promise = promise;
    }

    /** Returns the promise as a sentence without a period. */
    public String promise() {
        return promise;
    }

    /** Returns the rule whose violations have this kind. */
    public static Optional<Rule> ofKind(String kind) {
        return Optional.ofNullable(BY_KIND.get(kind));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
