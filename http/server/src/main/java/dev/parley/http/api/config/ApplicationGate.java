package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ConfigLevel;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.RememberedAnswers;
import dev.parley.store.view.SecretWrites;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets a change of the configuration be proposed only if every application still satisfies its schema afterwards, and no secret is replaced
 * with plain text. {@link ApplicationSchemas} and {@link SecretWrites} explain how the state machine keeps the results of these checks true
 * until the commit.
 *
 * @param nanos a monotonic clock
 */
public record ApplicationGate(ConfigChecker checker, LongSupplier nanos) {
    /**
     * Checks the change and returns its submission.
     *
     * @param submission adds the request's headers to a command
     * @throws Problem if the change violates a schema
     */
    public Submission admit(
            ApiRequest request,
            ConfigProposer.Request change,
            long deadline,
            Function<Command, Submission> submission) {
        if (change.restores().isEmpty() && !needsCheck(request, change)) {
            return submission.apply(change.command());
        }
        return checked(request, change, deadline, submission, read -> {
            UnsealGuard.check(request, read, change.changes());
            ConfigCommand.ProposeChecked release = change.commandCheckedAt(read.revision());
            RollbackClaim claim = RollbackClaim.verify(request.caller(), read, change);
            if (claim.isVerified()) {
                request.trail()
                        .describe(ConfigPhrases.rollback(
                                change.changes(), change.restores().getAsLong()));
            }
            if (claim.passesProtections()) {
                return new ConfigCommand.ProposeRollback(
                        release, change.restores().getAsLong());
            }
            return needsCheck(read.view(), change) ? release : change.command();
        });
    }

    /** As {@link #admit}, for the change of a review that was checked against unsealing at a revision. */
    public Submission admitReviewed(
            ApiRequest request,
            ConfigProposer.Request change,
            long checkedRevision,
            long deadline,
            Function<Command, Submission> submission) {
        return checked(request, change, deadline, submission, read -> {
            UnsealGuard.checkReviewed(request.caller(), read, change.changes(), checkedRevision);
            return change.commandCheckedAt(read.revision());
        });
    }

    private Submission checked(
            ApiRequest request,
            ConfigProposer.Request change,
            long deadline,
            Function<Command, Submission> submission,
            Function<OpenRead, Command> command) {
        Submission unchecked = submission.apply(change.command());
        Duration left = Duration.ofNanos(Math.max(0, deadline - nanos.getAsLong()));
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), left).open(request.replica())) {
            // A repeated request gets its first answer, even if its change would be invalid by now.
            if (unchecked
                    .idempotency()
                    .filter(sent ->
                            RememberedAnswers.has(read.view(), request.caller().scoped(sent.key())))
                    .isPresent()) {
                return unchecked;
            }
            requireSchemas(request, read, change, layers(request, read, change, deadline));
            return submission.apply(command.apply(read));
        }
    }

    /** This node's state may lack a new schema or secret. The state machine then refuses the proposal, and the next attempt sees it. */
    private static boolean needsCheck(ApiRequest request, ConfigProposer.Request change) {
        return request.replica()
                .view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return needsCheck(view, change);
                    }
                })
                .orElseGet(
                        () -> !ApplicationSchemas.redefinedBy(change.changes()).isEmpty());
    }

    private static boolean needsCheck(MapView view, ConfigProposer.Request change) {
        return !ApplicationSchemas.toCheck(view, change.changes()).isEmpty()
                || ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_PLANS
                        && SecretWrites.needCheck(view, change.changes());
    }

    public ProposedLayers layers(ApiRequest request, OpenRead read, ConfigProposer.Request change, long deadline) {
        return new ProposedLayers(read, request, change.changes(), () -> nanos.getAsLong() - deadline > 0);
    }

    void requireValid(ApiRequest request, OpenRead read, ConfigProposer.Request change, ProposedLayers layers) {
        requireSchemas(request, read, change, layers);
        RollbackClaim.verify(request.caller(), read, change);
    }

    private void requireSchemas(
            ApiRequest request, OpenRead read, ConfigProposer.Request change, ProposedLayers layers) {
        Set<String> applications = ApplicationSchemas.toCheck(read.view(), change.changes());
        if (!applications.isEmpty()
                && !ConfigLevel.isSupportedByAllMembers(read.view(), EntryCodec.LEVEL_OF_APPLICATION_SCHEMAS)) {
            throw Outcomes.refusal(Replica.Refusal.UPGRADE_UNFINISHED);
        }
        List<ConfigChecker.Fault> faults =
                ApplicationCheck.faults(checker, layers, request.caller(), change.changes(), applications);
        if (!faults.isEmpty()) {
            throw ConfigChanges.rejected(faults);
        }
    }
}
