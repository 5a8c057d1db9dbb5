/**
 * The multi-version map on disk: memtable, immutable tables, manifest, merge.
 *
 * <p><b>A count of a large range</b> adds up the numbers that {@code SpanCounts} keeps for spans of keys, and scans
 * only the spans without a valid number and the two ends of the range.
 *
 * <p><b>Ordinary merges of tables are throttled while more than 1,000 revisions a second are written, unless the node
 * has more than 24 tables.</b> All nodes merge at the same time, so a large merge at full speed would slow down every
 * write for seconds. Under a heavy load of large values, merges wait until there are 24 tables, because a merge hashes
 * each value again.
 *
 * <p><b>A data file that cannot be opened is not treated as damaged.</b> The node refuses to start and changes nothing.
 * Otherwise, a missing file permission or an older version of Parley would make all nodes discard their copies of the
 * data at once.
 *
 * <p>After each flush, {@code DeletionSweep} finds the ranges in which all keys are deleted, so that scans can skip
 * them. {@code Reclaimer} frees the space of compacted history, in pieces for which {@code DiskBudget} keeps room.
 */
@NullMarked
package dev.parley.store.table;

import org.jspecify.annotations.NullMarked;
