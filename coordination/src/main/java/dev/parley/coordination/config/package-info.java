/**
 * What a member thinks of a proposed configuration, and how it says so.
 *
 * <p><b>A change of the configuration</b> is proposed by {@code ConfigProposer}. Every other member's
 * {@code ConfigVoter} validates the proposal and appends a vote to the log. {@code ConfigHandler} counts the votes, and
 * commits the change with the vote that completes the quorum.
 */
@NullMarked
package dev.parley.coordination.config;

import org.jspecify.annotations.NullMarked;
