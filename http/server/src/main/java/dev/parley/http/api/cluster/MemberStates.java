package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.chat.ChatHealth;
import dev.parley.coordination.health.DiskStatus;
import dev.parley.coordination.health.NodeReports.Report;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.util.Optional;

/** How each member is, as far as this node sees. */
public record MemberStates(String self, Replica replica, NodeFacts facts, StatusBoard board, ChatHealth chat) {
    static final String READY = "ready";
    private static final String AWAY = "away";

    private static final String JOINING = "joining";
    private static final String SUSPECTED = "suspected";
    private static final String STALLED = "stalled";
    private static final String LEAVING = "leaving";

    /** Whether the node has a session, or had one so recently that the cluster has not noticed its end. */
    boolean isPresent(MapView view, String node) {
        return LiveMembers.find(view, node).isPresent() || facts.alive().contains(node);
    }

    /** Empty if the node has not reported on its disk recently, or runs an earlier release. */
    Optional<DiskStatus> disk(String node) {
        return Optional.ofNullable(board.reports().disks().current().get(node));
    }

    /** {@code joining}, {@code ready}, {@code suspected}, {@code stalled} or {@code leaving}; {@code away} for a node that is not present. */
    String of(MapView view, String node) {
        boolean answers = !facts.suspected().contains(node);
        if (answers && disk(node).filter(disk -> disk.state().isStalled()).isPresent()) {
            return STALLED;
        }
        Optional<LiveMember> liveMember = LiveMembers.find(view, node);
        if (liveMember.isEmpty()) {
            return facts.alive().contains(node) ? JOINING : AWAY;
        }
        if (node.equals(self)) {
            return board.isDraining() ? LEAVING : replica.status().ready() ? READY : JOINING;
        }
        if (board.reports().isLeaving(new PeerIdentity(node, liveMember.get().incarnation()))) {
            return LEAVING;
        }
        if (!answers || board.reports().expired().contains(node)) {
            return SUSPECTED;
        }
        return report(liveMember.get()).map(Report::ready).orElse(true) ? READY : JOINING;
    }

    /** The revision it has applied, as it said last; empty if it has not reported recently. */
    Optional<Long> appliedRevision(LiveMember liveMember) {
        return liveMember.node().equals(self)
                ? Optional.of(replica.status().revision())
                : report(liveMember).map(Report::revision);
    }

    private Optional<Report> report(LiveMember liveMember) {
        return board.reports().of(new PeerIdentity(liveMember.node(), liveMember.incarnation()));
    }
}
