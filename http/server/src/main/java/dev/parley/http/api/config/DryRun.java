package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.instance.TargetJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.store.access.Verb;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.Version;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.PathTrail;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks a change against one snapshot and this node's validators, and describes the change without proposing it. */
public record DryRun(ConfigChanges changes, ApiRequest request) {
    /** How much a description says. Values are listed only on request, because pipelines print plans into their logs. */
    public enum Detail {
        VALIDITY,
        EFFECT,
        VALUES
    }

    /** @param untried the names of the targets that the caller would accept without a canary */
    public Answer answer(ConfigProposer.Request change, List<String> untried, ResultWarnings warnings) {
        requireAllowed(change);
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), change.timeout()).open(request.replica())) {
            JsonWriter json = new JsonWriter(512).object();
            ConfigChanges.paths(json, change.changes());
            describe(json, read, change, untried, requestedDetail(), Set.of());
            ResultWarnings.write(json, warnings.preview(json, read, Occasion.DRY_RUN));
            return Answer.json(200, json.end()).revision(read.revision());
        }
    }

    private Detail requestedDetail() {
        Params params = request.someParams(List.of(ConfigChanges.EFFECT, ChangeEffect.VALUES));
        if (!params.flag(ConfigChanges.EFFECT)) {
            return Detail.VALIDITY;
        }
        return params.flag(ChangeEffect.VALUES) ? Detail.VALUES : Detail.EFFECT;
    }

    /** @throws Problem if the caller may not read the paths, or if the change would replace a secret with plain text */
    public void requireAllowed(ConfigProposer.Request change) {
        ConfigChanges.requireRights(request.caller(), Verb.READ, change);
        UnsealGuard.check(request, change.changes(), change.timeout());
    }

    /**
     * Writes the members {@code targets}, {@code effect} and {@code obstacles}, as far as they apply.
     *
     * @param aborted the roll-outs that will be aborted before the change is made
     * @throws Problem if the change is invalid
     */
    public void describe(
            JsonWriter json,
            OpenRead read,
            ConfigProposer.Request change,
            List<String> untried,
            Detail detail,
            Set<Long> aborted) {
        ProposedLayers layers = requireValid(read, change, aborted);
        Caller caller = request.caller();
        Optional<Census> census = detail != Detail.VALIDITY || change.plan().isPresent()
                ? changes.censuses().take(caller, read, change)
                : Optional.empty();
        ConfigChanges.requireKnownTargets(caller, census, untried);
        census.map(taken -> new TargetRules(read.view(), read.revision(), change.paths(), taken, List.of()))
                .ifPresent(rules -> TargetJson.write(
                        json,
                        caller,
                        rules,
                        TargetMarks.NONE.accepting(rules.named(untried), TargetMarks.Acceptance.by(caller.user()))));
        if (detail != Detail.VALIDITY) {
            new ChangeEffect(layers, json, detail == Detail.VALUES)
                    .write(read, change.changes(), changes.censuses().directory());
            ChangeObstacles.write(json, caller, read, change, census);
        }
    }

    private ProposedLayers requireValid(OpenRead read, ConfigProposer.Request change, Set<Long> aborted) {
        changes.requireValid(request.caller(), change);
        if (change.refusal(
                                new WithoutRollouts(read.view(), aborted),
                                read.revision(),
                                request.caller().user())
                        .orElse(null)
                instanceof Outcome.Refused why) {
            throw Outcomes.problem(why, read.revision(), ConfigChanges.asked(request.caller(), change.command()));
        }
        long deadline = changes.nanos().getAsLong() + change.timeout().toNanos();
        ProposedLayers layers = changes.applications().layers(request, read, change, deadline);
        layers.ignore(aborted);
        changes.applications().requireValid(request, read, change, layers);
        return layers;
    }

    /** A view in which some roll-outs no longer hold their paths. */
    private record WithoutRollouts(MapView source, Set<Long> ids) implements ReadThrough {
        @Override
        public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, MapView.Visitor visitor) {
            source.scan(
                    keyspace,
                    range,
                    revision,
                    reverse,
                    (path, live) -> isHidden(keyspace, live) || visitor.visit(path, live));
        }

        private boolean isHidden(Keyspace keyspace, Version.Live live) {
            return keyspace == Keyspace.CONFIG_TRAIL
                    && PathTrail.of(live)
                            .running()
                            .filter(running -> ids.contains(running.passage().rollout()))
                            .isPresent();
        }
    }
}
