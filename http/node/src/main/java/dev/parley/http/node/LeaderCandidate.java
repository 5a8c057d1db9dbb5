package dev.parley.http.node;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.recipe.LeaderHint;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.LocalReplica;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Stands for the office of leader while the replica is fit for it, and gives the claim up when it is not. */
final class LeaderCandidate implements AutoCloseable {
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    /** A new cluster serves only once it has a leader. */
    private static final Duration LOOK_EVERY_AT_START = Duration.ofMillis(5);

    private final LeaderHint hint;
    private final LocalReplica replica;
    private final BooleanSupplier standsAside;
    private final StopSignal pause = new StopSignal();

    private LeaderCandidate(LeaderHint hint, LocalReplica replica, BooleanSupplier standsAside) {
        this.hint = hint;
        this.replica = replica;
        this.standsAside = standsAside;
    }

    /**
     * @param standsAside asked now and then: while true, others are to lead
     * @param loops runs what goes on until {@link #close}, and again when it crashed
     */
    static LeaderCandidate open(
            EnsembleConnection connection,
            String node,
            LocalReplica replica,
            BooleanSupplier standsAside,
            Executor loops) {
        var office =
                new LeaderCandidate(LeaderHint.open(connection, node, replica::seekLeadership), replica, standsAside);
        loops.execute(office::run);
        return office;
    }

    private void run() {
        boolean hasStood = false;
        do {
            look();
            hasStood |= hint.isStanding();
        } while (pause.of(hasStood ? LOOK_EVERY : LOOK_EVERY_AT_START));
    }

    private void look() {
        boolean fit = replica.isFitToLead() && !standsAside.getAsBoolean();
        if (fit && !hint.isStanding()) {
            hint.stand();
        } else if (!fit && hint.isStanding()) {
            hint.resign();
        }
    }

    @Override
    public void close() {
        pause.end();
        hint.close();
    }
}
