package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;

/** About where processes run; from the leader, but for the reports and announcements. */
public sealed interface PlacementCommand extends Command.SystemCommand {
    /**
     * Gives an instance to a node. Refused unless the process is as of {@code processRevision}, a place is free and the node
     * there.
     *
     * @param memberEpoch index of the entry with which the node entered the cluster
     * @param home where the ring would have it
     */
    record PlaceInstance(long epoch, String name, long processRevision, String node, long memberEpoch, String home)
            implements PlacementCommand {
        public PlaceInstance {
            Bounds.name(name);
            Bounds.node(node);
        }
    }

    /** The node is to stop the instance; then it is placed again. */
    record WithdrawInstance(long epoch, String name, String node, long token) implements PlacementCommand {
        public WithdrawInstance {
            Bounds.name(name);
        }
    }

    /** Frees the place of an instance whose node is gone. */
    record ForgetInstance(long epoch, String name, String node, long token) implements PlacementCommand {
        public ForgetInstance {
            Bounds.name(name);
        }
    }

    /** Replaces a failed instance with a new one, which inherits its count of failures. */
    record RetryInstance(String failedNode, long failedToken, PlaceInstance next) implements PlacementCommand {
        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_WORKERS;
        }
    }

    /** A retried instance has run for long enough to count as healthy again. */
    record ConfirmRecovery(long epoch, String name, String node, long token) implements PlacementCommand {
        public ConfirmRecovery {
            Bounds.name(name);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_WORKERS;
        }
    }

    /** What a node can run. It holds until the node leaves the cluster. */
    record AnnounceAbilities(String node, long memberEpoch, List<String> abilities) implements PlacementCommand {
        public AnnounceAbilities {
            Bounds.node(node);
            abilities = Bounds.list("abilities", abilities, Limits.ABILITIES_MAX);
            abilities.forEach(ability -> Bounds.text("ability", ability));
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_WORKERS;
        }
    }

    /** Instances begin to move because the nodes are others, or have moved. @param instances how many */
    record NoteRedistribution(long epoch, boolean begun, int instances) implements PlacementCommand {}

    /** What became of an instance, told by the node that runs it. Refused when it is not placed there. */
    record ReportInstance(String name, String node, long token, Report report) implements PlacementCommand {
        /** Restarts count from the placement on. */
        public sealed interface Report {
            record Running(int restarts) implements Report {}

            /** It ended by itself and is started again. */
            record Ended(int restarts, String reason) implements Report {}

            record Finished(int restarts) implements Report {}

            record Failed(int restarts, String reason) implements Report {}

            /** Nothing of it runs: it was asked to stop, or was not taken. @param state handed over */
            record Released(Optional<Bytes> state) implements Report {
                public Released {
                    state.ifPresent(given -> Bounds.size("state", given, Limits.HANDED_OVER_BYTES_MAX));
                }
            }
        }

        public ReportInstance {
            Bounds.name(name);
        }
    }
}
