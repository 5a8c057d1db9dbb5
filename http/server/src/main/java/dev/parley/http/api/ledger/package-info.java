/** Ledgers: entries, their proofs, snapshots, and watching them. */
@NullMarked
package dev.parley.http.api.ledger;

import org.jspecify.annotations.NullMarked;
