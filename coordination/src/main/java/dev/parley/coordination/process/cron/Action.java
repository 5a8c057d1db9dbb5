package dev.parley.coordination.process.cron;

import dev.parley.coordination.process.kind.ProcessFactory.Instance;

/** What a tick does. Any thread. */
@FunctionalInterface
interface Action {
    /**
     * Does it, and waits for its end. Ends early when the instance is to stop.
     *
     * @param tick claimed by this instance
     */
    Result run(Tick tick, Instance instance);

    /** Whether a run is asked to end when its instance stops. */
    default boolean forwardsStop() {
        return false;
    }

    /** Interrupts the current run and any later one. An action that runs on its caller's thread has nothing to do here. */
    default void interrupt() {}

    /** How it ended. */
    sealed interface Result {
        record Done(String said) implements Result {}

        record Failed(String why) implements Result {}

        /** The instance stops: whether it ended is not known. */
        record CutShort() implements Result {}
    }
}
