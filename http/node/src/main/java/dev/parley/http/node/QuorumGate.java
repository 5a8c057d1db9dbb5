package dev.parley.http.node;

import dev.parley.coordination.zookeeper.server.QuorumCheck;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.history.HistoryRule;
import dev.parley.http.node.runtime.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares histories between an election in ZooKeeper and the synchronization, in which the leader would truncate a diverged follower's
 * log or append its own entries to that log.
 *
 * <p>A follower needs a fresh answer from the leader itself. Another voter may not have reached the fork yet, and a failed probe proves
 * nothing: after a pause of this process, its connections are often dead and its timeouts have expired. Only if the leader stays silent
 * does the follower join without that answer, because an unreachable HTTP port must not cost the cluster its quorum.
 */
final class QuorumGate implements QuorumCheck {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumGate.class);

    /** A number of rounds instead of a deadline, which a pause of this process could use up. */
    private static final int ROUNDS = 3;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final Duration ANSWER_POLL = Duration.ofMillis(2);

    private final HistoryProbes probes;
    private final Supplier<HistoryReport> own;
    private final Supplier<Set<String>> urls;
    private final StopSignal stop;

    QuorumGate(HistoryProbes probes, Supplier<HistoryReport> own, Supplier<Set<String>> urls, StopSignal stop) {
        this.probes = probes;
        this.own = own;
        this.urls = urls;
        this.stop = stop;
    }

    @Override
    public boolean mayJoin(int leader) {
        if (own.get().chain().isEmpty() || compare(leader)) {
            return true;
        }
        // The next election would have the same result at once.
        stop.of(RETRY_PAUSE);
        return false;
    }

    private boolean compare(int leader) {
        for (int round = 0; round < ROUNDS; round++) {
            List<HistoryReport> answers = probe(leader);
            HistoryReport self = own.get();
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
        LOG.atWarn()
                .addKeyValue("server", leader)
                .log("the node that runs ZooKeeper's leader is not responding over HTTP, so its history"
                        + " cannot be verified");
        // The leader may still be able to probe this node.
        List<HistoryReport> recent = probes.recent();
        return new HistoryRule(own.get(), recent).mayJoinQuorumOf(leader);
    }

    /** Waits only for the new leader and a majority of the voters, so that a failed leader does not delay its own replacement. */
    private List<HistoryReport> probe(int leader) {
        HistoryReport self = own.get();
        HistoryProbes.Round round = probes.send(self, urls.get());
        while (!round.done().isDone() && stop.of(ANSWER_POLL)) {
            List<HistoryReport> answers = List.copyOf(round.answers());
            if (includesLeader(self, answers, leader) && HistoryRule.confirmsQuorum(self, answers)) {
                break;
            }
        }
        return List.copyOf(round.answers());
    }

    private static boolean includesLeader(HistoryReport self, List<HistoryReport> answers, int leader) {
        return self.runsServer(leader) || answers.stream().anyMatch(answer -> answer.runsServer(leader));
    }
}
