/**
 * The rules by which no value becomes stable for a target before one of its instances has run it. They are pure functions of the state.
 * Every node must decide alike, so changing a rule needs a new format level.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>The <b>census</b> lists the targets and a sample of their live instances, and says which of those are new.
 *   <li>A <b>part</b> is what needs a canary. It is a whole target, unless the target's programs use different names of the change.
 *   <li>A <b>pick</b> gives the value to an instance that the stages have missed ({@code CanaryPicker}).
 *   <li>A <b>stay</b> is the time for which one process, or one parent with its workers, has run the value ({@code Stays}). Stays never add
 *       up, because no client can tell every crash from an orderly end. What a client says about its departure only decides who may be
 *       picked next.
 *   <li>A <b>mark</b> remembers that a part was tried or has failed, or that a person has accepted its target ({@code TargetMarks}).
 *   <li>A <b>cover</b> lets a protected target get the value without a canary ({@code TargetRules}). A protection that an emergency has
 *       overridden asks for none.
 *   <li>An <b>excuse</b> remembers that a person has continued the stage after a pause for some cause ({@code PauseCause}).
 * </ul>
 *
 * <h2>The end of a stage</h2>
 *
 * When the time of a stage is over, {@link dev.parley.store.canary.StageJudge} asks four questions. The first objection decides.
 *
 * <ol>
 *   <li>Is the evidence fresh? The stage waits for a census, and for one more report of each instance.
 *   <li>Has anything failed? The stage stops or pauses if clients are silent, have vanished or keep leaving, or if the health query objects.
 *   <li>Has an instance stayed for the duration of the stage? If not, the stage is extended. A value that needs a restart
 *       also needs an instance that has started with it, and the stage pauses until there is one ({@code RestartCheck}).
 *   <li>Has each part that the next step reaches had a stay as long as the first stage? If not, it gets a pick, or needs a cover.
 * </ol>
 *
 * A stage that nobody runs pauses. With labels it does so before the fourth question, so that no pick hides a mistyped label.
 */
@NullMarked
package dev.parley.store.canary;

import org.jspecify.annotations.NullMarked;
