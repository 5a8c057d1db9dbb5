/**
 * Singletons and supervised processes: what runs where is agreed, one node runs it, and what it does through Parley is
 * accepted only as long as it holds its place.
 *
 * <p>The leader's {@code PlacementPlanner} and each node's {@code ProcessReconciler} decide only about the processes on their
 * {@code ProcessWorklist}, so idle processes cost them nothing.
 *
 * <p><b>A node uses linearizable reads to confirm that it may still run the processes that the cluster has assigned to
 * it.</b> A ZooKeeper read would prove nothing, because a ZooKeeper server that has lost its leader still answers
 * reads.
 *
 * <p><b>Retries of a failed instance.</b> A retry is a single start. If it fails within 10 s, the instance is
 * {@code failed} again, without another event. Once it has run for 10 s, the cluster emits {@code process_started} or
 * {@code process_migrated}, and the instance has its usual restarts again.
 */
@NullMarked
package dev.parley.coordination.process;

import org.jspecify.annotations.NullMarked;
