package dev.parley.http.node;

import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.http.node.runtime.CloseStack;
import dev.parley.http.node.runtime.HaltOnFault;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StopSignal;

/**
 * What the parts of a node share from its start to its stop.
 *
 * @param opened closes everything that the node has opened, in reverse order
 * @param stop ends when the node stops
 * @param loops restarts background loops that crash
 * @param faults ends the process after a broken invariant
 * @param replica refuses requests until the node has joined, and then passes them on to the local replica
 */
record NodeRuntime(
        NodeEnvironment environment,
        CloseStack opened,
        StopSignal stop,
        LoopSupervisor loops,
        HaltOnFault faults,
        SwitchableReplica replica,
        ConnectionFailures failures) {

    static NodeRuntime in(NodeEnvironment environment) {
        return new NodeRuntime(
                environment,
                new CloseStack(),
                new StopSignal(),
                new LoopSupervisor(environment.nanos()),
                new HaltOnFault(),
                new SwitchableReplica(environment.nanos()),
                new ConnectionFailures(environment.nanos()));
    }

    <R extends AutoCloseable> R own(R resource) {
        return opened.own(resource);
    }

    long nanos() {
        return environment.nanos().getAsLong();
    }
}
