package dev.parley.http.cli.config.release;

import dev.parley.http.cli.config.files.PlanEffect;
import dev.parley.http.cli.shared.client.StrictOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config rollback}. */
@Command(
        name = "rollback",
        description =
                "Reverts a path or prefix to an earlier revision or time, and aborts the roll-outs within it. The rollback is a new release, whose revision is printed.")
public final class RollbackCommand extends RevertingCommand {
    private static final String ROLLBACKS = "/v1/config-rollbacks";
    private static final String ABORT_ROLLOUTS = "abort_rollouts";

    @Parameters(
            index = "0",
            paramLabel = "<path>",
            description = "A path, or a prefix that ends with /. Use \"\" for the whole configuration.")
    String path = "";

    @Parameters(index = "1", paramLabel = "<revision|time>", description = "A revision, " + TimeArgument.FORMS + ".")
    String point = "";

    @Override
    public void run() {
        long revision = isRevision() ? Long.parseLong(point) : revisionAtTime();
        boolean isImmediate = !onlyPlans && !change.isDeferred();
        ObjectNode rollback = newIntent().put(scope(), path).put("revision", revision);
        if (revision < 1) {
            // Released scripts get the node's refusal, and with it the exit code 1.
            if (isImmediate || (!onlyPlans && change.isReview())) {
                post(ROLLBACKS, rollback);
            }
            throw new CommandFailure(ExitCode.USAGE, "the revision must be at least 1, but was " + revision);
        }
        if (isImmediate) {
            rollBackNow(rollback);
            return;
        }
        ChangePlan plan = plan("rollback", rollback);
        requireSlash(plan);
        if (check(plan, List.of())) {
            remindOf(plan.rollouts());
            boolean hasAborted = abortRollouts(plan);
            // A roll-out may have finished before it could be aborted.
            publish(hasAborted ? plan("rollback", rollback) : plan);
        }
    }

    private static void requireSlash(ChangePlan plan) {
        plan.warning("missing-slash").ifPresent(message -> {
            throw new CommandFailure(ExitCode.FAILED, message + "; nothing was changed");
        });
    }

    private boolean isRevision() {
        return point.matches("[-+]?[0-9]{1,18}");
    }

    /** A rollback to a revision is what a person runs in a hurry, so it asks only if it would lose something. */
    @Override
    boolean needsConfirmation(ChangePlan plan) {
        return plan.isDestructive()
                || ((!isRevision() || (change.isStaged() && !change.isReview())) && !plan.isEmpty());
    }

    /** The path of a rollback says what to revert, and not that it may be lost. */
    @Override
    protected Optional<String> unnamedLosses(ChangePlan plan) {
        String hint = isRevision() ? " (" + point + " is a revision; an age needs a unit, as in 2h)" : "";
        return super.unnamedLosses(plan).map(losses -> losses + hint);
    }

    private boolean abortRollouts(ChangePlan plan) {
        List<RolloutInRange> within =
                plan.rollouts().stream().filter(RolloutInRange::isAborted).toList();
        for (RolloutInRange rollout : within) {
            try {
                String reason = comment.isEmpty() ? plan.defaultComment() : comment;
                post("/v1/config-rollouts/" + rollout.id() + ":abort?comment=" + Percent.encode(reason));
                note("aborted " + rollout.title()
                        + (change.isReview() ? " at once, because an abort needs no review" : ""));
            } catch (CommandFailure failure) {
                if (!failure.type().equals("superseded")) {
                    throw failure;
                }
            }
        }
        return !within.isEmpty();
    }

    /** Existing scripts expect a revision from every rollback. */
    @Override
    boolean printsRevisionIfUnchanged() {
        return true;
    }

    private boolean isPrefix() {
        return path.isEmpty() || path.endsWith("/");
    }

    private String scope() {
        return isPrefix() ? "prefix" : "path";
    }

    private long revisionAtTime() {
        HistoryCursor history = HistoryCursor.open(this, scope() + "=" + Percent.encode(path));
        Instant time = history.resolve(point, "the second argument must be a revision,");
        if (history.revision() == 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "'" + path + "' has no history; check its spelling"
                            + (isPrefix() ? "" : ", and end a prefix with /"));
        }
        for (long revision = history.revision();
                revision > 0 && revision >= history.completeSince();
                revision = history.revision()) {
            if (!HistoryCursor.timeOf(history.take(revision)).isAfter(time)) {
                note("the last change up to " + time + " is revision " + revision);
                history.doubtAbout(time)
                        .ifPresent(doubt -> warn(doubt + "; check parley config history, and name a revision"));
                return revision;
            }
        }
        // Reverting to the time before the first change would delete everything, which is rarely what was meant.
        throw new CommandFailure(
                ExitCode.FAILED,
                "the history of '" + path + "' does not go back to " + time + "; choose a later time or a revision");
    }

    /** The node computes the changes again, so the rollback also works for a user who may not read them, and so gets no plan. */
    private void rollBackNow(ObjectNode rollback) {
        ObjectNode body = rollback.deepCopy().put(ABORT_ROLLOUTS, true);
        Optional<ChangePlan> plan = Optional.empty();
        try {
            plan = Optional.of(plan("rollback", rollback));
        } catch (CommandFailure failure) {
            if (failure.status() != 403) {
                throw failure;
            }
            if (change.strict().isGiven()) {
                throw StrictOption.forbidden();
            }
        }
        // A rollback that the node will refuse must not abort anything on the way.
        boolean isBlocked = plan.filter(shown -> !obstacles(shown).isEmpty()).isPresent();
        if (isBlocked) {
            body.remove(ABORT_ROLLOUTS);
            plan.get().rollouts().forEach(rollout -> warn(rollout.reminder()));
        } else {
            plan.ifPresent(shown -> confirm(shown, body));
        }
        String reason = comment.isEmpty() && !isRevision()
                ? plan.map(ChangePlan::defaultComment).orElse("")
                : comment;
        change.body(body, reason);
        printResult(
                (ObjectNode) change.send(ROLLBACKS, url -> send(url, body)).json(), rollback.path("revision"), plan);
    }

    /** Whoever has confirmed a plan gets exactly that plan, or a refusal. */
    private void confirm(ChangePlan plan, ObjectNode body) {
        requireSlash(plan);
        check(plan, List.of());
        if (needsConfirmation(plan) && plan.release().has("unchanged")) {
            body.set("unchanged", plan.release().path("unchanged"));
        }
    }

    /** What is left to do comes last, where a person in a hurry looks. */
    private void printResult(ObjectNode result, JsonNode revision, Optional<ChangePlan> plan) {
        PlanEffect.of(result).warnings().forEach(this::warn);
        List<RolloutInRange> rollouts = RolloutInRange.allOf(result);
        rollouts.stream().filter(RolloutInRange::isAborted).forEach(rollout -> note("aborted " + rollout.title()));
        if (result.has("proposal")) {
            report(change.outcome(result));
        } else {
            note((rollouts.isEmpty() ? "nothing differs" : "no stored entry differs") + " from revision " + revision);
        }
        plan.ifPresent(this::noteConsequences);
        remindOf(rollouts);
        print(withWarnings(result), change.result(result));
    }
}
