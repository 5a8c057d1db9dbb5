package dev.parley.consistency.procedures;

import java.util.List;

/**
 * A procedure, and the outages that test the cluster afterwards.
 *
 * @param contact a node that is a member before and after the procedure and keeps its disk, for {@code --join} and for
 *     commands
 */
record PlannedStep(ClusterModel before, Procedure procedure, String contact, List<Outage> outages) {

    /**
     * Voters that stop together, and then start again. They are a minority, unless the cluster has fewer than three
     * voters.
     *
     * @param isCrash whether they get SIGKILL instead of SIGTERM
     */
    record Outage(List<String> voters, boolean isCrash) {}

    ClusterModel after() {
        return procedure.applyTo(before);
    }
}
