/** Backup, restore, compaction, scrub and proofs of the whole store. */
@NullMarked
package dev.parley.http.api.maintenance;

import org.jspecify.annotations.NullMarked;
