/**
 * The rules that a node applies to running roll-outs before the log does: who may see a roll-out and the reasons that instances give, what
 * is stored of a report, which state an instance is in, which layers need attention, which targets may go untried, and when the leader
 * takes a census.
 */
@NullMarked
package dev.parley.coordination.config.rollout;

import org.jspecify.annotations.NullMarked;
