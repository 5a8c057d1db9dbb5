/**
 * Makes history provable: the tree of all revisions and the digest of the live state. Pure.
 *
 * <p><b>The hash chain has checkpoints where a history can fork, not at regular intervals.</b> Regular checkpoints
 * would prove nothing about a lagging node's entries after its last checkpoint, and a busy cluster would soon outrun
 * any bounded list. Starts and elections are rare, so three kilobytes cover a long absence, and they locate a fork
 * exactly.
 */
@NullMarked
package dev.parley.store.proof;

import org.jspecify.annotations.NullMarked;
