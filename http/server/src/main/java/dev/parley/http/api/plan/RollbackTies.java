package dev.parley.http.api.plan;

import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeAttempts;
import dev.parley.http.api.config.ComputedRelease;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Completes a rollback that had to write two spellings of a name. Within one release the last path wins, so if the other spelling won at the
 * restored revision, a further release writes only that one again.
 */
record RollbackTies(
        ConfigChanges agreements,
        ApiRequest request,
        Params params,
        Rollback rollback,
        ConfigScope scope,
        String comment,
        WriteHeaders headers,
        Bytes content,
        long startNanos) {
    /** More than one is needed only if a winner loses to a third entry. */
    private static final int RELEASES_MAX = 4;

    /** Returns the last release. The values are already restored, so a failure becomes a warning. */
    ConfigChanges.Agreed resolve(ChangeAttempts first, ConfigChanges.Agreed restored, Consumer<PlanWarning> warnings) {
        ConfigChanges.Agreed last = restored;
        try {
            for (int step = 1; hasLeftTie(first, last.committed().revision()); step++) {
                if (step > RELEASES_MAX) {
                    warnings.accept(unresolved(""));
                    break;
                }
                if (!(rewriteWinners(attemptsOf(step)) instanceof ComputedRelease.Ending.Released released)) {
                    break;
                }
                last = released.agreed();
            }
        } catch (Problem failure) {
            warnings.accept(unresolved(" (" + failure.detail() + ")"));
        }
        return last;
    }

    /** Looks at the release's own revision, so that a repeated request takes the same steps, and finds them remembered. */
    private boolean hasLeftTie(ChangeAttempts attempts, long revision) {
        try (OpenRead read = attempts.read()) {
            return revision >= ClusterState.compactionRevision(read.view())
                    && !rollback.winners(new Planning(request, read.at(revision)))
                            .isEmpty();
        }
    }

    /** The steps share the request's timeout, and each has an idempotency key of its own. */
    private ChangeAttempts attemptsOf(int step) {
        Optional<String> key = headers.idempotencyKey().map(sent -> sent + "\nstep " + step);
        var ofStep = new WriteHeaders(headers.author(), headers.comment(), key, headers.fences());
        Duration left = params.timeout().minusNanos(agreements.nanos().getAsLong() - startNanos);
        return new ChangeAttempts(agreements, request, ofStep, content, left.isNegative() ? Duration.ZERO : left);
    }

    private ComputedRelease.Ending rewriteWinners(ChangeAttempts attempts) {
        var release = new ComputedRelease(
                agreements, attempts, scope, read -> Optional.of(rollback.winners(new Planning(request, read)))
                        .filter(winners -> !winners.isEmpty())
                        .map(winners -> ReleaseBody.of(request, winners, comment)
                                .restoring(rollback.revision())
                                .proposal(request, params, Optional.empty())));
        return release.commit(params);
    }

    private static PlanWarning unresolved(String cause) {
        return new PlanWarning(
                PlanWarning.Type.PARTLY_RESTORED,
                "the values are restored, but another spelling of a name may still win" + cause + "; roll back again");
    }
}
