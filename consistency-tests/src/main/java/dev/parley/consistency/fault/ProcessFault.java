package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Sends a signal to some of the nodes. */
public final class ProcessFault implements Fault {

    /** How many nodes are hit. */
    public enum Targets {
        ONE,
        /** Mostly one node; a majority in one of four cases. */
        SOME,
        MAJORITY,
        ALL
    }

    private final Signal signal;
    private final Targets targets;
    private final List<Machine> hit = new ArrayList<>();

    public ProcessFault(Signal signal, Targets targets) {
        this.signal = signal;
        this.targets = targets;
    }

    @Override
    public Ability needs() {
        return Ability.PROCESS;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        List<Machine> machines = new ArrayList<>(cluster.machines());
        Collections.shuffle(machines, random);
        int count =
                switch (targets) {
                    case ONE -> 1;
                    case SOME -> random.nextInt(4) == 0 ? machines.size() / 2 + 1 : 1;
                    case MAJORITY -> machines.size() / 2 + 1;
                    case ALL -> machines.size();
                };
        hit.clear();
        machines.subList(0, count).stream()
                .filter(machine -> machine.state() == Machine.State.RUNNING)
                .forEach(hit::add);
        // All at the same time, or the last node would see the first one gone.
        hit.parallelStream().forEach(signal::sendTo);
        return hit.stream().map(Machine::name).sorted().collect(Collectors.joining(" "));
    }

    @Override
    public String evidence(Cluster cluster) {
        boolean silent = hit.stream()
                .allMatch(machine -> machine.state() != Machine.State.RUNNING && !MachineProbe.isAlive(machine));
        return silent && !hit.isEmpty() ? hit.size() + " not responding" : "";
    }

    @Override
    public List<Machine> victims() {
        return List.copyOf(hit);
    }

    @Override
    public List<Machine> cutOff(Cluster cluster) {
        List<Machine> voters = cluster.voters();
        boolean hasQuorum =
                2 * voters.stream().filter(voter -> !hit.contains(voter)).count() > voters.size();
        return hasQuorum
                ? List.of()
                : cluster.machines().stream()
                        .filter(machine -> machine.state() == Machine.State.RUNNING)
                        .toList();
    }

    @Override
    public void end(Cluster cluster) {
        hit.forEach(Signal::undo);
        hit.clear();
    }
}
