package dev.parley.consistency.cluster;

/** What can be done to a cluster. */
public enum Ability {
    /** Nodes can be killed, stopped, started, paused and resumed. */
    PROCESS,
    /** Nodes can be cut off from each other. */
    NETWORK,
    /** The connections between nodes can be delayed and throttled. */
    SLOW_NETWORK,
    /** The clock of a node can be shifted. */
    CLOCK,
    /** Data on the disk of a node can be wiped and damaged. */
    DISK,
    /** The disk of a node can be filled. */
    SMALL_DISK,
    /** Nodes can join and leave. */
    MEMBERSHIP,
    /** The voters of an embedded ensemble can be changed, and its nodes can be killed and cut off meanwhile. */
    VOTERS,
    /** The file calls of a node can be stalled or slowed. */
    DISK_DELAYS
}
