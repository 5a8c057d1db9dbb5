package dev.parley.store.data;

/**
 * Why a {@link Reserve} has no room for a claimant. A shortage names no user, so the claimant may see all of it.
 *
 * @param max the total up to which the claimant could have taken more
 * @param isOwnShare whether a user who holds nothing would still have found room
 */
public record Shortage(CountedLimit limit, long max, boolean isOwnShare) {}
