/**
 * The multi-version map on disk: memtable, immutable tables, manifest, merge.
 *
 * <p><b>A count of a large range</b> adds up the numbers that {@code SpanCounts} keeps for spans of keys, and scans
 * only the spans without a valid number and the two ends of the range.
 */
@NullMarked
package dev.parley.store.table;

import org.jspecify.annotations.NullMarked;
