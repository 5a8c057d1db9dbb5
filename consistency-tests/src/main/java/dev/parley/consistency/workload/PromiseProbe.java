package dev.parley.consistency.workload;

import java.util.function.Consumer;

/**
 * A short script of requests that tries some promises of the manual on items that nobody else touches.
 *
 * @param name the operation's name in the history
 * @param needsHealthyCluster whether the promises hold only without faults, as those of gossip between two nodes do
 */
record PromiseProbe(String name, boolean needsHealthyCluster, Consumer<ProbeSession> script) {
    static PromiseProbe always(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, false, script);
    }

    static PromiseProbe afterFaults(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, true, script);
    }
}
