package dev.parley.consistency.cluster;

import java.net.URI;
import java.util.List;

/** A node or ZooKeeper server of a cluster under test. Methods return when they have taken effect. Used by one thread at a time. */
public interface Machine {

    /** The state of the process. */
    enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    String name();

    /** Returns the URL at which clients reach the node. */
    URI url();

    default ClusterCredentials credentials() {
        return ClusterCredentials.NONE;
    }

    State state();

    /** Sends SIGKILL and waits for the end of the process. */
    void kill();

    /** Sends SIGTERM and waits for the end of the process. */
    void stop();

    /** Starts the process, with the data that it had before. */
    void start();

    /** Sends SIGSTOP to all processes of the machine. */
    void pause();

    void resume();

    /** Returns the exit code of each time that the process has ended, oldest first, if the suite has started it. */
    default List<Integer> exitCodes() {
        return List.of();
    }

    /** Returns what the process has logged; the end of it when it is long. */
    String log();

    /** Returns the lines that contain a text, from as much of the log as the machine keeps. */
    default List<String> searchLog(String text) {
        return log().lines().filter(line -> line.contains(text)).toList();
    }

    /**
     * Returns the controls that stall or slow the node's file calls.
     *
     * @throws ClusterException if the cluster lacks {@link Ability#DISK_DELAYS}
     */
    default DiskDelays diskDelays() {
        throw new ClusterException("the disk of " + name() + " cannot be stalled or slowed");
    }

    /**
     * Runs a shell script as root in the container of the node and returns what it prints.
     *
     * @throws ClusterException when the script fails, or the node has no container
     */
    String shell(String script);

    /**
     * Runs a shell script in the data directory of the node and returns what it prints. The node may be down.
     *
     * @throws ClusterException when the script fails, or the directory cannot be reached
     */
    String onDisk(String script);

    /** Whether a ZooKeeper server runs here and leads its ensemble. */
    default boolean leadsZooKeeper() {
        return false;
    }

    /** Returns the IP address that other nodes use. */
    String address();
}
