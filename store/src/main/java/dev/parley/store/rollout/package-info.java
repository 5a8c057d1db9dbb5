/**
 * Which value of the configuration a client sees while a change is rolled out in stages. Pure, and the same on every node.
 *
 * <p><b>A roll-out</b> gives a change to more instances in each stage, and {@code ClientMap} decides who sees the new
 * values. Nodes know their instances only in memory, so {@code TargetSurvey} takes a <em>census</em>, which the
 * proposing node and later the leader write to the log. From the census, the instances' reports and the results of
 * {@code HealthQueryLoop}, {@code StageJudge} picks canaries and decides whether a stage may end. {@code InstanceRead}
 * turns a poll into a report. The package {@code canary} explains these rules and their terms, and
 * {@code FleetModelTest} runs them on random fleets. See also {@code docs/reference/rollouts.md}.
 *
 * <p><b>An instance reports which variables it overrides, and the node decides whether they hide a roll-out's value
 * from it.</b> The instance could instead report the verdict "hidden" itself. However, it would need the stable values
 * for a comparison, it could not tell two roll-outs apart, and its report would come too late to name an untried target
 * before the roll-out starts.
 */
@NullMarked
package dev.parley.store.rollout;

import org.jspecify.annotations.NullMarked;
