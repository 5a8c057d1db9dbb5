/**
 * Singletons and supervised processes: what runs where is agreed, one node runs it, and what it does through Parley is
 * accepted only as long as it holds its place.
 *
 * <p>The leader's {@code PlacementPlanner} and each node's {@code ProcessReconciler} decide only about the processes on their
 * {@code ProcessWorklist}, so idle processes cost them nothing.
 */
@NullMarked
package dev.parley.coordination.process;

import org.jspecify.annotations.NullMarked;
