package dev.parley.coordination.process.kind;

import dev.parley.coordination.process.RunningProcess;

/** Work that consists of separate runs, and should move to another node only between two of them. */
public interface PeriodicWork extends ProcessFactory.Work {
    /** See {@link RunningProcess#quiesce}. */
    boolean quiesce();

    /** Whether the work passes a stop on to its run. Such work gets its whole stop timeout, and is interrupted only to be killed. */
    default boolean forwardsStop() {
        return false;
    }
}
