package dev.parley.coordination.config.fleet;

import dev.parley.store.canary.PauseCause;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Judges the roll-outs of a {@link RandomFleet} by what its programs really ran. It uses none of the product's rules. */
final class FleetJudge {
    /** A stage may lack 3 seconds of its canaries' time, and the simulation counts in whole seconds. */
    private static final int SLACK_SECONDS = 4;

    private final long seed;
    private final RandomFleet fleet;
    private final Map<String, Integer> outcomes;

    /** @param outcomes counts how the roll-outs end, so that a test can show that every kind occurs */
    FleetJudge(long seed, RandomFleet fleet, Map<String, Integer> outcomes) {
        this.seed = seed;
        this.fleet = fleet;
        this.outcomes = outcomes;
    }

    void require(boolean condition, String fault) {
        if (!condition) {
            String rollouts = fleet.changes.stream()
                    .filter(change -> change.id > 0)
                    .map(change -> fleet.cluster.rollout(change.id))
                    .map(rollout ->
                            rollout.state() + " in stage " + rollout.begun().size() + " (" + rollout.reason() + ")")
                    .collect(Collectors.joining("; "));
            throw new AssertionError("seed " + seed + ": " + fault + ": " + rollouts + "\n" + fleet);
        }
    }

    private List<Target> alteredTargets(SimulatedChange change) {
        return fleet.services.stream()
                .flatMap(service -> RandomFleet.PROFILES.stream().map(profiles -> new Target(service, profiles)))
                .filter(change::alters)
                .toList();
    }

    /** The live instances whose programs would get the value, and which the cluster has had the time to notice. */
    private List<SimulatedInstance> capable(SimulatedChange change, Predicate<SimulatedInstance> selected) {
        return fleet.instances.stream()
                .filter(instance -> instance.isAlive(fleet.now) && instance.wasConnectedBefore(change.dueAt - 1))
                .filter(instance -> instance.isReachedBy(change) && selected.test(instance))
                .toList();
    }

    private boolean isProtected(SimulatedChange change, Target target) {
        return fleet.isProtected && change.concernsProduction(target);
    }

    /**
     * A first stage without labels takes an instance of each target, and leaves one out.
     *
     * @param knowsAll whether the cluster has just seen every instance
     */
    void inFirstStage(SimulatedChange change, boolean knowsAll) {
        Rollout rollout = fleet.cluster.rollout(change.id);
        if (hasAnyFailure()
                || fleet.sharesHostNames()
                || fleet.hasPartialBindings
                || !rollout.currentStage().audience().labels().isEmpty()) {
            return;
        }
        for (Target target : alteredTargets(change)) {
            List<Boolean> selected = fleet.instances.stream()
                    .filter(instance -> instance.target.equals(target)
                            && instance.isConnected(fleet.now)
                            && instance.isReachedBy(change))
                    .map(instance -> fleet.hasSelected(rollout, instance))
                    .toList();
            require(!knowsAll || selected.isEmpty() || selected.contains(true), target.name() + " got no canary");
            require(
                    selected.size() < 2 || selected.contains(false),
                    "all of " + target.name() + " got the value at once");
        }
    }

    /** Whether a bad value has hurt a program, which is then a reason to stop or pause any roll-out that the program was running. */
    private boolean hasAnyFailure() {
        return fleet.changes.stream().anyMatch(change -> change.hasFailed);
    }

    /** A good value needs no help, unless the fleet lacks the instances for it. */
    void paused(SimulatedChange change, Rollout rollout, PauseCause cause) {
        List<String> labels = rollout.currentStage().audience().labels();
        boolean isJustified =
                switch (cause) {
                    case FREEZE -> true;
                    case HEALTH_QUERY ->
                        change.evaluations.tailMap(change.dueAt).containsValue(false);
                    case NO_READERS ->
                        capable(change, instance -> instance.client.labels().containsAll(labels))
                                .isEmpty();
                    case UNTRIED ->
                        alteredTargets(change).stream()
                                .anyMatch(target -> isProtected(change, target)
                                        && capable(change, instance -> instance.target.equals(target))
                                                .isEmpty());
                    case DEPARTURES -> change.hasUnclearEnding || change.departures >= 3;
                    default -> false;
                };
        require(isJustified || hasAnyFailure(), "the roll-out of " + change.key + " paused for no reason");
    }

