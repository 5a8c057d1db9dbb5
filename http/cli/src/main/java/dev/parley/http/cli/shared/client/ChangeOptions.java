package dev.parley.http.cli.shared.client;

import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The options that decide how a change of the configuration takes effect: at once, in stages, after a review, or as an emergency. */
public final class ChangeOptions {
    /**
     * A pipeline has nobody watching, so a stage must produce evidence. A share rather than a count, because in a large fleet some client is
     * always still restarting when a stage ends.
     */
    public static final String SILENT_DEFAULT = "50%";

    @Mixin
    private RolloutOptions rollout;

    @Option(
            names = "--review",
            description = "Request approval instead of making the change, and print the id of the review.")
    private boolean isReview;

    @Mixin
    private EmergencyOption emergency = new EmergencyOption();

    @Mixin
    private StrictOption strict = new StrictOption();

    private final boolean isAlwaysStaged;

    public ChangeOptions() {
        this(SILENT_DEFAULT, false);
    }

    private ChangeOptions(String silentDefault, boolean isAlwaysStaged) {
        this.rollout = new RolloutOptions(silentDefault);
        this.isAlwaysStaged = isAlwaysStaged;
    }

    /** For a command whose change is a roll-out even without {@code --stage}, in the default stages of a protection. */
    public static ChangeOptions alwaysStaged() {
        return new ChangeOptions("0", true);
    }

    public boolean isReview() {
        if (isReview && emergency.isGiven()) {
            throw new CommandFailure(ExitCode.USAGE, "--review and --emergency cannot be combined");
        }
        if (isReview && rollout.acceptsUntried()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--review and --untried cannot be combined, because the approval accepts the untried targets");
        }
        return isReview;
    }

    public boolean isEmergency() {
        return emergency.isGiven();
    }

    /** For requests that can be neither reviewed nor rolled out. */
    public EmergencyOption emergency() {
        return emergency;
    }

    public StrictOption strict() {
        return strict;
    }

    /**
     * With {@code --strict}, makes a release or roll-out depend on the state that its plan has checked. A review may wait for days, so it is
     * checked again when it is approved.
     */
    public ObjectNode guard(ObjectNode release, JsonNode plan) {
        return isReview ? release : strict.guard(release, plan);
    }

    /** Whether the user asked for a roll-out. A review can also become one through a protection's default stages. */
    public boolean isStaged() {
        rollout.check(isReview() || isAlwaysStaged);
        return isAlwaysStaged || rollout.hasStages() || rollout.hasStopConditions();
    }

    /** Whether the change becomes a roll-out or a review, so that its result is an id instead of a revision. */
    public boolean isDeferred() {
        return isStaged() || isReview();
    }

    /** The path of the request that takes the {@link #body}. */
    public String url() {
        if (isReview()) {
            return "/v1/config-reviews";
        }
        return isStaged() ? "/v1/config-rollouts" : "/v1/config-releases";
    }

