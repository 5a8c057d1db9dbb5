/**
 * Locks, semaphores and elections of clients: how one request waits for its turn. Who holds what is agreed state.
 *
 * <p><b>A lock</b> is granted or queued by {@code LockHandler}, while {@code LockWait} waits on the client's behalf.
 * The revision of the grant is the fencing token. {@code Guards} requires that token for writes to the key prefixes
 * that the lock guards. See also {@code docs/reference/locks.md#guards}.
 */
@NullMarked
package dev.parley.coordination.lock;

import org.jspecify.annotations.NullMarked;
