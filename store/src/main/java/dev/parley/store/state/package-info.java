/**
 * The replicated state machine: what a command means, decided without clock, randomness, threads or
 * I/O, so that every node that applies the same entries reaches the same state.
 *
 * <p><b>Deleting a user</b> runs {@code UserRetirement}, which cleans up what {@code References} finds under the user's
 * name, within the same log entry.
 */
@NullMarked
package dev.parley.store.state;

import org.jspecify.annotations.NullMarked;
