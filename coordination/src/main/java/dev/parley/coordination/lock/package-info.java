/**
 * Locks, semaphores and elections of clients: how one request waits for its turn. Who holds what is agreed state.
 *
 * <p><b>A lock</b> is granted or queued by {@code LockHandler}, while {@code LockWait} waits on the client's behalf.
 * The revision of the grant is the fencing token. {@code Guards} requires that token for writes to the key prefixes
 * that the lock guards. See also {@code docs/reference/locks.md#guards}.
 *
 * <p><b>A write to a guarded range needs a fence even if the range has no keys.</b> If empty ranges were exempt,
 * whether a range delete is allowed would depend on what other clients had written.
 */
@NullMarked
package dev.parley.coordination.lock;

import org.jspecify.annotations.NullMarked;
