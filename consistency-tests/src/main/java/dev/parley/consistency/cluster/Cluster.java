package dev.parley.consistency.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A cluster under test. Closing it removes everything that the suite started. */
public interface Cluster extends AutoCloseable {

    List<Machine> machines();

    /** Returns the ZooKeeper servers when they are machines of their own; none when nodes embed them. */
    default List<Machine> servers() {
        return List.of();
    }

    /** Returns the machines that form ZooKeeper's ensemble when the cluster starts. A write needs a majority of them. */
    default List<Machine> voters() {
        return servers().isEmpty() ? machines() : servers();
    }

    Set<Ability> abilities();

    /** Whether the cluster belongs to somebody else, so that a run must touch only what it has created. */
    default boolean isBorrowed() {
        return false;
    }

    /** Returns the commit that the nodes were built from, if it is known. */
    default Optional<String> commit() {
        return Optional.empty();
    }

    /** Returns the IP address at which the nodes reach the machine that runs the suite. */
    default String suiteAddress() {
        return "127.0.0.1";
    }

    /**
     * Starts a node that joins the cluster. It does not become one of {@link #machines()}.
     *
     * @throws ClusterException when this kind of cluster cannot do it
     */
    default Machine grow() {
        throw new ClusterException("a cluster of " + describe() + " does not support adding nodes");
    }

    /** Kills a node that {@link #grow} started, and does not start it again. */
    default void shrink(Machine guest) {
        throw new ClusterException("no node was added to the cluster of " + describe());
    }

    /** Issues new certificates for {@link #machines()}, and replaces the files of the former ones. */
    default void renewCertificates() {
        throw new ClusterException("a cluster of " + describe() + " does not support renewing certificates");
    }

    /** Returns the logs of the nodes that {@link #shrink} has removed, by name, if this kind of cluster keeps them. */
    default Map<String, String> logsOfFormerGuests() {
        return Map.of();
    }

    /**
     * Slows down all connections between nodes and servers until the result is closed. Open connections break once.
     *
     * @param delay each way
     * @param bytesPerSecond of each connection, each way
     * @throws ClusterException when this kind of cluster cannot do it
     */
    default SlowNetwork slow(Duration delay, long bytesPerSecond) {
        throw new ClusterException("a cluster of " + describe() + " does not support slowing down the network");
    }

    /**
     * As {@link #slow}, but delays only ZooKeeper's connections, and throttles nothing.
     *
     * @throws ClusterException when this kind of cluster cannot do it
     */
    default SlowNetwork slowZooKeeper(Duration delay) {
        throw new ClusterException("a cluster of " + describe() + " does not support slowing down the network");
    }

    /**
     * Runs {@code parley} in the data directory of a node that is down, and returns its standard output.
     *
     * @throws ClusterException when the command fails, or this kind of cluster cannot run it
     */
    default String runTool(Machine machine, List<String> arguments) {
        throw new ClusterException("a cluster of " + describe() + " does not support offline tools");
    }

    /** Returns how the cluster is run, in a few words for the report. */
    String describe();

    @Override
    void close();
}
