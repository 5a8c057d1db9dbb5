package dev.parley.http.node.history;

import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.http.node.history.HistoryReport.Phase;
import dev.parley.http.node.history.HistoryReport.VoterList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a node may continue, from its own report and the recent reports of other nodes.
 *
 * <p>A node yields only to a history with more authority than its own. In descending order, authority comes from a recovery that has
 * started, from a newer committed list of voters, and from the log, which is whatever a majority of the voters or else their leader holds.
 * A stale node has none of these, so it never stops a healthy majority. Any other conflict only raises an alarm, and keeps ZooKeeper
 * servers from joining each other, because one server would overwrite the other's log.
 *
 * <p>The node's own report must be newer than the other reports. Otherwise a change of the voters could look like a conflict.
 */
public final class HistoryRule {

    /** What the node is about to do. */
    public enum Intent {
        /** Start its ZooKeeper server, or connect to ZooKeeper for the first time. */
        START,
        /** Lead or follow after an election in ZooKeeper. */
        JOIN_QUORUM,
        CONTINUE
    }

    public enum Cause {
        /** A recovery has replaced this node's log. */
        REPLACED,
        /** Two recoveries have replaced the same log. Both sides stop. */
        RIVAL_RECOVERY,
        /** The other history has a newer list of voters. */
        SUPERSEDED,
        /** The cluster's log contradicts this node's tables. */
        CONTRADICTED,
        /** This node's peers run a cluster with an unrelated log. */
        FOREIGN_LOG,
        /** Voters have diverged, and this node's side has no majority. The node waits, because a missing voter may settle the conflict. */
        UNDECIDED
    }

    /** Why the node must not go ahead, and the report that shows it. */
    public record Objection(Cause cause, HistoryReport witness) {}

    private final HistoryReport own;
    private final List<HistoryReport> others;

    public HistoryRule(HistoryReport own, Collection<HistoryReport> reports) {
        this.own = own;
        this.others = reports.stream()
                .filter(other -> !own.log().isEmpty() && !other.log().isEmpty())
                .toList();
    }

    /** Returns empty if the node may go ahead. */
    public Optional<Objection> decide(Intent intent) {
        return find(Cause.REPLACED, other -> other.replacedLogs().contains(own.log()))
                .or(() -> find(Cause.RIVAL_RECOVERY, this::isRival))
                .or(() -> find(Cause.SUPERSEDED, this::supersedes))
                .or(() -> find(Cause.CONTRADICTED, this::speaksForTheLog))
                .or(() -> find(Cause.FOREIGN_LOG, other -> intent == Intent.START && runsForeignLog(other)))
                .or(() -> find(Cause.UNDECIDED, other -> intent != Intent.CONTINUE && blocksQuorum(other)));
    }

    /**
     * Whether the node's server may synchronize with the elected server. It never follows a leader with another history, even while the
     * conflict is undecided. A stale node that merely claims the leader's id does not count.
     */
    public boolean mayJoinQuorumOf(int leader) {
        List<HistoryReport> claimants = Stream.concat(Stream.of(own), others.stream())
                .filter(node -> node.runsServer(leader))
                .toList();
        boolean hasDiverged = !claimants.isEmpty() && claimants.stream().allMatch(own::divergesFrom);
        return !hasDiverged && decide(Intent.JOIN_QUORUM).isEmpty();
    }

    /** The nodes of this cluster that hold another history, whichever side has to yield. */
    public List<HistoryReport> conflicts() {
        return others.stream()
                .filter(other -> other.sender().cluster().equals(own.sender().cluster()))
                .filter(other -> sharesLog(other)
                        ? own.divergesFrom(other) || missedVoterChange(own, other) || stoppedAfterMissedChange(other)
                        : hasJoined(other) || isRival(other))
                .toList();
    }

    /** Whether these reports and the node's own show a majority of the voters without any conflict. */
    public static boolean confirmsQuorum(HistoryReport own, Collection<HistoryReport> reports) {
        return own.voters()
                .isMajority(Stream.concat(Stream.of(own), reports.stream())
                        .filter(other ->
                                other.log().isEmpty() || other.log().equals(own.log()) && !own.divergesFrom(other)));
    }

