package dev.parley.store.replica;

import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.state.StateMachine.Answer;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Claims the leadership for this node. That the node should lead, as it is told from outside, is only a hint: it leads
 * from the log entry on that grants its claim, and the index of that entry is the epoch. A claim ends with its session
 * and with every break of the connection; the next one needs an entry, and so an epoch, of its own. Confined to the owner
 * thread.
 */
final class LeaderElection {
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /** How long a node that resigned lets others try first. */
    private static final long COOL_DOWN_NANOS = Duration.ofSeconds(5).toNanos();

    private final String node;
    private final Supplier<UUID> nonces;
    private final NodeDuties.Proposer proposer;
    private boolean wanted;
    private Optional<UUID> claim = Optional.empty();
    private boolean claiming;
    private long notBeforeNanos;
    private boolean coolingDown;
    private long coolDownUntilNanos;

    LeaderElection(String node, Supplier<UUID> nonces, NodeDuties.Proposer proposer) {
        this.node = node;
        this.nonces = nonces;
        this.proposer = proposer;
    }

    /**
     * @param leadership whether this node should lead; false ends its claim
     * @return whether that is new
     */
    boolean seek(boolean leadership) {
        boolean changed = wanted != leadership;
        wanted = leadership;
        if (!leadership) {
            abandonClaim();
        }
        return changed;
    }

    boolean isWanted() {
        return wanted;
    }

    void abandonClaim() {
        claim = Optional.empty();
    }

    /** An entry was applied. If it ended this node's leadership, whoever asked for that, other nodes may try first. */
    void applied(Applied applied, long nowNanos) {
        if (applied instanceof Applied.Batch(long writer, long number, List<Answer> answers, var revisions)) {
            for (Answer answer : answers) {
                if (answer.kept().orElse(null) instanceof Outcome.LeadershipResigned(String leader, long epoch)
                        && leader.equals(node)) {
                    coolDown(nowNanos);
                }
            }
        }
    }

    private void coolDown(long nowNanos) {
        abandonClaim();
        coolingDown = true;
        coolDownUntilNanos = nowNanos + COOL_DOWN_NANOS;
    }

    boolean isCoolingDown(long nowNanos) {
        coolingDown &= coolDownUntilNanos - nowNanos > 0;
        return coolingDown;
    }

    /** The epoch in which this node leads according to {@code state}; empty when it does not. */
    Optional<Long> epoch(MapView state) {
        return claim.flatMap(nonce -> Leadership.in(state)
                .filter(leadership ->
                        leadership.node().equals(node) && leadership.nonce().equals(nonce))
                .map(Leadership::epoch));
    }

    /** Proposes a claim if this node should lead and does not, at most one a second. */
    void perform(MapView state, long nowNanos) {
        if (!wanted
                || isCoolingDown(nowNanos)
                || claiming
                || nowNanos < notBeforeNanos
                || epoch(state).isPresent()) {
            return;
        }
        UUID nonce = nonces.get();
        claim = Optional.of(nonce);
        claiming = true;
        notBeforeNanos = nowNanos + RETRY_NANOS;
        proposer.propose(new MemberCommand.ClaimLeadership(node, nonce), this::onResult);
    }

    /** Whether the claim was granted is read from the state, so only the end of the proposal counts here. */
    private void onResult(Result ignored) {
        claiming = false;
    }
}
