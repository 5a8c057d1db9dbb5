/**
 * The values that everything speaks of: keys, versions, revisions, locks, their bounds and their form as bytes. Pure.
 *
 * <p><b>A limit on a number of items</b> is a constant of {@code CountedLimit}. {@code LimitCheck} applies it and its
 * reserve to the state and names its largest holders, and {@code LimitMeters} reports its use to the metrics and to {@code doctor}. A limit
 * that evicts keeps its items in a {@code ShareQueue}, or chooses with {@code ListEviction} if it has only a few hundred.
 */
@NullMarked
package dev.parley.store.data;

import org.jspecify.annotations.NullMarked;
