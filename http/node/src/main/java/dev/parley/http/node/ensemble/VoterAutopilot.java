package dev.parley.http.node.ensemble;

import dev.parley.coordination.zookeeper.voters.VoterChange;
import dev.parley.coordination.zookeeper.voters.VoterCount;
import dev.parley.coordination.zookeeper.voters.VoterPolicy;
import dev.parley.http.api.cluster.Voters.ChangeResult;
import dev.parley.http.node.config.VoterSettings;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the changes that {@link VoterPolicy} decides on, just as an operator would, while this node is the cluster's leader. */
public final class VoterAutopilot {

    private static final Logger LOG = LoggerFactory.getLogger(VoterAutopilot.class);
    private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

    /** Keeps a change that fails at once from filling the log, and leaves room for an operator's request. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    private final VoterPolicy policy;
    private final VoterService voters;
    private final Replica replica;
    private final LongSupplier nanos;

    public VoterAutopilot(VoterSettings settings, VoterService voters, Replica replica, LongSupplier nanos) {
        this.policy = new VoterPolicy(settings.wanted(), settings.replaceAfter());
        this.voters = voters;
        this.replica = replica;
        this.nanos = nanos;
    }

    public void run(StopSignal stop) {
        Duration delay = ROUND_INTERVAL;
        while (stop.of(delay)) {
            Optional<VoterCount> count = voters.count().filter(known -> mayAct());
            if (count.isEmpty()) {
                policy.reset();
            }
            boolean failed = count.flatMap(known ->
                            policy.next(known, voters.liveNodes(), voters.absentFormerVoters(), nanos.getAsLong()))
                    .filter(change -> !request(change))
                    .isPresent();
            removeLostMembers();
            delay = failed ? RETRY_DELAY : ROUND_INTERVAL;
        }
    }

    /**
     * A replaced node that stayed a member would count against the majority that changes the configuration and trims the log. If the node
     * returns, it registers again. A removal that fails is repeated in the next round.
     */
    private void removeLostMembers() {
        for (String node : voters.absentFormerVoters()) {
            if (policy.isOverdue(node, nanos.getAsLong())) {
                replica.submit(
                        Submission.of(new MemberCommand.RemoveMember(node)), ROUND_INTERVAL, result -> LOG.atInfo()
                                .addKeyValue("member", node)
                                .addKeyValue("result", result)
                                .log("requested the removal of a former voter that is still down, because"
                                        + " cluster.voters is set"));
            }
        }
    }

    private boolean mayAct() {
        return replica.status().leader() && replica.status().ready();
    }

    private boolean request(VoterChange change) {
        ChangeResult result = voters.change(change, CHANGE_TIMEOUT);
        if (result instanceof ChangeResult.Committed) {
            LOG.atInfo().addKeyValue("change", change).log("changed the voters to match cluster.voters");
            return true;
        }
        LOG.atWarn()
                .addKeyValue("change", change)
                .addKeyValue("result", result)
                .log("could not change the voters to match cluster.voters");
        change.promoted().ifPresent(policy::promotionFailed);
        return false;
    }
}
