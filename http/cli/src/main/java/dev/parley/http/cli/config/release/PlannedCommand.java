package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.appconfig.EntryLeaf;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.cli.config.files.Obstacle;
import dev.parley.http.cli.config.files.PlanEffect;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that computes a release, has a node check it, and then either prints it as a plan or publishes it as {@code apply} does. */
public abstract class PlannedCommand extends AskingCommand {
    @Option(
            names = {"--plan", "--dry-run"},
            description = "Print what would change, and change nothing.")
    protected boolean onlyPlans;

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "Record this reason in the history.")
    String comment = "";

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Mixin
    protected ChangeOptions change = new ChangeOptions();

    private final Set<String> warnings = new LinkedHashSet<>();

    protected final void warn(String warning) {
        if (warnings.add(warning)) {
            note("warning: " + warning);
        }
    }

    /**
     * Checks the plan, and shows it if the user asked for it or sits at a terminal.
     *
     * @param steps what the command does in addition to the release
     * @return whether the command should go on to publish the plan
     */
    protected final boolean check(ReleasePlan plan, List<String> steps) {
        PlanEffect effect = plan.isEmpty() ? PlanEffect.UNKNOWN : dryRun(plan);
        effect.warnings().forEach(this::warn);
        List<Obstacle> obstacles = effect.obstacles().stream()
                .filter(obstacle -> !obstacle.isClearedBy(change))
                .toList();
        if (onlyPlans) {
            terminal.out().println(form.isJson() ? withWarnings(plan.json(effect, steps)) : plan.text(effect, steps));
            obstacles.forEach(obstacle -> note(obstacle.sentence()));
            return false;
        }
        if (!obstacles.isEmpty()) {
            throw Obstacle.refusal(obstacles);
        }
        if (!plan.isEmpty() || !steps.isEmpty()) {
            confirmation.require(terminal, () -> plan.text(effect, steps) + "\nMake these changes?");
        }
        return true;
    }

    private PlanEffect dryRun(ReleasePlan plan) {
        PlanEffect effect = PlanEffect.ofDryRun(this, "/v1/config-releases", url -> send(url, plan.body()));
        boolean isRolledOut = change.isStaged() || (effect.needsRollout() && !change.isEmergency());
        return isRolledOut ? effect : effect.withoutTargets();
    }

    /** @param defaultComment for the history, unless the user gave a comment */
    protected final void publish(ReleasePlan plan, String defaultComment) {
        if (plan.isEmpty()) {
            note("no entry needs to change");
            ObjectNode result = Endpoint.JSON.createObjectNode();
            if (printsRevisionIfUnchanged()) {
                result.put("revision", plan.revision());
            }
            result.putArray("paths");
            // A script would mistake a revision for the id of a roll-out or review.
            if (form.isJson() || (printsRevisionIfUnchanged() && !change.isDeferred())) {
                print(withWarnings(result), Long.toString(plan.revision()));
            }
            return;
        }
        ObjectNode body = change.body(plan.body(), comment.isEmpty() ? defaultComment : comment);
        ObjectNode result = (ObjectNode)
                change.send(this, change.url(), url -> send(url, body)).json();
        print(withWarnings(result), change.result(result));
        note(change.outcome(result));
        change.noteRollout(this, result);
    }

    /** The current revision may be somebody else's release, which a script could then pass to {@code undo}. */
    boolean printsRevisionIfUnchanged() {
        return false;
    }

    private ObjectNode withWarnings(ObjectNode json) {
        warnings.forEach(json.putArray("warnings")::add);
        return json;
    }

    NodeAnswer send(String url, ObjectNode body) {
        return post(url, body);
    }

    protected static void requireApplication(String name) {
        if (!LayerNames.isApplication(name)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the name of an application must be " + LayerNames.RULE + ", but was '" + name + "'");
        }
    }

    /** Returns the value with its secrets sealed for another layer. The plain text never reaches this process. */
    protected final JsonNode resealed(JsonNode value, String source, String target) {
        return EntryLeaf.replace("", value, leaf -> {
            if (!leaf.isSealed()) {
                return leaf.value();
            }
            ObjectNode request =
                    Endpoint.JSON.createObjectNode().put("from", source).put("layer", target);
            try {
                return post("/v1/config-seals", request.set("sealed", leaf.value()))
                        .json()
                        .path("sealed");
            } catch (CommandFailure failure) {
                boolean isOlderNode =
                        failure.problem().path("field").asText().equals("/from") && LayerNames.isLayer(source);
                throw isOlderNode
                        ? failure.withMessage(
                                "this node runs an older version of Parley, which cannot seal a secret for another layer; upgrade it first")
                        : failure;
            }
        });
    }
}
