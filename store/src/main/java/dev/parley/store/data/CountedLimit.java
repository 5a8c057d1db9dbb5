package dev.parley.store.data;

import java.util.Locale;

/**
 * Everything that a cluster or a node can run out of because there may only be so many. Refusals, reserves, the metrics with their alert,
 * and the warnings of {@code parley doctor} all follow from this table.
 *
 * <p>While access control is enforced, no user pays for another. A limit that <em>refuses</em> and has a <em>share</em> has a reserve above
 * its maximum: a user who holds less than the share may exceed the maximum by a fifth, and an administrator by three tenths. A limit that
 * <em>evicts</em> takes the oldest item of the largest holder, in the unit that ran out.
 *
 * <p>The state machine decides by these numbers, so they change only with the format level.
 */
public enum CountedLimit {
    ROLLOUTS(Scope.CLUSTER, 100, 5, "finish or abort roll-outs"),
    OPEN_REVIEWS(Scope.CLUSTER, 100, 5, "approve or reject reviews"),
    PENDING_PROPOSALS(Scope.CLUSTER, 10_000, 500, "start or remove the members that do not vote"),
    SCHEMAS(Scope.CLUSTER, 1_000, 50, "delete unused schemas"),
    PROTECTIONS(Scope.CLUSTER, 100, 5, "protect whole environments instead of single prefixes"),
    FREEZES(Scope.CLUSTER, 100, 5, "end the freezes that are no longer needed"),
    HOOKS(Scope.CLUSTER, 100, 5, "delete unused hooks"),
    GUARDS(Scope.CLUSTER, 1_000, 50, "delete unused guards"),
    QUOTAS(Scope.CLUSTER, 1_000, 50, "delete unused quotas"),
    PROCESSES(Scope.CLUSTER, 10_000, 500, "remove unused processes"),
    LEASES(Scope.CLUSTER, 1_000_000, 100_000, "revoke unused leases, or let keys share a lease"),
    USERS(Scope.CLUSTER, 10_000, 500, "delete unused users"),
    ROLES(Scope.CLUSTER, 1_000, 50, "delete unused roles"),
    TOKENS(Scope.CLUSTER, 100_000, 1_000, "remove unused tokens, and give new ones a ttl"),
    // Only administrators add issuers and members, so these two need no reserve.
    ISSUERS(Scope.CLUSTER, 64, 0, "delete unused issuers"),
    MEMBERS(Scope.CLUSTER, Limits.MEMBERS_MAX, 0, "remove the members that will not return"),
    REMEMBERED_RESPONSES(
            Scope.CLUSTER,
            Unit.ITEMS,
            WhenFull.EVICTS,
            Limits.REMEMBERED_ANSWERS_MAX,
            0,
            "send an Idempotency-Key only with writes that must not be applied twice"),
    REMEMBERED_RESPONSE_BYTES(
            Scope.CLUSTER,
            Unit.BYTES,
            WhenFull.EVICTS,
            Limits.REMEMBERED_ANSWERS_BYTES_MAX,
            0,
            "read large values outside of transactions that have an Idempotency-Key"),
    REPORTS(
            Scope.CLUSTER,
            Unit.ITEMS,
            WhenFull.EVICTS,
            Limits.CONFIG_ACKS_MAX,
            0,
            "give instances names that stay the same across restarts; the warning ends an hour later"),
    HOOK_BACKLOG(
            Scope.CLUSTER,
            Unit.ITEMS,
            WhenFull.EVICTS,
            10_000,
            0,
            "fix or delete the failing hooks; parley hook list shows them"),
    LISTED_ROLLOUTS(
            Scope.CLUSTER,
            Unit.ITEMS,
            WhenFull.ROTATES,
            Limits.ROLLOUTS_KEPT_MAX,
            0,
            "look up older roll-outs in the history of the configuration"),
    KEPT_REVIEWS(
            Scope.CLUSTER,
            Unit.ITEMS,
            WhenFull.ROTATES,
            Limits.REVIEWS_KEPT_MAX,
            0,
            "look up older approvals in the history of the configuration"),
    CHANNELS(Scope.CLUSTER, 256, 12, "delete unused channels; GET /v1/channels lists them all"),
    ROOMS(Scope.CLUSTER, 1_000, 50, "delete unused chat rooms; GET /v1/chat/rooms?all=true lists them all"),
    CHANNEL_DELETIONS(Scope.CLUSTER, 5_000, 250, "start or remove the members that are down"),
    ROOM_DELETIONS(Scope.CLUSTER, 5_000, 250, "start or remove the members that are down"),
    // The heap sets the first maximum, and the size of a message between nodes the second.
    ABSENT_INSTANCE_BYTES(
            Scope.NODE,
            Unit.BYTES,
            WhenFull.EVICTS,
            Integer.MAX_VALUE,
            0,
            "give instances names that stay the same across restarts, or give the node more memory"),
    CONNECTED_INSTANCE_BYTES(
            Scope.NODE,
            Unit.BYTES,
            WhenFull.EVICTS,
            14 << 20,
            0,
            "spread the instances over more nodes, or give them fewer labels"),
    GROUP_MEMBERS(Scope.NODE, 10_000, 500, "remove unused members, or let clients join through other nodes"),
    CHAT_CLIENTS(Scope.NODE, 5_000, 250, "spread the clients over more nodes"),
    WAITING_CHANGES(Scope.NODE, 1_000, 50, "combine changes of the configuration into releases"),
    // The node's heap or open files can lower the following limits, so their reserves are those of Reserve.within.
    GROUP_MEMBER_BYTES(
            Scope.NODE,
            Unit.BYTES,
            WhenFull.REFUSES,
            3 << 20,
            0,
            "remove unused members, give members less data, or let clients join through other nodes"),
    CONNECTIONS(Scope.NODE, 20_000, 0, "spread the clients over more nodes"),
    // Only the node's heap and its operating system bound the rest.
    USED_TICKETS(Scope.NODE, Integer.MAX_VALUE, 0, "let browsers reconnect less often"),
    BODY_BYTES(
            Scope.NODE,
            Unit.BYTES,
            WhenFull.REFUSES,
            Integer.MAX_VALUE,
            0,
            "send fewer large requests at once, or give the node more memory"),
    CONNECTION_BYTES(
            Scope.NODE, Unit.BYTES, WhenFull.REFUSES, Integer.MAX_VALUE, 0, "give the node more memory, or add nodes"),
    DESCRIPTORS(
            Scope.NODE,
            Integer.MAX_VALUE,
            0,
            "raise the node's hard limit of open files (ulimit -Hn, or LimitNOFILE for systemd) to 65536");

