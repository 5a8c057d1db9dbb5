package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ConfigLevel;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.RememberedAnswers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lets a change of the configuration be proposed only if every application still satisfies its schema afterwards. {@link ApplicationSchemas}
 * explains how the state machine keeps the result of this check true until the commit.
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
        Submission unchecked = submission.apply(change.command());
        if (!needsCheck(request, change)) {
            return unchecked;
        }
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
            requireValid(request, read, change, layers(request, read, change, deadline));
            return submission.apply(change.commandCheckedAt(read.revision()));
        }
    }

    /** This node's state may lack a new schema. The state machine then refuses the proposal, and the next attempt sees the schema. */
    private static boolean needsCheck(ApiRequest request, ConfigProposer.Request change) {
        return request.replica()
                .view()
                .map(newest -> {
                    try (StateView view = newest) {
                        return !ApplicationSchemas.toCheck(view, change.changes())
                                .isEmpty();
                    }
                })
                .orElseGet(
                        () -> !ApplicationSchemas.redefinedBy(change.changes()).isEmpty());
    }

    public ProposedLayers layers(ApiRequest request, OpenRead read, ConfigProposer.Request change, long deadline) {
        return new ProposedLayers(read, request, change.changes(), () -> nanos.getAsLong() - deadline > 0);
    }

    void requireValid(ApiRequest request, OpenRead read, ConfigProposer.Request change, ProposedLayers layers) {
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
