/**
 * Makes long work take turns, so that one client cannot take the processors from the others.
 *
 * <p>Requests run on virtual threads, which the JDK never preempts. A few scans could therefore occupy every carrier thread, and stop
 * renewals, probes and the links between nodes. {@link dev.parley.store.turns.Turns} has fewer turns than there are carriers, so short
 * work always finds a carrier, and the kernel shares the processors between the carriers.
 *
 * <p>No route declares that it is long. The server runs each request through {@code Turns.run}, and the tables report each entry that
 * they read as a <em>step</em>. A request's first steps are free, and further steps need a turn. Work that is expensive without reading
 * much, such as a password hash, asks for a turn with {@code Turns.take}. Other threads, such as the replica's, never wait.
 *
 * <p>Any read of the tables may therefore wait, or throw {@link dev.parley.store.turns.TurnDenied}. Code that reads them under a
 * lock that short requests need must use {@code Turns.exempt}, which the tests' {@code LockedWaitCheck} enforces.
 */
@NullMarked
package dev.parley.store.turns;

import org.jspecify.annotations.NullMarked;
