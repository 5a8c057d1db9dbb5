/**
 * What a node concludes about instances from the layers: which targets a change has, whether a roll-out reaches a program, and what a poll
 * reports. These are pure functions of the state, so the model of random fleets runs them without HTTP.
 */
@NullMarked
package dev.parley.coordination.config.fleet;

import org.jspecify.annotations.NullMarked;
