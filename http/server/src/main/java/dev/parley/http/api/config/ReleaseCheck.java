package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.message.Problem;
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
    private final ApiRequest request;
    private final long deadline;
    private final List<String> untried;
    private List<ConfigChange> checked = List.of();
    private OptionalLong checkedAt = OptionalLong.empty();
    private Optional<Census> census = Optional.empty();

    /** @param untried the names of the targets that the caller accepts without a canary */
    ReleaseCheck(ConfigChanges changes, ChangeAttempts attempts, List<String> untried) {
        this.changes = changes;
        this.request = attempts.request();
        this.deadline = attempts.deadline();
        this.untried = untried;
    }

    /** @throws Problem if the change is invalid */
    Command command(OpenRead read, ConfigProposer.Request change) {
        UnsealGuard.check(request, read, change.changes());
        changes.requireValid(request.caller(), change);
        ConfigChanges.requireSchemaRights(request.caller(), change);
        census = changes.censuses().take(request.caller(), read, change);
        ConfigChanges.requireKnownTargets(request.caller(), census, untried);
        changes.applications()
                .requireSchemas(
                        request,
                        read,
                        change,
                        deadline,
                        checked.equals(change.changes()) ? checkedAt : OptionalLong.empty());
        checked = change.changes();
        checkedAt = OptionalLong.of(read.revision());
        return EmergencyParameter.apply(request, ChangeCensus.attach(census, untried, proposal(read, change)));
    }

    private Command proposal(OpenRead read, ConfigProposer.Request change) {
        RollbackClaim claim = RollbackClaim.verify(request.caller(), read, change);
        if (claim.isVerified()) {
            request.trail()
                    .describe(ConfigPhrases.rollback(
                            change.changes(), change.restores().getAsLong()));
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

    /** Adds to a refusal what the caller can do about protections. */
    Problem explained(Problem refusal, ConfigProposer.Request change) {
        return ChangeObstacles.explained(refusal, request, change, census);
    }
}
