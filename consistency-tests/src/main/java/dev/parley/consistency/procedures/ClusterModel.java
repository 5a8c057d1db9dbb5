package dev.parley.consistency.procedures;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What an operator knows about a cluster, as far as the manual's procedures depend on it.
 *
 * @param nodes the members, all of which run between two procedures
 * @param votersChanged whether the voters have ever changed, which includes a restore and a recovery
 * @param nodesCreated how many node ids have been used
 */
record ClusterModel(List<Node> nodes, boolean votersChanged, int nodesCreated) {
    static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

    /**
     * @param isListed whether the node's settings have {@code zookeeper.embedded.peers}
     * @param runsServer whether the node runs a ZooKeeper server, which it keeps after a demotion
     */
    record Node(String name, boolean isListed, boolean votes, boolean runsServer) {
        /** Returns a node that has started with an empty data directory. */
        static Node empty(String name, boolean isListed, boolean votes) {
            return new Node(name, isListed, votes, isListed || votes);
        }

        Node withVote(boolean vote) {
            return new Node(name, isListed, vote, runsServer || vote);
        }
    }

    static ClusterModel founded() {
        return new ClusterModel(
                FOUNDERS.stream().map(name -> Node.empty(name, true, true)).toList(), false, FOUNDERS.size());
    }

    Node node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    List<String> names() {
        return names(node -> true);
    }

    List<String> names(Predicate<Node> filter) {
        return nodes.stream().filter(filter).map(Node::name).toList();
    }

    List<String> voters() {
        return names(Node::votes);
    }

    /** Returns the size of the largest minority of the voters. */
    int failuresTolerated() {
        return (voters().size() - 1) / 2;
    }

    String nextName() {
        return "n" + (nodesCreated + 1);
    }

    ClusterModel withJoined(String name) {
        List<Node> more = Stream.concat(nodes.stream(), Stream.of(Node.empty(name, false, false)))
                .toList();
        return new ClusterModel(more, votersChanged, nodesCreated + 1);
    }

    ClusterModel without(List<String> names) {
        return new ClusterModel(
                nodes.stream().filter(node -> !names.contains(node.name())).toList(), votersChanged, nodesCreated);
    }

    ClusterModel withVote(String name, boolean vote) {
        return new ClusterModel(withChanged(name, node -> node.withVote(vote)).nodes(), true, nodesCreated);
    }

    ClusterModel withChanged(String name, UnaryOperator<Node> change) {
        return withEach(node -> node.name().equals(name) ? change.apply(node) : node);
    }

    ClusterModel withEach(UnaryOperator<Node> change) {
        return new ClusterModel(nodes.stream().map(change).toList(), votersChanged, nodesCreated);
    }

    /**
     * Returns the cluster that grows from one restored or recovered node. The other nodes keep their lists only if that
     * node has one. Listed nodes get a vote automatically, and the operator promotes the other former voters.
     */
    ClusterModel rebuiltFrom(String first) {
        boolean keepsLists = node(first).isListed();
        ClusterModel rebuilt = withEach(node -> {
            boolean isListed = keepsLists && node.isListed();
            return Node.empty(node.name(), isListed, isListed || node.votes());
        });
        return rebuilt.withVote(first, true);
    }
}
