package dev.parley.store.canary;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.RolloutPart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a roll-out has established about its targets and their parts, by their names. A target stays tried when its canary leaves
 * afterwards, and loses that mark only if an instance arrives that uses an untried part.
 *
 * @param failed the targets in which an instance has rejected the value or has vanished, or whose departures have caused a pause
 * @param accepted the targets that may get the value without a canary
 */
public record TargetMarks(Set<String> tried, Set<String> failed, Map<String, Acceptance> accepted) {
    public static final TargetMarks NONE = new TargetMarks(Set.of(), Set.of(), Map.of());

    /** @param user empty for a review, whose approvers the roll-out names anyway */
    public record Acceptance(boolean isByReview, String user) {
        public static final Acceptance BY_REVIEW = new Acceptance(true, "");

        public static Acceptance by(String user) {
            return new Acceptance(false, user);
        }
    }

    public TargetMarks accepting(List<Target> targets, Acceptance acceptance) {
        Map<String, Acceptance> more = new HashMap<>(accepted);
        targets.stream()
                .takeWhile(target -> more.size() < Limits.TARGETS_MAX)
                .forEach(target -> more.putIfAbsent(target.name(), acceptance));
        return new TargetMarks(tried, failed, more);
    }

    /** Adds what the evidence at the end of a stage shows. */
    TargetMarks after(StageEvidence evidence, Census census, TargetRules rules) {
        var next = new TargetMarks(new HashSet<>(tried), new HashSet<>(failed), accepted);
        boolean hasStagedTarget = rules.hasStagedTarget();
        next.mark(Target.PATHS.name(), evidence.of(Target.PATHS), hasStagedTarget);
        for (Census.Group group : census.entries()) {
            next.mark(
                    group.name(),
                    evidence.of(group),
                    group.target().hasLayers() ? rules.isStaged(group.target()) : hasStagedTarget);
        }
        census.entries().stream()
                .filter(Census.Group::isPart)
                .filter(next::lacksCanary)
                .forEach(part -> next.tried.remove(part.target().name()));
        return next;
    }

    private void mark(String name, GroupEvidence evidence, boolean isStaged) {
        if (evidence.hasTried(isStaged)) {
            tried.add(name);
        }
        if (evidence.hasFailures()) {
            failed.add(name);
        }
    }

    private boolean lacksCanary(Census.Group part) {
        return !tried.contains(part.name()) && (part.instances() > 0 || failed.contains(part.name()));
    }

    TargetMarks failing(Set<String> names) {
        return new TargetMarks(
                tried, Stream.concat(failed.stream(), names.stream()).collect(Collectors.toSet()), accepted);
    }

    public static TargetMarks of(MapView view, long rollout) {
        return RolloutPart.MARKS.read(view, rollout).map(TargetMarks::read).orElse(NONE);
    }

    private static TargetMarks read(BinaryReader in) {
        return new TargetMarks(
                Set.copyOf(in.list(Integer.MAX_VALUE, in::text)),
                Set.copyOf(in.list(Integer.MAX_VALUE, in::text)),
                in.list(Limits.TARGETS_MAX, () -> Map.entry(in.text(), new Acceptance(in.flag(), in.text()))).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    public void store(StateMap map, long rollout) {
        RolloutPart.MARKS.write(map, rollout, out -> {
            out.texts(tried.stream().sorted().toList())
                    .texts(failed.stream().sorted().toList());
            out.i32(accepted.size());
            new TreeMap<>(accepted)
                    .forEach((name, by) -> out.text(name).flag(by.isByReview()).text(by.user()));
        });
    }
}