    void ended(SimulatedChange change, Rollout rollout) {
        change.isJudged = true;
        outcomes.merge((change.hasFailed ? "bad " : "good ") + rollout.state(), 1, Integer::sum);
        if (change.hasFailed && rollout.state() == Rollout.State.FINISHED && change.continued > 0) {
            outcomes.merge("bad FINISHED after continue", 1, Integer::sum);
        }
        if (!hasAnyFailure()) {
            String cause = PauseCause.of(fleet.cluster.map, rollout)
                    .map(known -> " " + known.text())
                    .orElse("");
            outcomes.merge("in a healthy fleet " + rollout.state() + cause, 1, Integer::sum);
        }
        if (rollout.state() == Rollout.State.STOPPED) {
            require(
                    change.hasFailed || fleet.changes.stream().anyMatch(other -> mayBeConfused(change, other)),
                    "a good value of " + change.key + " was stopped");
        } else if (rollout.state() == Rollout.State.FINISHED) {
            judgeStableValue(change);
        }
    }

    /** A failure at the start is blamed on a good roll-out only if the program had not run that one well before. */
    private boolean mayBeConfused(SimulatedChange good, SimulatedChange other) {
        return other.hasFailed && (other.failure != SimulatedChange.Failure.AT_START || good.wasNewAtFailure);
    }

    private void judgeStableValue(SimulatedChange change) {
        // A crash that looks like a departure is no rejection, so the protection against it is the stay below.
        require(
                change.firstFailureAt >= change.dueAt || change.failure == SimulatedChange.Failure.SAYS_LEAVING,
                change.key + " became stable although a program had failed with it");
        require(
                !change.seconds.isEmpty() || change.continued > 0,
                change.key + " became stable although nobody had run it");
        int required = change.canarySeconds() - SLACK_SECONDS;
        List<Target> altered = alteredTargets(change);
        boolean concernsProtection = altered.stream().anyMatch(target -> isProtected(change, target));
        for (Target target : altered) {
            if (!concernsProtection || isProtected(change, target)) {
                SimulatedChange.SECTIONS.forEach(section -> requireStay(change, target, section, required));
            } else if (change.continued == 0
                    && change.firstFailureByTarget.getOrDefault(target, Integer.MAX_VALUE) < change.dueAt
                    && change.failure == SimulatedChange.Failure.SAYS_LEAVING) {
                requireStay(change, target, change.badSection, required);
            }
            if (change.secondsRunBy(target) >= required || (concernsProtection && !isProtected(change, target))) {
                continue;
            }
            require(
                    capable(change, instance -> instance.target.equals(target)).isEmpty(),
                    change.key + " became stable for " + target.name() + ", which could have tried it");
            boolean hasStandIn = altered.stream()
                    .anyMatch(other -> isProtected(change, other) && change.secondsRunBy(other) >= required);
            boolean isKnown = target.profiles().size() == 1;
            require(
                    !isProtected(change, target) || !isKnown || hasStandIn,
                    change.key + " became stable for the protected " + target.name() + " without any canary");
        }
        if (change.plan.healthQuery().isPresent()) {
            require(
                    change.vouchedSeconds() + SLACK_SECONDS >= change.plannedSeconds(),
                    "the health query of " + change.key + " did not pass for long enough");
        }
    }

    private void requireStay(SimulatedChange change, Target target, String section, int seconds) {
        Predicate<SimulatedInstance> isUser = instance -> instance.target.equals(target) && instance.uses(section);
        boolean hasStayed = change.secondsByInstance.entrySet().stream()
                .anyMatch(ran -> isUser.test(ran.getKey()) && ran.getValue() >= seconds);
        // An instance in a crash loop is not always connected.
        boolean isInUse = !capable(change, isUser).isEmpty()
                || (change.continued == 0
                        && fleet.instances.stream()
                                .filter(isUser)
                                .anyMatch(instance -> instance.isRestarting(fleet.now)
                                        && change.secondsByInstance.containsKey(instance)));
        require(
                hasStayed || !isInUse,
                "no canary of " + target.name() + " ran " + section + "." + change.key + " for the whole time");
    }
}
