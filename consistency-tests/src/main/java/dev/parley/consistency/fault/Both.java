package dev.parley.consistency.fault;

import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.service.WorkerPool;
import java.util.Random;

/** Two faults at the same time. */
record Both(Fault first, Fault second) implements Fault {

    /** Only what the first one needs: callers that must know both ask for each by its own name. */
    @Override
    public Ability needs() {
        return first.needs();
    }

    @Override
    public void aimAt(WorkerPool pool) {
        first.aimAt(pool);
        second.aimAt(pool);
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        return first.begin(cluster, random) + " and " + second.begin(cluster, random);
    }

    @Override
    public String evidence(Cluster cluster) {
        String one = first.evidence(cluster);
        String other = second.evidence(cluster);
        return one.isEmpty() || other.isEmpty() ? "" : one + " and " + other;
    }

    @Override
    public void end(Cluster cluster) {
        second.end(cluster);
        first.end(cluster);
    }
}
