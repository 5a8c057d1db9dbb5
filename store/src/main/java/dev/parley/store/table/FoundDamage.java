package dev.parley.store.table;

import java.util.UUID;

/**
 * Damage that upkeep has found, and that no read needs to have met.
 *
 * @param store id of the table directory, which a snapshot may have replaced since
 */
public record FoundDamage(UUID store, String what) {}
