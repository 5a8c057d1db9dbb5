/**
 * The values that everything speaks of: keys, versions, revisions, locks, their bounds and their form as bytes. Pure.
 *
 * <p><b>A limit on a number of items</b> is a constant of {@code CountedLimit}. {@code LimitCheck} applies it and its
 * reserve to the state, and {@code LimitMeters} reports its use to the metrics and to {@code doctor}.
 */
@NullMarked
package dev.parley.store.data;

import org.jspecify.annotations.NullMarked;
