package dev.parley.consistency.run;

import dev.parley.consistency.fault.Fault;
import java.util.Optional;
import java.util.function.Function;

/** What happens to a cluster in a run. */
@FunctionalInterface
public interface Steps {

    /** @throws dev.parley.consistency.cluster.ClusterException when the cluster could not be used, so that the run shows nothing */
    void perform(TestContext context) throws InterruptedException;

    /**
     * The steps of most runs: clients work while the faults of the plan happen one after the other; then all faults end, and every node is read.
     *
     * @param faults makes the fault of a name
     */
    static Steps underFaults(Function<String, Optional<Fault>> faults) {
        return context -> {
            context.prepare();
            FaultInjector injector = new FaultInjector(context, faults);
            injector.start();
            try {
                context.clients().work(injector::needsClients);
            } finally {
                // A test's timeout interrupts the run, and later tests may use the same cluster.
                injector.stop();
            }
            context.readEveryNode(injector.evidence().and(injector.availability()));
        };
    }
}
