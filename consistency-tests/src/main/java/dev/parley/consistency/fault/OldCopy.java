package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reverts a voter's directory to an earlier copy, so that the cluster has two histories.
 *
 * <p>While a lagging minority is down, the voter acknowledges writes together with the remaining nodes, the witnesses. The witnesses then go
 * away, and the reverted voter forms a majority with the lagging nodes, none of which has those writes. When this majority has acknowledged
 * other writes, the witnesses return. Finally, the fault does what an operator would: it extracts the witnesses' keys, and lets the witnesses
 * rejoin with empty directories.
 */
public final class OldCopy extends Disaster {
    private static final int REQUESTS_AFTER_GRACE_PERIOD = 30;

    private final List<Signal> signals;
    private List<Machine> witnesses = List.of();

    /**
     * @param signals the ways in which the witnesses may go away. Their last writes may then be only in ZooKeeper's log (KILL), also in their
     *     tables (TERM), or also in the memory of a node that will reconnect without a restart (STOP).
     */
    public OldCopy(Signal... signals) {
        this.signals = List.of(signals);
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Machine> machines = healthyMachines(cluster, random);
        int majority = machines.size() / 2 + 1;
        Machine reverted = machines.getFirst();
        witnesses = machines.subList(majority, machines.size());
        Signal signal = signals.get(random.nextInt(signals.size()));

        journal().record(DisasterStep.DURABLE, Json.NULL);
        reverted.pause();
        reverted.onDisk("rm -rf \"$PWD.copy\" && cp -a . \"$PWD.copy\" && rm -f \"$PWD.copy/parley.log\"");
        reverted.resume();
        machines.subList(1, majority).forEach(Machine::kill);

        awaitOperations(DOOMED_OPERATIONS, Operation::ok);
        witnesses.forEach(signal::sendTo);
        reverted.kill();
        Json names = new Json.Array(
                witnesses.stream().map(Machine::name).map(Json::of).toList());
        journal().record(DisasterStep.FORK, names);

        wipe(reverted);
        reverted.onDisk("cp -a \"$PWD.copy/.\" .");
        machines.subList(0, majority).forEach(Machine::start);
        awaitOperations(NEW_OPERATIONS, Operation::ok);

        observeContact();
        return reverted.name() + " reverted, " + Partition.names(witnesses) + " taken down with SIG" + signal;
    }

    private void observeContact() {
        witnesses.forEach(Signal::undo);
        awaitWitnesses(MachineProbe::isAlive, "did not start");
        journal().record(DisasterStep.CONTACT, Json.NULL);
        // Only a node that has exited cannot begin to serve later.
        Polling.await(() -> witnesses.stream().allMatch(OldCopy::isDown), DisasterStep.GRACE_PERIOD);
        awaitWitnesses(OldCopy::isReadyOrBroken, "neither became ready nor reported a problem");
        for (Machine witness : witnesses) {
            awaitOperations(
                    REQUESTS_AFTER_GRACE_PERIOD,
                    operation -> operation.result().get("node").asText().equals(witness.name()));
        }
    }

    private void awaitWitnesses(Predicate<Machine> condition, String complaint) {
        for (Machine witness : witnesses) {
            Polling.require(
                    () -> isDown(witness) || condition.test(witness), STEP_TIMEOUT, witness.name() + " " + complaint);
        }
    }

    /** Asks a public route, because a node that has not joined its cluster cannot check the token that its status requires. */
    private static boolean isReadyOrBroken(Machine machine) {
        Reply readiness = MachineProbe.ask(machine, "GET", "/readyz");
        return readiness.success() || readiness.text().contains("The store is broken");
    }

    private static boolean isDown(Machine machine) {
        return machine.state() == Machine.State.DOWN;
    }

    /** A node with another history must not stop the majority. */
    @Override
    public List<Machine> victims() {
        return witnesses;
    }

    @Override
    public String evidence(Cluster cluster) {
        witnesses.stream().filter(witness -> !isDown(witness)).forEach(Machine::kill);
        try {
            List<Json> keys = witnesses.stream()
                    .flatMap(witness -> extractKeys(cluster, witness))
                    .distinct()
                    .toList();
            journal().record(DisasterStep.EXTRACTED, new Json.Array(keys));
            return "both histories accepted writes, and " + keys.size() + " keys were extracted";
        } finally {
            rejoinEmpty(cluster, witnesses);
        }
    }

    /** Reads the node's directory, and any data that the node has set aside in it. */
    private static Stream<Json> extractKeys(Cluster cluster, Machine witness) {
        return witness.onDisk("echo .; find . -name 'tables.unverified-*'")
                .lines()
                .flatMap(directory -> runTool(cluster, witness, "extract", directory).stream())
                .map(line -> line.get("put").get("key"));
    }
}
