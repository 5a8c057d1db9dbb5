package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.Agreement;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.rollout.Census;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Checks a release or a roll-out against a snapshot, and builds its command. One instance serves all attempts of a request. */
final class ReleaseCheck {
    private final ConfigChanges changes;
    private final ChangeContext context;
    private final long deadline;
    private List<ConfigChange> checked = List.of();
    private List<PlanWarning> warnings = List.of();
    private OptionalLong checkedAt = OptionalLong.empty();
    private Optional<Census> census = Optional.empty();

    ReleaseCheck(ConfigChanges changes, ChangeAttempts attempts) {
        this.changes = changes;
        this.context = attempts.context();
        this.deadline = attempts.deadline();
    }

    /** @throws RefusedChange if the change is doubtful or invalid */
    Command command(StateSnapshot read, Release release) {
        ConfigChanges.requireSchemaRights(context, release.request());
        Inspection inspection = Inspection.of(changes, context, read, release, Occasion.WRITE);
        Doubts.check(context, read, inspection, changes.censuses().keys());
        ConfigProposer.Request change = inspection.guardedRequest(context, read);
        warnings = inspection.checked().warnings();
        changes.requireValid(context, change);
        census = changes.censuses().take(context, read, change);
        TargetList.requireKnown(context, census, release.untried());
        changes.applications()
                .requireSchemas(
                        context,
                        read,
                        change,
                        deadline,
                        checked.equals(change.changes()) ? checkedAt : OptionalLong.empty());
        checked = change.changes();
        checkedAt = OptionalLong.of(read.revision());
        return inspection.guardingNames(
                read, context.withEmergency(ChangeCensus.attach(census, release.untried(), proposal(read, change))));
    }

    private Command proposal(StateSnapshot read, ConfigProposer.Request change) {
        RollbackClaim claim = RollbackClaim.verify(context, read, change);
        if (claim.isVerified()) {
            context.audit().rollsBack(change.changes(), change.restores().getAsLong());
        }
        ConfigCommand.ProposeChecked release = change.commandCheckedAt(read.revision());
        if (claim.passesProtections()) {
            return new ConfigCommand.ProposeRollback(release, change.restores().getAsLong());
        }
        return release;
    }

    /** The changes that last passed the check. */
    List<ConfigChange> checked() {
        return checked;
    }

    /** The warnings of the changes that were last checked. */
    List<PlanWarning> warnings() {
        return warnings;
    }

    /** As {@link ConfigChanges#requireCommitted}, but a refusal also says what the requester can do about protections. */
    Agreed requireCommitted(Release release, ConfigProposer.Proposed proposed) {
        Command command = release.request().command();
        if (proposed.agreement() instanceof Agreement.Committed) {
            return ConfigChanges.requireCommitted(context, command, proposed);
        }
        throw new RefusedChange(ChangeObstacles.explained(
                new ChangeRefusal.NotCommitted(command, proposed), context, release.request(), census));
    }
}
