package dev.parley.coordination.process;

import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Writes this node's {@linkplain Requirements abilities} to the log each time that the node has entered the cluster. */
final class AbilityAnnouncer {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String node;
    private final Replica replica;
    private final AtomicBoolean underWay = new AtomicBoolean();

    AbilityAnnouncer(String node, Replica replica) {
        this.node = node;
        this.replica = replica;
    }

    /** Does not block. Returns whether the cluster already knows the abilities. */
    boolean announce(ProcessHost host) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return false;
        }
        try (StateView view = newest.get()) {
            Optional<LiveMember> self = LiveMembers.find(view, node);
            if (self.isEmpty()) {
                return false;
            }
            boolean known = !self.get().abilities().isEmpty();
            if (!known && underWay.compareAndSet(false, true)) {
                var command =
                        new PlacementCommand.AnnounceAbilities(node, self.get().memberEpoch(), host.abilities());
                replica.submit(Submission.of(command), TIMEOUT, result -> underWay.set(false));
            }
            return known;
        }
    }
}
