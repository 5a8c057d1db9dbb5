package dev.parley.http.api.instance;

import dev.parley.coordination.config.change.TargetList;
import dev.parley.coordination.config.rollout.CanaryCounts;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.Locale;
import java.util.function.Consumer;

/** Writes the member {@code targets} of a plan, a review or a roll-out. Targets that the caller may not read are counted, and not named. */
public final class TargetJson {
    private TargetJson() {}

    public static void write(JsonWriter json, TargetList targets) {
        write(json, targets, target -> {});
    }

    /** Writes the targets of a roll-out that {@linkplain Rollouts#hasTargets has some}, each with its canaries. */
    public static void write(JsonWriter json, Caller caller, MapView view, long revision, Rollout rollout) {
        var counts = new CanaryCounts(view, rollout);
        var targets =
                TargetList.of(caller::may, TargetRules.of(view, revision, rollout), TargetMarks.of(view, rollout.id()));
        write(json, targets, target -> {
            json.name("canaries").number(counts.canaries(target));
            json.name("rejected").number(counts.rejected(target));
        });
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
