package dev.parley.consistency.procedures;

import dev.parley.consistency.procedures.ClusterModel.Node;
import java.util.List;

/** One procedure of the manual, with the nodes that it is applied to. */
sealed interface Procedure {

    /** Returns what the operator does, as an imperative phrase. */
    String describe();

    /** Returns the cluster that the manual promises after this procedure. */
    default ClusterModel applyTo(ClusterModel cluster) {
        return cluster;
    }

    record Join(String node) implements Procedure {
        @Override
        public String describe() {
            return "join " + node;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.withJoined(node);
        }
    }

    record Promote(String node) implements Procedure {
        @Override
        public String describe() {
            return "promote " + node;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.withVote(node, true);
        }
    }

    record Demote(String node) implements Procedure {
        @Override
        public String describe() {
            return "demote " + node;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.withVote(node, false);
        }
    }

    record Remove(String node) implements Procedure {
        @Override
        public String describe() {
            return "remove " + node;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.without(List.of(node));
        }
    }

    record ReplaceDisk(String node) implements Procedure {
        @Override
        public String describe() {
            return "replace the disk of " + node;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.withChanged(
                    node, former -> Node.empty(node, former.isListed() && !cluster.votersChanged(), former.votes()));
        }
    }

    record ReplaceMachine(String lost, String successor) implements Procedure {
        @Override
        public String describe() {
            return "replace the lost machine " + lost + " with " + successor;
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.withJoined(successor).withVote(successor, true).without(List.of(lost));
        }
    }

    record RenameHost(String node) implements Procedure {
        @Override
        public String describe() {
            return "rename the host of " + node;
        }
    }

    /**
     * @param lost the machines that do not come back
     * @param usesNewMachines whether the other nodes' directories are copied from {@code pki} again, which gives all
     *     founders their lists
     */
    record Restore(String first, List<String> lost, boolean usesNewMachines) implements Procedure {
        @Override
        public String describe() {
            return "restore a backup into " + first + (usesNewMachines ? " on new machines" : "") + without(lost);
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return machines(cluster, lost, usesNewMachines).rebuiltFrom(first);
        }

        /** Returns the nodes that are available for a restore. */
        static ClusterModel machines(ClusterModel cluster, List<String> lost, boolean areNew) {
            return cluster.without(lost)
                    .withEach(node -> areNew
                            ? Node.empty(node.name(), ClusterModel.FOUNDERS.contains(node.name()), node.votes())
                            : node);
        }
    }

    /**
     * @param failed the voters that fail with their disks, without which the others are no majority
     * @param lost those of them that do not come back
     */
    record Recover(String survivor, List<String> failed, List<String> lost) implements Procedure {
        @Override
        public String describe() {
            return "recover from " + survivor + " after the failure of " + String.join(", ", failed) + without(lost);
        }

        @Override
        public ClusterModel applyTo(ClusterModel cluster) {
            return cluster.without(lost).rebuiltFrom(survivor);
        }
    }

    /** The procedures that treat all nodes alike, and leave the members and the voters as they are. */
    enum OnAllNodes implements Procedure {
        ROLLING_RESTART("restart one node at a time"),
        COLD_START("start all nodes after a power cut"),
        ROTATE_SECRET("rotate the cluster's secret"),
        RENEW_CERTIFICATES("renew the certificates"),
        REPLACE_CA("replace the nodes' CA"),
        UPGRADE("upgrade from the former release");

        private final String description;

        OnAllNodes(String description) {
            this.description = description;
        }

        @Override
        public String describe() {
            return description;
        }
    }

    private static String without(List<String> lost) {
        return lost.isEmpty() ? "" : ", and continue without " + String.join(", ", lost);
    }
}
