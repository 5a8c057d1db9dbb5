package dev.parley.http.api.cluster;

import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.NodeReports.Report;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.util.Optional;

/** How each member is, as far as this node sees. */
public record MemberStates(String self, Replica replica, NodeFacts facts, StatusBoard board) {
    static final String READY = "ready";
    static final String AWAY = "away";

    private static final String JOINING = "joining";
    private static final String SUSPECTED = "suspected";
    private static final String LEAVING = "leaving";

    /** {@code joining}, {@code ready}, {@code suspected} or {@code leaving}; {@code away} of one that is not there. */
    String of(MapView view, String node) {
        Optional<LiveMember> liveMember = LiveMembers.find(view, node);
        if (liveMember.isEmpty()) {
            return facts.alive().contains(node) ? JOINING : AWAY;
        }
        if (node.equals(self)) {
            return board.isDraining() ? LEAVING : replica.status().ready() ? READY : JOINING;
        }
        Optional<Report> report = report(liveMember.get());
        if (report.map(Report::leaving).orElse(false)) {
            return LEAVING;
        }
        if (facts.suspected().contains(node)) {
            return SUSPECTED;
        }
        return report.map(Report::ready).orElse(true) ? READY : JOINING;
    }

    /** The revision it has applied, as it said last; empty when it said nothing yet. */
    Optional<Long> appliedRevision(LiveMember liveMember) {
        return liveMember.node().equals(self)
                ? Optional.of(replica.status().revision())
                : report(liveMember).map(Report::revision);
    }

    private Optional<Report> report(LiveMember liveMember) {
        return board.reports().of(new PeerIdentity(liveMember.node(), liveMember.incarnation()));
    }
}
