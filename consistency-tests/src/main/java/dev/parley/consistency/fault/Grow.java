package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A node joins. At the end it is killed and removed from the members. */
public final class Grow implements Fault {
    private static final Duration JOINED_WITHIN = Duration.ofSeconds(120);

    private Optional<Machine> guest = Optional.empty();

    @Override
    public Ability needs() {
        return Ability.MEMBERSHIP;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        return join(cluster).name() + " joins";
    }

    /** Starts the new node, and returns it once it is ready. */
    Machine join(Cluster cluster) {
        Machine machine = cluster.grow();
        guest = Optional.of(machine);
        if (!Polling.await(() -> MachineProbe.isReady(machine), JOINED_WITHIN)) {
            String last = machine.log().lines().reduce("", (before, line) -> line);
            throw new ClusterException(machine.name() + " was not ready within " + JOINED_WITHIN.toSeconds()
                    + " s; the last line of its log: " + last);
        }
        return machine;
    }

    @Override
    public String evidence(Cluster cluster) {
        return guest.filter(machine -> anyAnswers(cluster, "GET", machine, 200))
                .map(machine -> machine.name() + " is a member and ready")
                .orElse("");
    }

    @Override
    public void end(Cluster cluster) {
        guest.ifPresent(machine -> {
            guest = Optional.empty();
            cluster.shrink(machine);
            Polling.require(
                    () -> anyAnswers(cluster, "DELETE", machine, 204, 404),
                    JOINED_WITHIN,
                    machine.name() + " was not removed from the members");
        });
    }

    /** Whether a node answers a request about a member with one of the statuses. */
    static boolean anyAnswers(Cluster cluster, String method, Machine member, Integer... statuses) {
        return cluster.machines().stream().filter(node -> node != member).anyMatch(node -> List.of(statuses)
                .contains(MachineProbe.status(node, method, "/v1/members/" + member.name())));
    }
}
