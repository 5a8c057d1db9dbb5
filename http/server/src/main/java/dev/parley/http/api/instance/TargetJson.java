package dev.parley.http.api.instance;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Texts;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the member {@code targets} of a plan, a review or a roll-out. Targets that the caller may not read are counted, and not named. */
public final class TargetJson {
    private TargetJson() {}

    public static void write(JsonWriter json, Caller caller, TargetRules rules, TargetMarks marks) {
        write(json, caller, rules, marks, target -> {});
    }

    /** Writes the targets of a roll-out that {@linkplain Rollouts#hasTargets has some}, each with its canaries. */
    public static void write(JsonWriter json, Caller caller, MapView view, long revision, Rollout rollout) {
        Multiset<String> canaries = HashMultiset.create();
        Multiset<String> rejected = HashMultiset.create();
        Rollouts.readers(view, rollout.id(), reader -> {
            List<String> targets = targetsOf(reader);
            canaries.addAll(targets);
            if (reader.said() == Rollouts.Said.REJECTED) {
                rejected.addAll(targets);
            }
            return true;
        });
        write(json, caller, TargetRules.of(view, revision, rollout), TargetMarks.of(view, rollout.id()), target -> {
            json.name("canaries").number(canaries.count(target.name()));
            json.name("rejected").number(rejected.count(target.name()));
        });
    }

    /** A client that has not been seen to read layers reads plain paths. */
    private static List<String> targetsOf(Rollouts.Reader reader) {
        List<String> targets = Stream.concat(
                        reader.targets().stream(), reader.sessions().stream().map(TrialSession::target))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return targets.isEmpty() ? List.of(Target.PATHS.name()) : targets;
    }

    private static void write(
            JsonWriter json, Caller caller, TargetRules rules, TargetMarks marks, Consumer<Target> moreMembers) {
        Set<Target> untried = Set.copyOf(rules.untried(marks));
        Function<Census.Group, Optional<TargetRules.Cover>> covers = rules.covers(marks);
        int omitted = 0;
        json.name("targets").object().name("items").array();
        for (Census.Group group : rules.census().groups()) {
            Target target = group.target();
            if (!mayRead(caller, target)) {
                omitted++;
                continue;
            }
            json.object().name("name").text(target.name());
            if (target.hasLayers()) {
                json.name("application").text(target.application());
                json.name("profiles").text(String.join(",", target.profiles()));
            }
            json.name("instances").number(group.instances()).name("protected").bool(rules.isStaged(target));
            boolean isTried = marks.tried().contains(target.name());
            json.name("state").text(isTried ? "tried" : untried.contains(target) ? "untried" : "pending");
            if (untried.contains(target)) {
                covers.apply(group)
                        .ifPresent(cover ->
                                writeCover(json, cover, marks.accepted().get(target.name())));
            }
            moreMembers.accept(target);
            json.end();
        }
        json.endArray()
                .name("untried")
                .number(untried.size())
                .name("omitted")
                .number(omitted)
                .end();
    }

    private static void writeCover(
            JsonWriter json, TargetRules.Cover cover, TargetMarks.@Nullable Acceptance accepted) {
        json.name("covered_by").text(cover.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        if (accepted != null && !accepted.isByReview()) {
            json.name("accepted_by").text(accepted.user());
        }
    }

    private static boolean mayRead(Caller caller, Target target) {
        return target.profiles().stream()
                .map(profile -> KeyRange.prefix(Bytes.utf8(LayerNames.prefix(target.application(), profile))))
                .allMatch(layer -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, layer)));
    }

    /**
     * Checks the names of targets that a request accepts without a canary. A name that the caller may not read is refused like an unknown one.
     *
     * @param problem gets the sentence that explains a refusal
     */
    public static void requireKnown(
            Caller caller, Census census, List<String> names, Function<String, Problem> problem) {
        for (String name : names) {
            if (census.groups().stream()
                    .map(Census.Group::target)
                    .noneMatch(target -> target.isNamedBy(name) && mayRead(caller, target))) {
                throw problem.apply("The change has no target named " + Texts.shortened(name, 200)
                        + ". A target is written as service/environments, such as orders/prod.");
            }
        }
    }
}