    /** The item of a release's {@code changes} that sets a path. The value must be exactly one JSON value. */
    public static ObjectNode entry(String path, byte[] value) {
        try {
            JsonNode json = Endpoint.JSON
                    .readerFor(JsonNode.class)
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readValue(value);
            return Endpoint.JSON.createObjectNode().put("path", path).set("value", json);
        } catch (JacksonException malformed) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the value must be JSON, so a string needs double quotes; nothing was changed");
        }
    }

    /** Adds the roll-out to the request for a plan. Default stages are left to the node, which names them among the obstacles. */
    public ObjectNode withOwnStages(ObjectNode intent) {
        return isStaged() && rollout.hasStages() ? body(intent, "") : intent;
    }

    /** Adds the stages and the comment, if there are any, to the body of a release. */
    public ObjectNode body(ObjectNode release, String comment) {
        if (isReview || !rollout.hasStages()) {
            // A protection that requires a roll-out also requires this threshold.
            rollout.defaultSilentTo(SILENT_DEFAULT);
        }
        if (isStaged()) {
            rollout.addTo(release);
        }
        return comment.isEmpty() ? release : release.put("comment", comment);
    }

    /**
     * Sends a change. If a protection or a freeze refuses the change, the failure names the options that would help.
     *
     * @param request sends the change to the URL that it is given
     */
    public NodeAnswer send(String url, Function<String, NodeAnswer> request) {
        try {
            return request.apply(emergency.addTo(url));
        } catch (CommandFailure failure) {
            if (!rollout.hasStages()
                    && failure.problem().path("field").asString("").equals("/stages")) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "a roll-out requires at least one stage, such as --stage 1:10m, unless a protection has default stages");
            }
            CommandFailure advised = withAdvice(failure);
            throw isReview ? advised : EmergencyOption.explained(advised);
        }
    }

    /** Advises on all obstacles at once, so that the next attempt can succeed. */
    private CommandFailure withAdvice(CommandFailure failure) {
        // A node that cannot read its state reports only the first obstacle, as the problem itself.
        Set<String> obstacles =
                new HashSet<>(failure.problem().path("obstacles").findValuesAsString("type"));
        obstacles.add(failure.type());
        boolean lacksReview = !isReview && obstacles.contains("needs-review");
        boolean lacksRollout = obstacles.contains("needs-rollout");
        SuggestedStages stages = SuggestedStages.of(failure.problem());
        List<String> advice = new ArrayList<>();
        if (!isReview && obstacles.contains("frozen")) {
            advice.add("The change must wait for the end of the freeze; parley config freezes shows why.");
        }
        if (lacksRollout && !isStaged()) {

            advice.add(
                    lacksReview
                            ? "To ask for approval of a roll-out, repeat the command with --review"
                                    + (stages.areDefault() ? "." : " and stages, such as " + stages.options() + ".")
                            : "To roll the change out, add stages, such as " + stages.options() + ".");
        } else {
            if (lacksReview) {
                advice.add("To ask for approval, repeat the command with --review.");
            }
            if (lacksRollout) {
                advice.add("Adjust --stage, --rejected or --silent, as in " + stages.options()
                        + " --rejected 1 --silent " + SILENT_DEFAULT + "; parley config protections shows the rules.");
            }
        }
        return failure.withDetails(advice);
    }

    /** Prints the revision of a release, or the id of a roll-out or review. */
    public void printResult(AskingCommand command, NodeAnswer answer) {
        command.print(answer, result(answer.json()));
        noteNextStep(command, answer.json());
    }

    public String result(JsonNode answer) {
        return answer.path(isDeferred() ? "id" : "revision").asString("");
    }

    /** The id of a review looks like a revision, so the user is told that nothing has changed yet. */
    public void noteNextStep(AskingCommand command, JsonNode answer) {
        if (isReview) {
            command.note(outcome(answer));
        } else {
            command.report(outcome(answer));
        }
        noteRollout(command, answer);
    }

    /** Tells the user what the command line did not show: the default stages, and the targets that nobody can try. */
    public void noteRollout(AskingCommand command, JsonNode answer) {
        if (!rollout.hasStages() && answer.has("stages")) {
            command.note("the roll-out has the protection's default stages: " + Stages.text(answer.path("stages")));
        }
        Targets targets = Targets.of(answer);
        if (isReview) {
            targets.untriedSummary().ifPresent(summary -> command.note(summary + "; the approval accepts them"));
        } else {
            targets.startWarning(result(answer)).forEach(command::note);
        }
    }

    /** Says in a sentence what the response to a change means. */
    public String outcome(JsonNode answer) {
        if (isReview) {
            return "nothing changes until the review is approved; approvers can read it with: parley config review show "
                    + result(answer);
        }
        String subject = Fields.paths(answer.path("paths"))
                .phrase(values -> values.size() > 1
                        ? entries(values.size())
                        : answer.path("path").asString(values.isEmpty() ? "the configuration" : values.getFirst()));
        return isStaged()
                ? "started roll-out " + result(answer) + " of " + subject
                        + "; to follow it, run: parley config rollout watch " + result(answer)
                : "changed " + subject + " in revision " + result(answer);
    }

    public static String entries(long count) {
        return count + (count == 1 ? " entry" : " entries");
    }
}
