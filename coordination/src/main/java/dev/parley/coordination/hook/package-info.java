/**
 * Tells others what happened: listeners in this process, and whoever gave an address.
 *
 * <p><b>A notification</b> about the configuration begins in {@code ConfigEvents}, which records in the event which
 * hooks it concerns. Hooks, permissions and protections all ask {@code ProfilePaths} whether a path belongs to an
 * environment. {@code HookDelivery} posts the event with its sentence from {@code EventSentences}, and appends the
 * result of the call to the log.
 *
 * <p><b>Receivers that are down.</b> After five consecutive failed connections, a circuit breaker suspends all calls
 * to that host and port for 10 s, and then allows one trial call. Each failed trial doubles the pause, up to five
 * minutes.
 */
@NullMarked
package dev.parley.coordination.hook;

import org.jspecify.annotations.NullMarked;
