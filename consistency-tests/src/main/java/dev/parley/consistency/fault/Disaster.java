package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A fault that loses acknowledged writes. Its steps wait for the clients' progress, so that it has the same effect on a slow machine. */
abstract class Disaster implements Fault {
    static final Duration STEP_TIMEOUT = Duration.ofSeconds(90);

    /** The number of operations that succeed in the history that will be lost. */
    static final int DOOMED_OPERATIONS = 80;

    /** The new history must outgrow the lost one, or a node could tell the two apart by their lengths alone. */
    static final int NEW_OPERATIONS = 3 * DOOMED_OPERATIONS;

    private @Nullable FaultJournal journal;

    @Override
    public Ability needs() {
        return Ability.VOTERS;
    }

    @Override
    public void attach(FaultJournal journal) {
        this.journal = journal;
    }

    FaultJournal journal() {
        return Objects.requireNonNull(journal, "the fault is not attached to a run");
    }

    /** Waits until the cluster is healthy and has some data, and returns its machines in a random order. */
    List<Machine> healthyMachines(Cluster cluster, Random random) {
        awaitAllVoters(cluster);
        awaitOperations(DOOMED_OPERATIONS / 2, Operation::ok);
        List<Machine> machines = new ArrayList<>(cluster.machines());
        Collections.shuffle(machines, random);
        return machines;
    }

    /** Waits for matching operations that begin after this call. */
    void awaitOperations(int count, Predicate<Operation> matches) {
        int now = journal().history().events().size();
        Polling.require(
                () -> Operations.pair(journal().history()).stream()
                                .filter(operation -> operation.invoked() >= now)
                                .filter(matches)
                                .count()
                        >= count,
                STEP_TIMEOUT,
                "the clients did not complete " + count + " operations");
    }

    /** Deletes everything but the node's log file, which the report needs. */
    static void wipe(Machine machine) {
        machine.onDisk("find . -mindepth 1 ! -path ./parley.log -delete");
    }

    static void rejoinEmpty(Cluster cluster, List<Machine> stopped) {
        stopped.forEach(Disaster::wipe);
        stopped.forEach(Machine::start);
        awaitAllVoters(cluster);
    }

    private static void awaitAllVoters(Cluster cluster) {
        Set<String> all = cluster.machines().stream().map(Machine::name).collect(Collectors.toSet());
        for (Machine machine : cluster.machines()) {
            Polling.require(
                    () -> MachineProbe.isReady(machine)
                            && VoterChanges.votersSeenBy(machine).equals(all),
                    STEP_TIMEOUT,
                    machine.name() + " did not become ready with all nodes as voters");
        }
    }

    /** Runs an offline tool, and returns the JSON objects that it prints. */
    static List<Json> runTool(Cluster cluster, Machine machine, String... arguments) {
        return cluster.runTool(machine, List.of(arguments))
                .lines()
                .map(JsonParser::parse)
                .toList();
    }

    @Override
    public void end(Cluster cluster) {
        cluster.machines().forEach(Signal::undo);
    }
}
