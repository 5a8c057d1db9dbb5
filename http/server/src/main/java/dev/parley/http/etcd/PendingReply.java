package dev.parley.http.etcd;

import java.util.function.Supplier;

/**
 * The work that remains of a unary call once the replica has answered. It must not run on the replica's thread, and it must run exactly
 * once, because it may hold a view of the state.
 *
 * @param make builds the response, or throws the call's failure
 * @param isBrief whether it reads one key at most, so that other calls can wait for it
 */
public record PendingReply(Supplier<UnaryReply> make, boolean isBrief) {}
