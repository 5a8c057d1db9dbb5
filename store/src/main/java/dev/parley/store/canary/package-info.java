/**
 * The rules by which a roll-out gives every target a canary, as pure functions of the state. {@link dev.parley.store.canary.StageJudge}
 * decides when a stage ends. Every node must decide alike, so changing a rule needs a new format level.
 */
@NullMarked
package dev.parley.store.canary;

import org.jspecify.annotations.NullMarked;
