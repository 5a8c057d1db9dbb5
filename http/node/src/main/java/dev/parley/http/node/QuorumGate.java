package dev.parley.http.node;

import dev.parley.coordination.zookeeper.server.QuorumCheck;
import dev.parley.http.node.history.Estrangement;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.history.HistoryRule;
import dev.parley.http.node.history.StrangerRule;
import dev.parley.http.node.history.StrangerRule.Stranger;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares histories between an election in ZooKeeper and the synchronization, in which the leader would truncate a diverged follower's
 * log or append its own entries to that log.
 *
 * <p>A follower needs a fresh answer from the leader itself. Another voter may not have reached the fork yet, and a failed probe proves
 * nothing: after a pause of this process, its connections are often dead and its timeouts have expired. Only if the leader stays silent
 * does the follower join without that answer, because an unreachable HTTP port must not cost the cluster its quorum. A node's refusal is
 * not silence, and {@link StrangerRule} decides about it. A proxy's refusal is silence.
 */
final class QuorumGate implements QuorumCheck {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumGate.class);

    /** A number of rounds instead of a deadline, which a pause of this process could use up. */
    private static final int ROUNDS = 3;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final Duration ANSWER_POLL = Duration.ofMillis(2);

    /** What the gate needs of its node. */
    interface Host {
        HistoryReport report();

        /** The URLs of all other known nodes. */
        Set<String> urls();

        /** Those of {@link #urls} that belong to ZooKeeper servers, by the servers' ids. */
        Map<Integer, String> serverUrls();

        /** Receives the stranger that keeps the server out of the quorum, or empty if none does. */
        void keptOutBy(Optional<Stranger> stranger);

        boolean hasStoppedServing();
    }

    private final HistoryProbes probes;
    private final Host host;
    private final StopSignal stop;

    QuorumGate(HistoryProbes probes, Host host, StopSignal stop) {
        this.probes = probes;
        this.host = host;
        this.stop = stop;
    }

    @Override
    public boolean mayVote() {
        return passes(StrangerRule::againstVoting);
    }

    @Override
    public boolean mayJoin(int leader) {
        if (compare(leader)) {
            return !host.hasStoppedServing();
        }
        // The next election would have the same result at once.
        stop.of(RETRY_PAUSE);
        return false;
    }

    private boolean passes(Function<StrangerRule, Optional<Stranger>> objection) {
        Map<String, Estrangement> estranged = probes.estranged();
        Optional<Stranger> stranger = estranged.isEmpty() || stop.isOver()
                ? Optional.empty()
                : objection.apply(new StrangerRule(host.report(), host.serverUrls(), estranged));
        // The reason stays on display during the election that follows a refusal.
        if (stranger.isPresent() || estranged.isEmpty()) {
            host.keptOutBy(stranger);
        }
        return stranger.isEmpty() && !stop.isOver();
    }

    private boolean compare(int leader) {
        for (int round = 0; round < ROUNDS; round++) {
            List<HistoryReport> answers = probe(leader);
            if (!passes(rule -> rule.againstJoining(leader, probes.recent()))) {
                return false;
            }
            host.keptOutBy(Optional.empty());
            HistoryReport self = host.report();
            if (self.chain().isEmpty()) {
                return true;
            }
            if (!new HistoryRule(self, answers).mayJoinQuorumOf(leader)) {
                return false;
            }
            if (includesLeader(self, answers, leader)) {
                return true;
            }
            if (!stop.of(RETRY_PAUSE)) {
                return false;
            }
        }
        String why = probes.silenceAt(host.serverUrls().getOrDefault(leader, ""))
                .map(PeerClient.Reply.Nothing::why)
                .orElse("no response");
        LOG.atWarn()
                .addKeyValue("server", leader)
                .addKeyValue("why", why)
                .log("the node that runs ZooKeeper's leader is not responding over HTTP, so its history"
                        + " cannot be verified");
        // The leader may still be able to probe this node.
        List<HistoryReport> recent = probes.recent();
        return new HistoryRule(host.report(), recent).mayJoinQuorumOf(leader);
    }

    /** Waits only for the new leader and a majority of the voters, so that a failed leader does not delay its own replacement. */
    private List<HistoryReport> probe(int leader) {
        HistoryReport self = host.report();
        HistoryProbes.Round round = probes.send(self, host.urls());
        CompletableFuture<Void> done = round.done();
        String leaderUrl = host.serverUrls().getOrDefault(leader, "");
        while (!done.isDone() && stop.of(ANSWER_POLL)) {
            List<HistoryReport> answers = List.copyOf(round.answers());
            if (!round.awaits(leaderUrl) && suffice(self, answers, leader)) {
                break;
            }
        }
        return List.copyOf(round.answers());
    }

    /** A node without a chain has nothing to compare, and only needs to know whether it is among strangers. */
    private static boolean suffice(HistoryReport self, List<HistoryReport> answers, int leader) {
        if (self.chain().isEmpty()) {
            return self.voters().ids().size() == 1
                    || answers.stream().anyMatch(answer -> Estrangement.between(self, answer)
                            .isEmpty());
        }
        return includesLeader(self, answers, leader) && HistoryRule.confirmsQuorum(self, answers);
    }

    private static boolean includesLeader(HistoryReport self, List<HistoryReport> answers, int leader) {
        return self.runsServer(leader) || answers.stream().anyMatch(answer -> answer.runsServer(leader));
    }
}
