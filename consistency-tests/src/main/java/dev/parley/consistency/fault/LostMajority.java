package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.history.DisasterStep;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Random;

/**
 * Loses a majority of the nodes with their disks, and recovers the cluster from a survivor that has missed the last writes. The other nodes then
 * rejoin with empty directories.
 */
final class LostMajority extends Disaster {
    private List<Machine> lost = List.of();
    private Json keptRevision = Json.NULL;

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Machine> machines = healthyMachines(cluster, random);
        Machine survivor = machines.getFirst();
        lost = machines.subList(1, machines.size());

        // While a minority is paused, a write succeeds only when it is on the survivor's disk, as are all earlier ones.
        List<Machine> minority = lost.subList(0, machines.size() / 2);
        minority.forEach(Machine::pause);
        journal().record(DisasterStep.DURABLE, Json.NULL);
        awaitOperations(1, operation -> operation.ok() && operation.f().equals("add"));
        survivor.kill();
        minority.forEach(Machine::resume);

        awaitOperations(DOOMED_OPERATIONS, Operation::ok);
        lost.forEach(Machine::kill);
        journal().record(DisasterStep.FORK, Json.array());

        Json result = runTool(cluster, survivor, "recover", "--new-log", "--data", ".", "--json").stream()
                .findFirst()
                .orElseThrow(() -> new ClusterException("parley recover printed no result"));
        keptRevision = result.get("revision");
        journal().record(DisasterStep.RECOVERED, keptRevision);
        journal().record(DisasterStep.CONFIRMED, result.get("confirmed_revision"));
        survivor.start();
        awaitOperations(1, operation -> operation.ok() && operation.f().equals("lock"));
        return survivor.name() + " survives";
    }

    @Override
    public String evidence(Cluster cluster) {
        rejoinEmpty(cluster, lost);
        awaitOperations(NEW_OPERATIONS, Operation::ok);
        return "recovered at revision " + keptRevision.text() + ", and all nodes vote again";
    }
}
