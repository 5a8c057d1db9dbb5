package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ConfigChanges;
import dev.parley.coordination.config.change.DryRun;
import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.change.Release;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.change.ResultWarnings;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says what an intent would do, and changes nothing. Each kind of intent only decides on its entries, as a {@link Draft}. The checks, the
 * effect, the obstacles and the warnings then follow from those entries in the same way for all kinds.
 */
public record Planner(ConfigChanges changes, SecretCopies secrets) {
    /** @param layers in the order of the intent's layers */
    public record Comparison(long revision, List<LayerDiff> layers, boolean keepsOrders) {}

    public IntentPlan plan(ChangeContext context, Intent intent, ReleaseTerms terms, boolean withValues) {
        return onNewest(context, planning -> plan(planning, intent, terms, withValues));
    }

    /** As {@link ApplyFiles#differences}. */
    public Comparison compare(ChangeContext context, ApplyFiles files) {
        return onNewest(
                context,
                planning -> new Comparison(
                        planning.read().revision(), files.differences(planning), planning.keepsOrders()));
    }

    public ReviewPlan planReview(ChangeContext context, long id, boolean withValues) {
        return onNewest(context, planning -> ReviewPlan.of(changes, planning, id, withValues));
    }

    private static <T> T onNewest(ChangeContext context, Function<Planning, T> plan) {
        try (StateSnapshot read = context.readNewest()) {
            Turns.take();
            return plan.apply(new Planning(context, read));
        } catch (UnrepresentableConfig tooLarge) {
            throw RefusedChange.of(Flaw.UNREADABLE, "The change cannot be planned. " + tooLarge.sentence());
        }
    }

    private IntentPlan plan(Planning planning, Intent intent, ReleaseTerms terms, boolean withValues) {
        Draft draft = draft(planning, intent, terms);
        Stream<String> scope =
                Stream.concat(draft.guarded().stream(), draft.changes().stream().map(change -> change.path()
                        .toString()));
        var rollouts = RolloutList.of(planning, scope.toList(), draft.rolledBack());
        boolean isBlind = isBlind(planning, intent, draft);
        Optional<IntentPlan.Planned> release = Optional.empty();
        if (!draft.changes().isEmpty()) {
            ReleaseTerms drafted = termsOf(planning, draft, terms.from(sourceOf(intent, terms)));
            release = Optional.of(
                    isBlind
                            ? blindly(planning, draft.changes(), drafted)
                            : checked(planning, draft.changes(), drafted, withValues, rollouts.abortedIds()));
        }
        Optional<Promotion.Result> promotion = draft.origin() instanceof Draft.Origin.Promoted(Promotion.Result result)
                ? Optional.of(result)
                : Optional.empty();
        List<ConfigChange> completed = release.flatMap(IntentPlan.Planned::assessment)
                .map(DryRun.Assessment::changes)
                .orElse(List.of());
        List<PlanWarning> warnings = new ArrayList<>(draft.warnings());
        release.ifPresent(planned -> warnings.addAll(planned.checked().warnings()));
        return new IntentPlan(
                planning.read().revision(),
                release,
                draft.comment(),
                isBlind || promotion.isPresent() ? List.of() : planning.differences(completed),
                promotion,
                rollouts,
                warnings);
    }

    private Draft draft(Planning planning, Intent intent, ReleaseTerms terms) {
        return switch (intent) {
            case Intent.Entries(List<ConfigChange> given) -> {
                terms.requireFits(given);
                yield Draft.ofEdit(given);
            }
            case EditEntries edit -> {
                if (edit.order().isEmpty() || !edit.changes().isEmpty()) {
                    terms.requireFits(edit.changes());
                }
                yield edit.draft(planning);
            }
            case SetEntry set -> set.draft(planning);
            case AssignValues assign -> assign.draft(planning);
            case ApplyFiles files -> files.draft(planning);
            case Promote promote -> promote.draft(planning, secrets);
            case Undo undo -> undo.draft(planning);
            case Rollback rollback -> rollback.draft(planning);
            case Intent.Rename rename -> WholeApplication.rename(planning, rename, secrets);
            case Intent.Remove remove -> WholeApplication.remove(planning, remove);
        };
    }

    private static ChangeSource sourceOf(Intent intent, ReleaseTerms terms) {
        return switch (intent) {
            case ApplyFiles _, Promote _ -> ChangeSource.FILES;
            case Undo _, Rollback _, Intent.Rename _, Intent.Remove _ -> ChangeSource.STORED;
            case Intent.Entries _, SetEntry _, EditEntries _, AssignValues _ -> terms.source();
        };
    }

    /** A script that may only write can plan its entries without being refused, and learns nothing from that plan. */
    private static boolean isBlind(Planning planning, Intent intent, Draft draft) {
        boolean namesValues = intent instanceof Intent.Entries
                || intent instanceof SetEntry
                || intent instanceof EditEntries
                || intent instanceof AssignValues;
        List<Key> paths = draft.changes().stream().map(ConfigChange::path).toList();
        if (!namesValues || paths.stream().allMatch(planning::mayRead)) {
            return false;
        }
        paths.forEach(path -> planning.context().require(Need.of(Verb.WRITE, AccessKind.CONFIG, path)));
        return true;
    }

    private static ReleaseTerms termsOf(Planning planning, Draft draft, ReleaseTerms terms) {
        ReleaseTerms guarded = draft.guarded().isEmpty()
                ? terms
                : terms.onlyIf(Optional.of(new UnchangedSince(
                        draft.guarded().stream().map(Bytes::utf8).toList(),
                        planning.read().revision())));
        return draft.origin() instanceof Draft.Origin.Restore restore && restore.revision() > 0
                ? guarded.restoring(OptionalLong.of(restore.revision()))
                : guarded;
    }

    /** The release may go to any node, and a node of version 1.5 would refuse the field. A claim to restore says the same. */
    private static boolean namesSource(Planning planning, ReleaseTerms terms) {
        return terms.source() != ChangeSource.ENTRIES
                && terms.restores().isEmpty()
                && ClusterState.formatLevel(planning.read().view()) >= EntryCodec.LEVEL_OF_INTENDED_CONFIG;
    }

    private static IntentPlan.Planned blindly(Planning planning, List<ConfigChange> drafted, ReleaseTerms terms) {
        terms.requireFits(drafted);
        var warnings = new ResultWarnings(planning.context(), drafted, terms.source());
        return new IntentPlan.Planned(
                drafted,
                terms,
                namesSource(planning, terms),
                Optional.empty(),
                Optional.empty(),
                warnings.previewBlindly(planning.read()));
    }

    private IntentPlan.Planned checked(
            Planning planning, List<ConfigChange> drafted, ReleaseTerms terms, boolean withValues, Set<Long> aborted) {
        StateSnapshot read = planning.read();
        Release release = terms.release(planning.context(), drafted);
        DryRun.Preview preview = new DryRun(changes, planning.context())
                .plan(read, release, withValues ? DryRun.Detail.VALUES : DryRun.Detail.EFFECT, aborted);
        Optional<List<RolloutPlan.Stage>> defaultStages = terms.staging().isPresent()
                ? Optional.empty()
                : ProtectionCheck.ofPaths(read.view(), read.revision(), release.paths())
                        .defaultStages();
        return new IntentPlan.Planned(
                drafted,
                terms,
                namesSource(planning, terms),
                Optional.of(preview.assessment()),
                defaultStages,
                preview.checked());
    }
}
