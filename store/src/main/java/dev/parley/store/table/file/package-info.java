/**
 * The files of one table: pages, keys, filter, checksums. The only package that imports MapDB.
 *
 * <p><b>A table is synced every 2 MiB while it is written, or every 8 MiB if fsyncs are slow.</b> One fsync at the end
 * would delay the fsyncs of ZooKeeper's log on the same file system, and could take so long that a healthy disk would
 * count as stalled.
 *
 * <p>MapDB reads a table through {@code BlockCache}. On a miss, {@code VerifiedFile} reads a block of 8 KiB and
 * verifies it, so any read of the state may block or throw {@code DamagedTables}. Merges, backups and
 * {@code BackgroundScrub} bypass the cache.
 */
@NullMarked
package dev.parley.store.table.file;

import org.jspecify.annotations.NullMarked;
