package dev.parley.http.cli.files;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.RolloutOptions;
import dev.parley.http.cli.console.FreeText;
import dev.parley.http.cli.console.Terminal;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code parley config apply}. */
@Command(
        name = "apply",
        description = "Stores configuration files as one release and prints its revision; with --stage, starts one"
                + " roll-out and prints its id.")
public final class ApplyCommand extends FilesCommand {
    /**
     * A pipeline has nobody watching, so a stage must produce evidence. A share rather than a count, because in a large fleet some client is
     * always still restarting when a stage ends.
     */
    private static final String SILENT_DEFAULT = "50%";

    @Mixin
    RolloutOptions rollout = new RolloutOptions(SILENT_DEFAULT);

    @Option(
            names = "--if-revision",
            paramLabel = "<revision>",
            description = "Only if the layers have not changed since this revision, which plan printed.")
    Optional<Long> ifRevision = Optional.empty();

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "Kept in the history.")
    String comment = "";

    public ApplyCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    public void run() {
        Optional<ObjectNode> stages = rollout.fields();
        FilePlan plan = plan();
        long since = ifRevision.orElse(plan.revision());
        if (since > plan.revision()) {
            throw usage("--if-revision " + since + " is above the newest revision, " + plan.revision());
        }
        PlanReport.leftovers(plan).forEach(this::note);
        if (!plan.hasChanges()) {
            printUnchanged(plan, stages.isPresent());
            return;
        }
        dryRun(plan, since);
        ObjectNode body = plan.release(since);
        stages.ifPresent(body::setAll);
        if (!comment.isEmpty()) {
            body.put("comment", comment);
        }
        ObjectNode result = (ObjectNode) send(stages.isPresent() ? "/v1/config-rollouts" : RELEASES, body, plan)
                .json();
        print(
                withPlan(result, plan),
                result.path(stages.isPresent() ? "id" : "revision").asText());
    }

    /** In place of a roll-out's id nothing is printed, because a script would mistake a revision for an id. */
    private void printUnchanged(FilePlan plan, boolean isStaged) {
        note("nothing differs from revision " + plan.revision());
        if (!isStaged || form.isJson()) {
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            result.putArray("paths");
            print(withPlan(result.put("revision", plan.revision()), plan), Long.toString(plan.revision()));
        }
    }

    private ObjectNode withPlan(ObjectNode result, FilePlan plan) {
        return form.isJson() ? result.set("plan", json(plan)) : result;
    }
}
