package dev.parley.consistency.checker;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A promise of the manual that a checker judges, and whose applications a report counts. {@link #toString} is the kind of the finding
 * that a violation causes.
 */
public enum Rule {
    EARLY("A lease lasts for its TTL from the sending of the last acknowledged renewal"),
    OUTLIVED("A revocation deletes the keys of a lease"),
    ENDLESS("A lease that nobody renews expires, together with its keys and locks"),
    PARTLY_EXPIRED("All keys of a lease are deleted in one revision"),

    OVERTAKEN("A write with the fence of a former holder is refused"),
    OVERLAPPING_HOLDS("A lock, a leadership or a permit lasts until its release or the end of its lease"),
    TOKEN_ORDER("Each fencing token is greater than all earlier tokens"),
    QUEUE_ORDER("Waiting clients get a lock in the order in which they queued"),
    FORMER_LEADER("Clients see the leaders of an election in order"),

    NO_FAILOVER("A singleton runs on another node once its node has failed"),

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
    ENDLESS_MEMBER("A member that does not renew, or a user without a connection, leaves"),
    FALSE_LEFT("A user is present while any connection lasts");

    /**
     * How long a healthy cluster may take for something that it does by itself, such as an expiry or a failover. The bound is far above
     * the promised times, so that a busy machine causes no false alarm.
     */
    public static final Duration DEADLINE = Duration.ofSeconds(30);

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
        return Stream.of(values()).filter(rule -> rule.toString().equals(kind)).findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
