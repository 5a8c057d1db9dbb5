package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.ProgramInstance;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.run.TestBed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A singleton that runs the {@link ClockProgram} on a node of the suite's choice. It writes its ticks to the node's data directory, which the
 * suite can read for both local processes and containers. Only the node's own file calls are ever delayed, not those of the program.
 *
 * @param files the file with the ticks of each node
 */
record ClockSingleton(String name, List<Path> files) {
    private static final Duration TICK_AGE_MAX = Duration.ofMillis(500);

    static ClockSingleton in(TestBed bed, Cluster cluster, String name) {
        return new ClockSingleton(
                name,
                cluster.machines().stream()
                        .map(node -> bed.directory().resolve(node.name()).resolve(name))
                        .toList());
    }

    /** Returns the value of {@code PARLEY_PROCESSES_COMMANDS} that the nodes need. */
    static String definition(TestBed bed, boolean containers) {
        return ClockProgram.definition(
                containers ? Docker.DATA_DIRECTORY : bed.directory().toAbsolutePath() + "/$PARLEY_NODE");
    }

    List<ProgramInstance> instances() {
        return ClockProgram.instances(files);
    }

    /** Returns the nodes on which an instance has ticked just now. */
    List<String> tickingOn() {
        long since = ClockProgram.uptimeMillis() - TICK_AGE_MAX.toMillis();
        return instances().stream()
                .filter(instance -> instance.lastMillis() >= since)
                .map(ProgramInstance::node)
                .toList();
    }

    /** Registers or migrates the singleton as necessary, and returns whether it ran on the target in time. */
    boolean moveTo(Machine target, NodeClient through, Duration timeout) {
        // A recent tick on the previous node would later pass for a move away from the target.
        Set<String> onlyTarget = Set.of(target.name());
        return Polling.await(() -> isPlacedOn(target, through) && onlyTarget.equals(Set.copyOf(tickingOn())), timeout);
    }

    /** If the singleton is not on the target, this also requests the next step toward that. */
    private boolean isPlacedOn(Machine target, NodeClient through) {
        Reply shown = through.send("GET", "/v1/singletons/" + name);
        if (shown.status() == 404) {
            ClockProgram.start(through, name);
        }
        if (!shown.member("state").asText().equals("running")) {
            return false;
        }
        boolean placed = shown.member("node").asText().equals(target.name());
        if (!placed) {
            through.send(
                    "POST",
                    "/v1/processes/" + name + ":migrate",
                    Map.of("Content-Type", "application/json"),
                    "{\"node\":\"" + target.name() + "\"}");
        }
        return placed;
    }
}
