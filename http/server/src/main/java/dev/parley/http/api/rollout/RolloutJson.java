package dev.parley.http.api.rollout;

import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.canary.PauseCause;
import dev.parley.store.config.ArchivedConfig;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Rollouts.Said;
import dev.parley.store.view.Rollouts.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes roll-outs as JSON. */
public final class RolloutJson {
    /** New values are bounded by the size of a release, but the values that they replace are not. */
    public static final int PREVIOUS_BYTES_MAX = 4 << 20;

    private RolloutJson() {}

    static String status(Said said) {
        return said == Said.NOTHING ? "silent" : said.name().toLowerCase(Locale.ROOT);
    }

    /** Writes what lists show, too, into an object that has begun. */
    static void summary(JsonWriter json, MapView view, Rollout rollout) {
        json.name("id").text(Long.toString(rollout.id()));
        json.name("state").text(ConfigJson.state(rollout.state()));
        if (!rollout.reason().isEmpty()) {
            json.name("reason").text(rollout.reason());
        }
        PauseCause.of(view, rollout).ifPresent(cause -> json.name("cause").text(cause.text()));
        json.name("paths").array();
        rollout.paths().forEach(path -> json.utf8(path.bytes().unsafeArray()));
        json.endArray();
        json.name("stage").number(rollout.begun().size());
        if (rollout.isUnderWay()) {
            json.name("stage_left").text(Durations.format(left(view, rollout)));
        }
        plan(json, rollout.plan(), rollout.begun());
        rollout.plan()
                .healthQuery()
                .ifPresent(query ->
                        health(json, query, Rollouts.verdict(view, rollout.id()).latest()));
        Tally tally = Rollouts.tally(view, rollout.id());
        json.name("clients").object().name("read").number(tally.readers());
        json.name("applied").number(tally.applied());
        json.name("rejected").number(tally.rejected());
        json.name("silent").number(tally.silent());
        json.name("left").number(tally.left());
        json.name("vanished").number(tally.vanished()).end();
        json.name("node").text(rollout.node());
        if (!rollout.author().isEmpty()) {
            json.name("author").text(rollout.author());
        }
        if (!rollout.comment().isEmpty()) {
            json.name("comment").text(rollout.comment());
        }
        rollout.clearance().ifPresent(clearance -> ConfigJson.clearance(json, clearance));
        json.name("started_at").text(Times.format(rollout.begun().getFirst().atMillis()));
        json.name("changed_at").text(Times.format(rollout.changedMillis()));
        json.name("revision").number(rollout.revision());
    }

    private static void health(JsonWriter json, String query, QueryResult latest) {
        json.name("healthy").text(query);
        json.name("health").object().name("status").text(latest.kind().name().toLowerCase(Locale.ROOT));
        if (!latest.detail().isEmpty()) {
            json.name("reason").text(latest.detail());
        }
        json.end();
    }

    /** In whole seconds, upwards. */
    private static Duration left(MapView view, Rollout rollout) {
        long millis = rollout.state() == State.PAUSED
                ? rollout.due()
                : rollout.due() - ClusterClock.ageMillis(view, ClusterState.timeMillis(view));
        return Duration.ofSeconds(Math.ceilDiv(Math.max(0, millis), 1_000));
    }

    /** Writes the stages and the thresholds into an object that has begun. */
    public static void plan(JsonWriter json, RolloutPlan plan, List<Rollout.Begun> begun) {
        ConfigJson.stages(json, "stages", plan.stages(), begun);
        json.name("stop_when").object();
        threshold(json.name("rejected"), plan.rejected());
        threshold(json.name("silent"), plan.silent());
        json.end();
    }

    private static void threshold(JsonWriter json, Threshold threshold) {
        if (threshold.ofHundred()) {
            json.text(threshold.amount() + "%");
        } else {
            json.number(threshold.amount());
        }
    }

    /** Writes the new and the previous value of each path, unless the history no longer has them. */
    static void changes(JsonWriter json, StateView view, HistoryRedactor redactor, Rollout rollout) {
        Optional<List<PathChange>> changes = changesOf(view, redactor, rollout);
        if (changes.isEmpty()) {
            return;
        }
        json.name("changes").array();
        for (PathChange change : changes.get()) {
            json.object().name("path").utf8(change.path().bytes().unsafeArray());
            change.value()
                    .ifPresentOrElse(value -> json.name("value").json(value.unsafeArray()), () -> json.name("delete")
                            .bool(true));
            change.previous().ifPresent(value -> json.name("previous").json(value.unsafeArray()));
            if (change.previousOmitted()) {
                json.name("previous_omitted").bool(true);
            }
            json.end();
        }
        json.endArray();
    }

    private record PathChange(Key path, Optional<Bytes> value, Optional<Bytes> previous, boolean previousOmitted) {}

    private static Optional<List<PathChange>> changesOf(StateView view, HistoryRedactor redactor, Rollout rollout) {
        long newest = view.position().revision();
        // While a roll-out is under way its paths cannot change, so the newest state has both values.
        long revision =
                rollout.isUnderWay() ? newest : rollout.begun().getFirst().revision();
        boolean archived = revision < ClusterState.compactionRevision(view);
        MapView stable = redactor.redact(view, archived ? new ArchivedConfig(view, newest) : view);
        List<PathChange> changes = new ArrayList<>();
        long previousBytes = 0;
        try {
            for (Key path : rollout.paths()) {
                if (archived && ArchivedHistory.completeSince(view, KeyRange.single(path)) > revision) {
                    return Optional.empty();
                }
                Optional<Bytes> value = archived
                        ? ArchivedHistory.step(view, path, revision).flatMap(ConfigHistoryItem.RolloutStep::value)
                        : Rollouts.stagedValue(view, path, revision);
                Optional<Bytes> previous = stable.liveAt(Keyspace.CONFIG, path, revision)
                        .map(live -> ConfigEntry.of(live).json());
                previousBytes += previous.map(Bytes::size).orElse(0);
                boolean omitted = previous.isPresent() && previousBytes > PREVIOUS_BYTES_MAX;
                Optional<Bytes> shown = value.map(staged -> redactor.redact(view, path, revision, staged));
                changes.add(new PathChange(path, shown, omitted ? Optional.empty() : previous, omitted));
            }
        } catch (ArchivedConfig.VersionGone expiredMeanwhile) {
            return Optional.empty();
        }
        return Optional.of(changes);
    }
}
