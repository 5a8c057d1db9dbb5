package dev.parley.http.api.cluster;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.message.Problem;
import dev.parley.store.command.Outcome;
import dev.parley.store.replica.Replica;
import java.util.Locale;
import java.util.Optional;

/** Why a node refuses some kind of write until an operator acts. Each reason has a gauge, and a finding in {@code parley doctor}. */
public enum RefusalReason {
    NOT_READY("serves no requests", "run parley doctor with that node as its --endpoint"),
    DISK_FULL("refuses writes because its disk is nearly full", "free some disk space"),
    DISK_STALLED("refuses writes because its disk has stalled", "check the node's volume"),
    LOG_FULL(
            "refuses writes because the log is full",
            "start or remove the missing members, and check the disks of the others"),
    ZOOKEEPER_QUOTA(
            "has refused writes that exceed ZooKeeper's hard quota", "have the quota raised, or lower log.bytes-max"),
    AUDIT_LOG_FULL(
            "refuses the requests that its audit log cannot record",
            "free space for the directory audit, and check its volume and permissions"),
    CHAT_BROKEN(
            "refuses chat messages because it cannot write its chat history",
            "see the reason in the node's log, check its disk, and restart the node"),
    TOO_FEW_VOTES(
            "refuses changes of the configuration because too few members vote", "start or remove the missing members"),
    KEY_MISSING(
            "lacks a key that it needs to seal or open secrets",
            "give every node the same config.key-file, and restart it"),
    ISSUER_UNAVAILABLE(
            "has refused requests because an identity provider is unavailable",
            "check that the node can reach the provider; see docs/operating/calling-out.md"),
    NODE_FULL("has refused connections or leases for lack of memory", "give the node more memory, or add nodes"),
    QUOTA_EXCEEDED(
            "has refused writes that exceed a quota",
            "raise the quota, or delete keys; parley quota list shows the usage"),
    UPGRADE_UNFINISHED(
            "has refused requests that need a higher format level",
            "run the new version without cluster.format-level-max on every member");

    private static final Problem UPGRADE = Outcomes.refusal(Replica.Refusal.UPGRADE_UNFINISHED);

    private final String what;
    private final String remedy;

    RefusalReason(String what, String remedy) {
        this.what = what;
        this.remedy = remedy;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    NodeFinding finding() {
        return new NodeFinding(label(), what, remedy);
    }

    /** Empty for the reasons that {@link NodeCheckup} can tell from the node's state alone. */
    public static Optional<RefusalReason> of(Problem problem) {
        return switch (problem.type()) {
            case TOO_FEW_VOTES -> Optional.of(TOO_FEW_VOTES);
            case KEY_MISSING -> Optional.of(KEY_MISSING);
            case ISSUER_UNAVAILABLE -> Optional.of(ISSUER_UNAVAILABLE);
            case NODE_FULL -> Optional.of(NODE_FULL);
            default -> problem.detail().equals(UPGRADE.detail()) ? Optional.of(UPGRADE_UNFINISHED) : Optional.empty();
        };
    }

    /** Like {@link #of(Problem)}, for the writes of all APIs. */
    public static Optional<RefusalReason> of(Replica.Result result) {
        return switch (result) {
            case Replica.Result.NotApplied(var why)
            when why == Replica.Refusal.ENSEMBLE_QUOTA -> Optional.of(ZOOKEEPER_QUOTA);
            case Replica.Result.NotApplied(var why)
            when why == Replica.Refusal.LEASES_FULL || why == Replica.Refusal.LEASE_SHARE_USED ->
                Optional.of(NODE_FULL);
            case Replica.Result.Decided decided
            when decided.outcome() instanceof Outcome.QuotaExceeded -> Optional.of(QUOTA_EXCEEDED);
            default -> Optional.empty();
        };
    }
}
