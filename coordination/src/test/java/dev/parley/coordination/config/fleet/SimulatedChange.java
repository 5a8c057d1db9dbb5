package dev.parley.coordination.config.fleet;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** One roll-out of a random fleet, and the truth about it: whom it concerns, whom it harms, and which programs have run it when. */
final class SimulatedChange {
    enum Failure {
        NONE,
        AT_START,
        LATE,
        KILLED,
        HANGS,
        /** The program crashes, and its exit hook says {@code leaving}. */
        SAYS_LEAVING
    }

    /** The value of every roll-out. Stored values are smaller. */
    static final String VALUE = "5000";

    /** Every key exists in both sections, of which a program may bind only one. */
    static final List<String> SECTIONS = List.of("db", "mail");

    final String key;
    final Set<String> layers = new TreeSet<>();
    final RolloutPlan plan;
    final int startsAt;
    final Failure failure;
    final int failsAfter;

    /** The service that cannot run the value; empty if none can. */
    private final String victim;

    final String badSection;

    private final Map<String, String> stored;

    /** For each target, the seconds in which one of its programs was running the value. */
    final Map<Target, BitSet> seconds = new HashMap<>();

    /** The longest time for which each instance has run the value without a restart. */
    final Map<SimulatedInstance, Integer> secondsByInstance = new HashMap<>();

    /** Whether the health query passed, for each second in which it was evaluated. */
    final NavigableMap<Integer, Boolean> evaluations = new TreeMap<>();

    final Map<Target, Integer> firstFailureByTarget = new HashMap<>();

    boolean hasFailed;
    /** Whether an instance has left the value in an orderly way without being able to say so. */
    boolean hasUnclearEnding;

    int departures;

    /** Whether another value has failed in a program that had not yet run this one well. */
    boolean wasNewAtFailure;

    long id;
    int firstFailureAt = Integer.MAX_VALUE;
    int dueAt;
    boolean wasDue;
    int continued;
    long judgedPause;
    boolean isJudged;

    SimulatedChange(
            RandomGenerator random, String key, int startsAt, List<String> services, Map<String, String> stored) {
        this.key = key;
        this.startsAt = startsAt;
        this.stored = stored;
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            String owner = random.nextInt(3) == 0 ? Target.SHARED : services.get(random.nextInt(services.size()));
            layers.add(owner + "/"
                    + List.of("_base", "_base", "prod", "prod", "staging", "eu").get(random.nextInt(6)) + "/");
        }
        List<RolloutPlan.Stage> stages = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            Audience audience =
                    switch (random.nextInt(stages.isEmpty() ? 4 : 5)) {
                        case 0 -> new Audience(random.nextBoolean() ? 100 : 50, List.of("zone=" + random.nextInt(2)));
                        case 1 -> Audience.ofInstances(random.nextInt(1, 3), List.of());
                        case 2 -> new Audience(random.nextInt(1, 20), List.of());
                        case 3 -> new Audience(random.nextInt(20, 100), List.of());
                        default -> new Audience(100, List.of());
                    };
            stages.add(new RolloutPlan.Stage(
                    audience, Duration.ofSeconds(stages.isEmpty() ? random.nextInt(12, 30) : random.nextInt(1, 10))));
        }
        var one = new RolloutPlan.Threshold(1, false);
        plan = new RolloutPlan(stages, one, one, random.nextInt(5) == 0 ? Optional.of("up") : Optional.empty());
        failure = random.nextBoolean() ? Failure.NONE : Failure.values()[random.nextInt(1, Failure.values().length)];
        failsAfter = random.nextInt(4, canarySeconds() - 4);
        badSection = SECTIONS.get(random.nextInt(2));
        victim = random.nextBoolean() ? "" : services.get(random.nextInt(services.size()));
    }

    Map<String, String> values() {
        return inSections(layers.stream().collect(Collectors.toMap(layer -> layer + key, layer -> VALUE)));
    }

    static Map<String, String> inSections(Map<String, String> values) {
        Map<String, String> paths = new TreeMap<>();
        values.forEach((path, value) ->
                SECTIONS.forEach(section -> paths.put(path.replaceFirst("/(?=\\w+$)", "/" + section + "/"), value)));
        return paths;
    }

    int canarySeconds() {
        return (int) plan.stages().getFirst().length().toSeconds();
    }

    long plannedSeconds() {
        return plan.stages().stream()
                .mapToLong(stage -> stage.length().toSeconds())
                .sum();
    }

    /** The time that the evaluations cover, except for the stretches in which several in a row did not pass. */
    int vouchedSeconds() {
        int vouched = evaluations.lastKey() - evaluations.firstKey();
        List<Integer> misses = new ArrayList<>();
        for (Map.Entry<Integer, Boolean> evaluation : evaluations.entrySet()) {
            if (evaluation.getValue()) {
                vouched -= misses.size() > 1 ? misses.getLast() - misses.getFirst() : 0;
                misses.clear();
            } else {
                misses.add(evaluation.getKey());
            }
        }
        return vouched;
    }

    static List<String> layersOf(Target target) {
        return LayerNames.prefixes(List.of(target.application()), target.profiles());
    }

    /** Whether the strongest layer that has the key afterwards is one of the changed ones. */
    boolean alters(Target target) {
        return layersOf(target).reversed().stream()
                .filter(layer -> layers.contains(layer) || stored.containsKey(layer + key))
                .findFirst()
                .filter(layers::contains)
                .isPresent();
    }

    /** Whether a protection of the profile prod covers a changed path that the target reads. */
    boolean concernsProduction(Target target) {
        return target.profiles().contains("prod")
                && layersOf(target).stream()
                        .anyMatch(layer ->
                                layers.contains(layer) && (layer.endsWith("/prod/") || layer.endsWith("/_base/")));
    }

    boolean harms(SimulatedInstance instance) {
        return instance.uses(badSection)
                && failure != Failure.NONE
                && (victim.isEmpty() || victim.equals(instance.target.application()));
    }

    int secondsRunBy(Target target) {
        return seconds.getOrDefault(target, new BitSet()).cardinality();
    }

    @Override
    public String toString() {
        return key + " in " + layers + " from second " + startsAt + ", " + failure + " after " + failsAfter + " for '"
                + victim + "' in " + badSection + ", " + plan;
    }
}
