/**
 * Background checks that find damaged data. {@code BackgroundScrub} reads the node's own tables, and
 * {@code DigestWatch} compares the live state with the other nodes' states. {@code DigestVote}, which does no I/O,
 * decides which side of a mismatch is wrong.
 */
@NullMarked
package dev.parley.http.node.integrity;

import org.jspecify.annotations.NullMarked;
