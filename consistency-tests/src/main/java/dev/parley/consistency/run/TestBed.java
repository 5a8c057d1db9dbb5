package dev.parley.consistency.run;

import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Linked;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.NodeBuild;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Where scenarios start their clusters.
 *
 * @param build what nodes are made of
 * @param directory for the data of the nodes; created, and removed with the cluster
 * @param containers whether nodes are containers, where a scenario leaves the choice
 */
public record TestBed(NodeBuild build, Path directory, boolean containers) {

    /** Starts nodes with ZooKeeper embedded; the settings are environment variables of all nodes. */
    public Cluster nodes(int count, Map<String, String> settings) {
        return containers
                ? containers(count, settings)
                : new LocalProcesses(build, count, directory, withDefaults(settings));
    }

    /** Starts containers for a scenario that never touches the nodes' files, and so needs no root. */
    public Cluster containersWithVolumes(int count) {
        return Docker.withVolumes(
                Docker.Kind.plain(build.image(), count, withDefaults(Map.of()), build.overlay()), directory);
    }

    /** Starts nodes as containers, whose network can be disturbed. */
    public Cluster containers(int count, Map<String, String> settings) {
        return containers(count, settings, false, false);
    }

    /** Starts containers that require TLS and enforce access control. */
    public Cluster secureContainers(int count, Map<String, String> settings) {
        return containers(count, settings, true, false);
    }

    /** As {@link #secureContainers(int, Map)}, with the text of {@link Docker#CONFIG_FILE} for some nodes, by their names. */
    public Cluster secureContainers(int count, Map<String, String> settings, Map<String, String> configFiles) {
        return Docker.withConfigFiles(kind(count, settings, true, false), directory, configFiles);
    }

    /** Starts nodes whose file calls can be stalled or slowed. Nodes with TLS and access control are always containers. */
    public Cluster nodesWithDiskDelays(int count, Map<String, String> settings, boolean secure) {
        return containers || secure
                ? containers(count, settings, secure, true)
                : new LocalProcesses(build, count, directory, withDefaults(settings), true);
    }

    private Cluster containers(int count, Map<String, String> settings, boolean secure, boolean diskDelays) {
        return new Docker(kind(count, settings, secure, diskDelays), directory);
    }

    private Docker.Kind kind(int count, Map<String, String> settings, boolean secure, boolean diskDelays) {
        return new Docker.Kind(
                build.image(), count, 0, withDefaults(settings), false, false, secure, build.overlay(), diskDelays);
    }

    /** Scenarios expect elections only where they cause them, so a leader that waits for a processor must not be replaced at once. */
    public static Map<String, String> withDefaults(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT", "2s");
        return all;
    }

    /** Starts ZooKeeper servers as local processes. The scenario adds and starts the nodes, each with a {@link Link} to ZooKeeper that it can disturb. */
    public Linked linked(int servers) {
        return new Linked(build, servers, directory);
    }
}
