package dev.parley.store.data;

import java.util.Locale;

/**
 * Everything that a cluster or a node can run out of because there may only be so many. Refusals, reserves, the metrics with their alert,
 * and the warnings of {@code parley doctor} all follow from this table.
 *
 * <p>A limit with a <em>share</em> has a reserve above its maximum, so that one user cannot lock out the others. A user who holds less
 * than the share may exceed the maximum by a fifth, and an administrator by three tenths.
 *
 * <p>The state machine decides by these numbers, so they change only with the format level.
 */
public enum CountedLimit {
    ROLLOUTS(Scope.CLUSTER, 100, 5, "finish or abort roll-outs"),
    OPEN_REVIEWS(Scope.CLUSTER, 100, 0, "approve or reject reviews"),
    PENDING_PROPOSALS(Scope.CLUSTER, 10_000, 0, "start or remove the members that do not vote"),
    SCHEMAS(Scope.CLUSTER, 1_000, 50, "delete unused schemas"),
    PROTECTIONS(Scope.CLUSTER, 100, 5, "protect whole environments instead of single prefixes"),
    FREEZES(Scope.CLUSTER, 100, 5, "end the freezes that are no longer needed"),
    HOOKS(Scope.CLUSTER, 100, 5, "delete unused hooks"),
    GUARDS(Scope.CLUSTER, 1_000, 50, "delete unused guards"),
    QUOTAS(Scope.CLUSTER, 1_000, 50, "delete unused quotas"),
    PROCESSES(Scope.CLUSTER, 10_000, 500, "remove unused processes"),
    LEASES(Scope.CLUSTER, 1_000_000, 0, "revoke unused leases, or let keys share a lease"),
    USERS(Scope.CLUSTER, 10_000, 0, "delete unused users"),
    ROLES(Scope.CLUSTER, 1_000, 0, "delete unused roles"),
    TOKENS(Scope.CLUSTER, 100_000, 1_000, "remove unused tokens, and give new ones a ttl"),
    ISSUERS(Scope.CLUSTER, 64, 0, "delete unused issuers"),
    MEMBERS(Scope.CLUSTER, Limits.MEMBERS_MAX, 0, "remove the members that will not return"),
    CHANNELS(Scope.CLUSTER, 256, 12, "delete unused channels; GET /v1/channels lists them all"),
    ROOMS(Scope.CLUSTER, 1_000, 50, "delete unused chat rooms; GET /v1/chat/rooms?all=true lists them all"),
    CHANNEL_DELETIONS(Scope.CLUSTER, 5_000, 0, "start or remove the members that are down"),
    ROOM_DELETIONS(Scope.CLUSTER, 5_000, 0, "start or remove the members that are down"),
    GROUP_MEMBERS(Scope.NODE, 10_000, 0, "let clients join through other nodes"),
    CHAT_CLIENTS(Scope.NODE, 5_000, 0, "spread the clients over more nodes"),
    CONNECTIONS(Scope.NODE, 20_000, 0, "spread the clients over more nodes"),
    // Only the node's heap and its operating system bound these two.
    CONNECTION_BYTES(Scope.NODE, Integer.MAX_VALUE, 0, "give the node more memory, or add nodes"),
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

    private final Scope scope;
    private final int max;
    private final int share;
    private final String remedy;

    CountedLimit(Scope scope, int max, int share, String remedy) {
        this.scope = scope;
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

    public int max() {
        return max;
    }

    /** A user who holds this many cannot use the reserve; 0 if the limit has no reserve. */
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
