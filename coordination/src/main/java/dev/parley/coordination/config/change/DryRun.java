package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Verb;
import dev.parley.store.canary.TargetMarks;
import dev.parley.store.canary.TargetRules;
import dev.parley.store.command.ConfigCommand.ConfigChange;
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
public record DryRun(ConfigChanges changes, ChangeContext context) {
    /** How much a description says. Values are listed only on request, because pipelines print plans into their logs. */
    public enum Detail {
        VALIDITY,
        EFFECT,
        VALUES
    }

    /**
     * What a valid change would do, as far as the {@link Detail} asks for it. Only a change that needs a census has targets.
     *
     * @param changes as the node would complete them
     */
    public record Assessment(
            List<ConfigChange> changes,
            Optional<TargetList> targets,
            Optional<ChangeEffect> effect,
            Optional<ChangeObstacles> obstacles) {}

    public record Preview(long revision, Assessment assessment, ResultWarnings.Checked checked) {}

    public Preview preview(Release release, Detail detail) {
        changes.requireHealthy(context, release.request());
        ConfigChanges.requireRights(context, Verb.READ, release.request());
        try (StateSnapshot read = context.readNewest()) {
            return previewPermitted(read, release, detail, Occasion.DRY_RUN, Set.of());
        }
    }

    /**
     * @param aborted the roll-outs that will be aborted before the change is made
     * @throws RefusedChange if the requester may not read the paths, or if the change is doubtful or invalid
     */
    public Preview plan(StateSnapshot read, Release release, Detail detail, Set<Long> aborted) {
        ConfigChanges.requireRights(context, Verb.READ, release.request());
        return previewPermitted(read, release, detail, Occasion.PLAN, aborted);
    }

    private Preview previewPermitted(
            StateSnapshot read, Release release, Detail detail, Occasion occasion, Set<Long> aborted) {
        Inspection inspection = Inspection.of(changes, context, read, release, occasion);
        Doubts.checkUnlessRepeated(context, read, inspection, changes.censuses().keys());
        return new Preview(read.revision(), assess(read, inspection.release(), detail, aborted), inspection.checked());
    }

    private Assessment assess(StateSnapshot read, Release release, Detail detail, Set<Long> aborted) {
        ConfigProposer.Request change = release.request();
        ProposedLayers layers = requireValid(read, change, aborted);
        Optional<Census> census = detail != Detail.VALIDITY || change.plan().isPresent()
                ? changes.censuses().take(context, read, change)
                : Optional.empty();
        TargetList.requireKnown(context, census, release.untried());
        Optional<TargetList> targets = census.map(taken -> targets(read, release, taken));
        if (detail == Detail.VALIDITY) {
            return new Assessment(change.changes(), targets, Optional.empty(), Optional.empty());
        }
        return new Assessment(
                change.changes(),
                targets,
                Optional.of(ChangeEffect.of(
                        layers, read, change.changes(), changes.censuses().directory(), detail == Detail.VALUES)),
                Optional.of(ChangeObstacles.of(context, read, change, census)));
    }

    private TargetList targets(StateSnapshot read, Release release, Census census) {
        var rules = new TargetRules(read.view(), read.revision(), release.paths(), census, List.of());
        return TargetList.of(
                context::may,
                rules,
                TargetMarks.NONE.accepting(rules.named(release.untried()), TargetMarks.Acceptance.by(context.user())));
    }

    private ProposedLayers requireValid(StateSnapshot read, ConfigProposer.Request change, Set<Long> aborted) {
        changes.requireValid(context, change);
        if (change.refusal(new WithoutRollouts(read.view(), aborted), read.revision(), context.user())
                        .orElse(null)
                instanceof Outcome.Refused why) {
            throw new RefusedChange(new ChangeRefusal.Foreseen(why, read.revision(), Optional.of(change.command())));
        }
        long deadline = changes.nanos().getAsLong() + change.timeout().toNanos();
        ProposedLayers layers = changes.applications().layers(context, read, change, deadline);
        layers.ignore(aborted);
        changes.applications().requireValid(context, read, change, layers);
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