    private Optional<Objection> find(Cause cause, Predicate<HistoryReport> shows) {
        return others.stream().filter(shows).findFirst().map(witness -> new Objection(cause, witness));
    }

    private boolean isRival(HistoryReport other) {
        return !sharesLog(other)
                && !own.replacedLogs().contains(other.log())
                && !Collections.disjoint(own.replacedLogs(), other.replacedLogs());
    }

    /** A node that merely lags behind a change of the voters has an ally that knows of the change. */
    private boolean supersedes(HistoryReport other) {
        if (!sharesLog(other) || !isActive(other) || !own.voters().votes()) {
            return false;
        }
        return missedVoterChange(own, other)
                || own.divergesFrom(other)
                        && alliesAgainst(other)
                                .allMatch(ally ->
                                        ally.voters().version() < other.voters().version());
    }

    /** An only voter stores each change before any other node can commit it, so this conflict is certain even without a chain. */
    private static boolean missedVoterChange(HistoryReport node, HistoryReport other) {
        VoterList voters = node.voters();
        return hasJoined(node)
                && other.phase() != Phase.FOUNDING
                && voters.ids().equals(Set.of(voters.self()))
                && other.voters().version() > voters.proposedVersion();
    }

    /**
     * The report of a running node may be older than a change of the voters that this node has seen since. Only the
     * other node can tell whether it has missed the change, and that node then stops.
     */
    private boolean stoppedAfterMissedChange(HistoryReport other) {
        return other.phase() == Phase.STOPPED && missedVoterChange(other, own);
    }

    private boolean speaksForTheLog(HistoryReport other) {
        return isOpposingVoter(other)
                && !own.voters().isMajority(alliesAgainst(other))
                && (other.voters().leads() && !own.voters().leads()
                        || own.voters()
                                .isMajority(others.stream()
                                        .filter(voter -> isOpposingVoter(voter) && !voter.divergesFrom(other))));
    }

    private boolean blocksQuorum(HistoryReport other) {
        return isOpposingVoter(other) && own.voters().votes() && !confirmsQuorum(own, others);
    }

    private boolean isOpposingVoter(HistoryReport other) {
        return isActive(other)
                && other.voters().votes()
                && other.voters().version() == own.voters().version()
                && other.voters().ids().equals(own.voters().ids())
                && own.divergesFrom(other);
    }

    /** The nodes on this node's side of a fork, including this node. A node that has not reached the fork is on neither side. */
    private Stream<HistoryReport> alliesAgainst(HistoryReport opponent) {
        return Stream.concat(
                Stream.of(own),
                others.stream()
                        .filter(other -> isActive(other) && other.divergesFrom(opponent) && !other.divergesFrom(own)));
    }

    private boolean runsForeignLog(HistoryReport other) {
        if (sharesLog(other)) {
            return false;
        }
        boolean hasServer = own.voters().self() != 0;
        if (own.phase() == Phase.FOUNDING) {
            return (hasServer || other.sender().cluster().equals(own.sender().cluster())) && !isStranded(other);
        }
        // After a change of the voters, the founding addresses may legitimately belong to another cluster.
        return hasServer
                && other.phase() == Phase.JOINED
                && own.voters().version() == Membership.FOUNDING
                && own.voters().ids().size() > 1
                && others.stream().noneMatch(peer -> sharesLog(peer) && hasJoined(peer));
    }

    /** A server that was restarted after the loss of its majority cannot serve again. */
    private boolean isStranded(HistoryReport node) {
        return node.phase() == Phase.STARTING
                && node.voters().self() != 0
                && !node.voters()
                        .isMajority(others.stream().filter(peer -> peer.log().equals(node.log())));
    }

    private boolean sharesLog(HistoryReport other) {
        return own.log().equals(other.log());
    }

    private static boolean isActive(HistoryReport node) {
        return node.phase() == Phase.STARTING || node.phase() == Phase.JOINED;
    }

    private static boolean hasJoined(HistoryReport node) {
        return node.phase() == Phase.JOINED || node.phase() == Phase.STOPPED;
    }
}
