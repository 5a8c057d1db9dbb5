package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** A node stops and is removed from the members, and the others continue without it. At the end it starts again and registers anew. */
final class Shrink implements Fault {
    private static final Duration REMOVED_WITHIN = Duration.ofSeconds(60);

    private Optional<Machine> removed = Optional.empty();

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        Machine leaving =
                cluster.machines().get(random.nextInt(cluster.machines().size()));
        removed = Optional.of(leaving);
        leaving.stop();
        // Nodes refuse to remove a member until its session has ended.
        Polling.require(
                () -> Grow.anyAnswers(cluster, "DELETE", leaving, 204),
                REMOVED_WITHIN,
                leaving.name() + " was not removed");
        return leaving.name() + " leaves";
    }

    @Override
    public String evidence(Cluster cluster) {
        return removed.filter(member -> Grow.anyAnswers(cluster, "GET", member, 404))
                .map(member -> member.name() + " is no longer a member")
                .orElse("");
    }

    @Override
    public void end(Cluster cluster) {
        removed.ifPresent(Signal::undo);
        removed = Optional.empty();
    }
}
