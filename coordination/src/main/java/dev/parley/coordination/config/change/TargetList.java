package dev.parley.coordination.config.change;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Texts;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The targets of a plan, a review or a roll-out, as one user may see them.
 *
 * @param untried how many targets get no canary, including omitted ones
 * @param omitted how many targets the user may not read
 */
public record TargetList(List<Item> items, int untried, int omitted) {
    public enum Progress {
        TRIED,
        UNTRIED,
        PENDING
    }

    /** @param cover why an untried target does not hold up the roll-out */
    public record Item(
            Target target,
            long instances,
            boolean isProtected,
            Progress progress,
            Optional<TargetRules.Cover> cover,
            Optional<String> acceptedBy) {}

    public static TargetList of(Predicate<Need> may, TargetRules rules, TargetMarks marks) {
        Set<Target> untried = Set.copyOf(rules.untried(marks));
        Function<Census.Group, Optional<TargetRules.Cover>> covers = rules.covers(marks);
        List<Item> items = new ArrayList<>();
        for (Census.Group group : rules.census().groups()) {
            Target target = group.target();
            if (mayRead(may, target)) {
                Progress progress = marks.tried().contains(target.name())
                        ? Progress.TRIED
                        : untried.contains(target) ? Progress.UNTRIED : Progress.PENDING;
                Optional<TargetRules.Cover> cover = untried.contains(target) ? covers.apply(group) : Optional.empty();
                Optional<String> acceptedBy = Optional.ofNullable(
                                marks.accepted().get(target.name()))
                        .filter(accepted -> cover.isPresent() && !accepted.isByReview())
                        .map(TargetMarks.Acceptance::user);
                items.add(new Item(target, group.instances(), rules.isStaged(target), progress, cover, acceptedBy));
            }
        }
        return new TargetList(items, untried.size(), rules.census().groups().size() - items.size());
    }

    private static boolean mayRead(Predicate<Need> may, Target target) {
        return target.profiles().stream()
                .map(profile -> KeyRange.prefix(Bytes.utf8(LayerNames.prefix(target.application(), profile))))
                .allMatch(layer -> may.test(Need.of(Verb.READ, AccessKind.CONFIG, layer)));
    }

    /** Says why a name is not that of a target, if one is not. A target that the user may not read counts as unknown. */
    public static Optional<String> unknownAmong(Predicate<Need> may, Census census, List<String> names) {
        return names.stream()
                .filter(name -> census.groups().stream()
                        .map(Census.Group::target)
                        .noneMatch(target -> target.isNamedBy(name) && mayRead(may, target)))
                .findFirst()
                .map(name -> "The change has no target named " + Texts.shortened(name, 200)
                        + ". A target is written as service/environments, such as orders/prod.");
    }

    static void requireKnown(ChangeContext context, Optional<Census> census, List<String> untried) {
        if (!untried.isEmpty()) {
            // Only a roll-out can name targets, and a roll-out always has a census.
            unknownAmong(context::may, census.orElseThrow(), untried).ifPresent(why -> {
                throw RefusedChange.field("/untried", why);
            });
        }
    }
}
