package dev.parley.http.api.instance;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.parley.coordination.config.change.TargetList;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialSession;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes the member {@code targets} of a plan, a review or a roll-out. Targets that the caller may not read are counted, and not named. */
public final class TargetJson {
    private TargetJson() {}

    public static void write(JsonWriter json, TargetList targets) {
        write(json, targets, target -> {});
    }

    /** Writes the targets of a roll-out that {@linkplain Rollouts#hasTargets has some}, each with its canaries. */
    public static void write(JsonWriter json, Caller caller, MapView view, long revision, Rollout rollout) {
        Multiset<String> canaries = HashMultiset.create();
        Multiset<String> rejected = HashMultiset.create();
        Rollouts.readers(view, rollout.id(), reader -> {
            List<String> names = targetsOf(reader);
            canaries.addAll(names);
            if (reader.said() == Rollouts.Said.REJECTED) {
                rejected.addAll(names);
            }
            return true;
        });
        var targets =
                TargetList.of(caller::may, TargetRules.of(view, revision, rollout), TargetMarks.of(view, rollout.id()));
        write(json, targets, target -> {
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

    private static void write(JsonWriter json, TargetList targets, Consumer<Target> moreMembers) {
        json.name("targets").object().name("items").array();
        for (TargetList.Item item : targets.items()) {
            Target target = item.target();
            json.object().name("name").text(target.name());
            if (target.hasLayers()) {
                json.name("application").text(target.application());
                json.name("profiles").text(String.join(",", target.profiles()));
            }
            json.name("instances").number(item.instances()).name("protected").bool(item.isProtected());
            json.name("state").text(item.progress().name().toLowerCase(Locale.ROOT));
            item.cover().ifPresent(cover -> json.name("covered_by")
                    .text(cover.name().toLowerCase(Locale.ROOT).replace('_', '-')));
            item.acceptedBy().ifPresent(user -> json.name("accepted_by").text(user));
            moreMembers.accept(target);
            json.end();
        }
        json.endArray().name("untried").number(targets.untried());
        json.name("omitted").number(targets.omitted()).end();
    }
}
