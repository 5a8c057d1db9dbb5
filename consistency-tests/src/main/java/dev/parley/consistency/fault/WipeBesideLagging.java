package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * One of three members loses the data of its ZooKeeper server while another one lags, and the third, which alone knows the last writes, is away. The two
 * together are a majority by number and must refuse everything until the third is back.
 */
public final class WipeBesideLagging implements Fault {
    private static final Duration LAG = Duration.ofSeconds(2);
    private static final Duration STARTED_WITHIN = Duration.ofSeconds(60);
    private static final Duration REFUSES = Duration.ofSeconds(8);

    private final Consumer<List<Machine>> meanwhile;
    private final List<Machine> members = new ArrayList<>();
    private String proof = "";

    /** Leaves the two alone for 8 s; the history of the clients shows whether they refused. */
    public WipeBesideLagging() {
        this(two -> LockSupport.parkNanos(REFUSES.toNanos()));
    }

    /** @param meanwhile gets the two members that must refuse; the third one comes back some time after it has returned */
    public WipeBesideLagging(Consumer<List<Machine>> meanwhile) {
        this.meanwhile = meanwhile;
    }

    @Override
    public Ability needs() {
        return Ability.DISK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        proof = "";
        if (!cluster.servers().isEmpty() || cluster.machines().size() != 3) {
            throw new ClusterException("this fault requires exactly three nodes with embedded ZooKeeper");
        }
        if (!MachineProbe.areReady(cluster.machines())) {
            throw new ClusterException(
                    "cannot wipe a node while another is not ready, because only one node may lose data at a time");
        }
        members.addAll(cluster.machines());
        Collections.shuffle(members, random);
        Machine wiped = members.get(0);
        Machine lagging = members.get(1);
        Machine away = members.get(2);
        lagging.kill();
        LockSupport.parkNanos(LAG.toNanos());
        away.kill();
        wiped.kill();
        String files =
                wiped.onDisk("find zookeeper -type f | wc -l; rm -rf zookeeper").strip();
        wiped.start();
        lagging.start();
        boolean started =
                Polling.await(() -> MachineProbe.isAlive(wiped) && MachineProbe.isAlive(lagging), STARTED_WITHIN);
        proof = started && !files.equals("0") ? files + " files wiped" : "";
        meanwhile.accept(List.of(wiped, lagging));
        return wiped.name() + " wiped, " + lagging.name() + " lagging, " + away.name() + " down";
    }

    @Override
    public String evidence(Cluster cluster) {
        return proof;
    }

    /** Waits until all are ready, because the next wipe must find all of them whole. */
    @Override
    public void end(Cluster cluster) {
        members.forEach(Signal::undo);
        if (!members.isEmpty()) {
            Polling.await(() -> MachineProbe.areReady(cluster.machines()), STARTED_WITHIN);
        }
        members.clear();
    }
}
