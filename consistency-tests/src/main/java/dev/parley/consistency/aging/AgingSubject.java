package dev.parley.consistency.aging;

/** A part of Parley that must keep working as the cluster ages. Its methods throw {@link BrokenByAge} when it does not. */
interface AgingSubject {
    String name();

    /** Creates what is going to age, on the cluster's first day. */
    void begin(AgingSite site);

    /** Checks what the earlier steps have left, and adds to it. Steps count from 1. */
    void check(AgingSite site, int step);

    /** Checks a cluster that was restored from a backup, which was taken after the last step. */
    default void checkRestored(AgingSite restored) {}
}
