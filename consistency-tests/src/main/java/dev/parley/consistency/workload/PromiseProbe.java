package dev.parley.consistency.workload;

import java.util.function.Consumer;

/**
 * A short script of requests that tries some promises of the manual on items that nobody else touches.
 *
 * @param name the operation's name in the history
 */
record PromiseProbe(String name, Schedule schedule, Consumer<ProbeSession> script) {
    enum Schedule {
        /** The probe runs once in each round. */
        ALWAYS,
        /** A bug can break the promise only within a few milliseconds, so the probe needs many attempts. */
        NARROW,
        /** As {@link #NARROW}, but the probe would leave too many lasting traces in a user's cluster, and does not run there. */
        NARROW_AND_LASTING,
        /** The promises hold only without faults, as those of gossip between two nodes do. */
        AFTER_FAULTS;

        boolean isNarrow() {
            return this == NARROW || this == NARROW_AND_LASTING;
        }
    }

    static PromiseProbe always(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, Schedule.ALWAYS, script);
    }

    static PromiseProbe narrow(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, Schedule.NARROW, script);
    }

    static PromiseProbe narrowAndLasting(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, Schedule.NARROW_AND_LASTING, script);
    }

    static PromiseProbe afterFaults(String name, Consumer<ProbeSession> script) {
        return new PromiseProbe(name, Schedule.AFTER_FAULTS, script);
    }
}
