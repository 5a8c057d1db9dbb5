package dev.parley.http.cli.config.release;

import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.Obstacle;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** A command that has a node plan a change, and then either prints the plan or publishes its release as {@code apply} does. */
public abstract class PlannedCommand extends ChangingCommand {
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

    /** @param kind of the change, such as {@code undo} */
    protected final ChangePlan plan(String kind, ObjectNode intent) {
        ObjectNode body = change.withOwnStages(Endpoint.JSON.createObjectNode().set(kind, intent));
        ChangePlan plan = ChangePlan.request(url -> send(url, body));
        boolean isRolledOut = change.isStaged() || (plan.effect().needsRollout() && !change.isEmergency());
        return isRolledOut ? plan : plan.withoutTargets();
    }

    /**
     * Shows the plan if the user asked for it or sits at a terminal, and fails if something is in its way.
     *
     * @param steps what the command does in addition to the release
     * @return whether the command should go on to publish the plan
     */
    protected final boolean check(ChangePlan plan, List<String> steps) {
        plan.warnings().forEach(this::warn);
        if (plan.json().has("overridden") && !change.isDeferred() && !change.isEmergency()) {
            note("this rollback overrides a protection or a freeze with your incident permission");
        }
        List<Obstacle> obstacles = obstacles(plan);
        if (onlyPlans) {
            printLines(form.isJson() ? List.of(withWarnings(plan.json(steps)).toString()) : plan.describe(steps));
            obstacles.forEach(obstacle -> note(obstacle.sentence()));
        }
        if (!plan.isEmpty()) {
            change.strict().check(plan.json());
        }
        if (onlyPlans) {
            return false;
        }
        if (!obstacles.isEmpty()) {
            throw Obstacle.refusal(obstacles);
        }
        unnamedLosses(plan).ifPresent(losses -> confirmation.refuseUnattended(terminal, losses));
        if (needsConfirmation(plan) || !steps.isEmpty()) {
            confirmation.require(terminal, () -> plan.describe(steps), "Make these changes?");
        }
        return true;
    }

    /** The obstacles that the command's options do not clear. */
    final List<Obstacle> obstacles(ChangePlan plan) {
        return plan.effect().obstacles().stream()
                .filter(obstacle -> !obstacle.isClearedBy(change))
                .toList();
    }

    /** The losses whose deletion the command's arguments do not ask for by name. */
    protected Optional<String> unnamedLosses(ChangePlan plan) {
        return plan.effect().losses();
    }

    boolean needsConfirmation(ChangePlan plan) {
        return !plan.isEmpty();
    }

    protected final void publish(ChangePlan plan) {
        publish(plan, plan.release());
    }

    /** @param release the plan's release, with whatever else a review is to include */
    protected final void publish(ChangePlan plan, ObjectNode release) {
        if (release.isEmpty()) {
            printUnchanged(plan.revision());
            return;
        }
        ObjectNode body =
                change.body(change.guard(release, plan.json()), comment.isEmpty() ? plan.defaultComment() : comment);
        ObjectNode result =
                (ObjectNode) change.send(change.url(), url -> send(url, body)).json();
        print(withWarnings(result), change.result(result));
        note(change.outcome(result));
        change.noteRollout(this, result);
    }

    private void printUnchanged(long revision) {
        note("no entry needs to change");
        ObjectNode result = Endpoint.JSON.createObjectNode();
        if (printsRevisionIfUnchanged()) {
            result.put("revision", revision);
        }
        result.putArray("paths");
        // A script would mistake a revision for the id of a roll-out or review.
        if (form.isJson() || (printsRevisionIfUnchanged() && !change.isDeferred())) {
            print(withWarnings(result), Long.toString(revision));
        }
    }

    /** The current revision may be somebody else's release, which a script could then pass to {@code undo}. */
    boolean printsRevisionIfUnchanged() {
        return false;
    }

    final ObjectNode withWarnings(ObjectNode json) {
        givenWarnings().forEach(json.putArray("warnings")::add);
        return json;
    }

    /** Where the values of the release come from, which the node cannot tell once the plan has become a release. */
    ChangeSource source() {
        return ChangeSource.STORED;
    }

    NodeAnswer send(String url, ObjectNode body) {
        return post(url, body, source());
    }

    protected static void requireApplication(String name) {
        if (!LayerNames.isApplication(name)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "the name of a service must be " + LayerNames.RULE + ", but was '" + name + "'");
        }
    }
}
