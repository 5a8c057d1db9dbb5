package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Judges the {@code fleets} operations of the model {@code rollout} by what the simulated programs ran. The result of an operation lists
 * fleets. Each has the {@code state} of its roll-out, the target that the new value is {@code bad_for}, and its {@code instances}.
 *
 * <p>An instance has a {@code target}, and is a {@code bystander} if something hides the new value from its program. It says whether it
 * received that value {@code as_canary} and {@code as_stable}, when its program {@code started_ms} with it, and when the program was first
 * {@code healthy_ms} or {@code rejected_ms}. All times of a fleet come from one clock.
 */
final class FleetChecker implements Checker {
    /** The cluster may consider an instance gone once it has had no request open for this long. */
    private static final Duration GONE_AFTER = Duration.ofSeconds(10);

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        Map<String, Json> outcomes = new TreeMap<>();
        for (Operation operation : Operations.pair(history)) {
            if (!operation.f().equals("fleets") || !operation.ok()) {
                continue;
            }
            for (Json fleet : operation.outputItems()) {
                String outcome = (fleet.get("bad_for").isNull() ? "good " : "bad ")
                        + fleet.get("state").asText();
                outcomes.merge(outcome, Json.of(1), (count, one) -> Json.of(count.asLong(0) + 1));
                judge(
                        fleet,
                        (kind, sentence) -> findings.add(
                                new Finding(kind, fleet.get("name").asText(), sentence, operation.line())));
            }
        }
        return Verdict.of(findings, Map.of("fleets", new Json.Obj(outcomes)));
    }

    private static void judge(Json fleet, BiConsumer<String, String> report) {
        String state = fleet.get("state").asText();
        List<Json> reached = fleet.get("instances").items().stream()
                .filter(instance -> !instance.get("bystander").isTrue())
                .toList();
        if (state.equals("stopped") && !any(reached, "rejected_ms")) {
            report.accept("bystander-counted", "The roll-out stopped although no program had failed with its value.");
        }
        boolean isStable = state.equals("finished") || any(reached, "as_stable");
        Map<String, List<Json>> targets = reached.stream()
                .collect(Collectors.groupingBy(
                        instance -> instance.get("target").asText(), TreeMap::new, Collectors.toList()));
        targets.forEach((target, instances) -> {
            boolean neededCanary = isStable && instances.stream().anyMatch(FleetChecker::isLive);
            if (neededCanary && fleet.get("bad_for").asText().equals(target)) {
                report.accept(
                        "bad-value-stable",
                        "The value became stable although it fails in " + target + ", which had a live instance.");
            } else if (neededCanary && !any(instances, "as_canary")) {
                report.accept(
                        "untried-target", "The value became stable before any instance of " + target + " had run it.");
            } else if (startedTogether(instances)) {
                report.accept(
                        "all-at-once",
                        "Every instance of " + target + " ran the value before one of them was healthy with it.");
            }
        });
    }

    /** If an instance was away, the cluster may rightly have picked another one in its place. */
    private static boolean startedTogether(List<Json> instances) {
        if (instances.size() < 2
                || !instances.stream().allMatch(instance -> isLive(instance) && has(instance, "started_ms"))) {
            return false;
        }
        long lastStart = instances.stream()
                .mapToLong(instance -> instance.get("started_ms").asLong(0))
                .max()
                .orElseThrow();
        return instances.stream()
                .allMatch(instance -> instance.get("healthy_ms").asLong(Long.MAX_VALUE) > lastStart);
    }

    /** Whether faults never kept the instance from a response for long. */
    private static boolean isLive(Json instance) {
        return instance.get("longest_gap_ms").asLong(Long.MAX_VALUE) < GONE_AFTER.toMillis();
    }

    private static boolean any(List<Json> instances, String fact) {
        return instances.stream().anyMatch(instance -> has(instance, fact));
    }

    private static boolean has(Json instance, String fact) {
        return !instance.get(fact).isNull();
    }
}