    /** Whether all nodes count the same items, or each node counts its own. */
    public enum Scope {
        CLUSTER,
        NODE
    }

    /** What a limit counts. */
    public enum Unit {
        ITEMS,
        BYTES
    }

    /** What happens to one more item. */
    public enum WhenFull {
        REFUSES,
        /** The limit evicts an older item before that item expires, so the holder loses it. */
        EVICTS,
        /** An older item goes from a history. Every cluster fills such a limit in time, so that is no reason for a warning. */
        ROTATES
    }

    private final Scope scope;
    private final Unit unit;
    private final WhenFull whenFull;
    private final int max;
    private final int share;
    private final String remedy;

    CountedLimit(Scope scope, int max, int share, String remedy) {
        this(scope, Unit.ITEMS, WhenFull.REFUSES, max, share, remedy);
    }

    CountedLimit(Scope scope, Unit unit, WhenFull whenFull, int max, int share, String remedy) {
        this.scope = scope;
        this.unit = unit;
        this.whenFull = whenFull;
        this.max = max;
        this.share = share;
        this.remedy = remedy;
    }

    /** The name in errors, metrics and stored data, so a constant must not be renamed. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Scope scope() {
        return scope;
    }

    public Unit unit() {
        return unit;
    }

    public WhenFull whenFull() {
        return whenFull;
    }

    public int max() {
        return max;
    }

    /** A user who holds this many cannot use the reserve; 0 if the limit has no reserve, or one {@linkplain Reserve#within within} it. */
    public int share() {
        return share;
    }

    public String remedy() {
        return remedy;
    }

    /** The most that can exist, including the whole reserve. Buffers and decoders must allow for this number. */
    public int ceiling() {
        return share == 0 ? max : max + max * 3 / 10;
    }

    /** How many may exist once the claimant, who already holds some, has created another one. */
    public int maxFor(Claimant claimant, long held) {
        if (claimant.isAdministrator()) {
            return ceiling();
        }
        return !claimant.user().isEmpty() && held < share ? max + max / 5 : max;
    }
}
