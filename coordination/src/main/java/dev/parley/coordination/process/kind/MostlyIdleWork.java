package dev.parley.coordination.process.kind;

/**
 * Built-in work that spends most of its life waiting for its next run, and therefore gets a virtual thread. A kill must end a run even
 * while all carriers are blocked, so the work has to move each run to a platform thread. This interface is not meant for plug-ins.
 */
public interface MostlyIdleWork extends PeriodicWork {
    /** Ends the wait for the next run, or the next such wait, because the instance is now stopping. Does not block. */
    void wake();

    /** Interrupts the current run and any later one, without help from the work's virtual thread. Does not block. */
    void interruptRuns();
}
