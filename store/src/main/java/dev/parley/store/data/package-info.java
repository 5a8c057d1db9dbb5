/**
 * The values that everything speaks of: keys, versions, revisions, locks, their bounds and their form as bytes. Pure.
 *
 * <p><b>A limit on a number of items</b> is a constant of {@code CountedLimit}. {@code LimitCheck} applies it and its
 * reserve to the state and names its largest holders, and {@code LimitMeters} reports its use to the metrics and to {@code doctor}.
 *
 * <p><b>A limit that evicts</b> takes the oldest item of its largest holder, with and without access control. What belongs to nobody counts
 * as one more holder. {@code HolderAccount} ranks the holders for all of these limits. Stored items wait in a {@code ShareQueue}, or
 * {@code ListEviction} chooses among them if there are only a few hundred.
 */
@NullMarked
package dev.parley.store.data;

import org.jspecify.annotations.NullMarked;
