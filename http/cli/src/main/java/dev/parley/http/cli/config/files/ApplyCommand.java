package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.read.PipelineWrites;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.PasswordRefusal;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.FreeText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config apply}. */
@Command(
        name = "apply",
        description = "Publishes configuration files as one release. Prints the revision of the release, or the id of"
                + " the roll-out or review.")
public final class ApplyCommand extends FilesCommand {
    @Mixin
    ChangeOptions change = new ChangeOptions();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Option(
            names = "--if-revision",
            paramLabel = "<revision>",
            description =
                    "Fail if the layers have changed since this revision, such as the revision that plan printed.")
    Optional<Long> ifRevision = Optional.empty();

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "Record this reason in the history. If it begins with \"" + PipelineWrites.COMMENT
                    + "\", the console warns before manual changes to these layers.")
    String comment = "";

    @Override
    public void run() {
        boolean isDeferred = change.isDeferred();
        FilePlan plan = plan();
        long since = ifRevision.orElse(plan.revision());
        if (since > plan.revision()) {
            throw usage("--if-revision " + since + " is later than the current revision, " + plan.revision());
        }
        PlanReport.leftovers(plan).forEach(this::note);
        if (change.isReview() && !plan.prefixSchemas().isEmpty()) {
            reviewWithSchemas(plan, since);
            return;
        }
        if (!plan.hasChanges()) {
            attachSchemas(plan);
            printUnchanged(plan, isDeferred);
            return;
        }
        dryRun(plan, since, JsonNodeFactory.instance.arrayNode());
        check(change.strict());
        ObjectNode body = change.body(release(plan, since, change), comment);
        publish(body, plan);
        attachSchemas(plan);
    }

    @Override
    boolean acceptsSealing(List<String> paths) {
        return confirmation.accepts(terminal, PasswordRefusal.offer(paths));
    }

    private void publish(ObjectNode body, FilePlan plan) {
        unnamedLosses().ifPresent(losses -> confirmation.refuseUnattended(terminal, losses));
        if (isDestructive()) {
            confirmation.require(terminal, () -> describe(plan), "Make these changes?");
        }
        ObjectNode result = (ObjectNode)
                change.send(change.url(), url -> send(url, body, plan)).json();
        print(withPlan(result, plan), change.result(result));
        change.noteNextStep(this, result);
    }

    /** Requests one review of the entries and the schemas of prefixes. */
    private void reviewWithSchemas(FilePlan plan, long since) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("comment", comment);
        if (plan.hasChanges()) {
            body = change.body(plan.release(since), comment);
            try {
                dryRun(plan, since, JsonNodeFactory.instance.arrayNode());
                check(change.strict());
            } catch (CommandFailure failure) {
                // A dry run knows only the stored schemas. The review checks the values against the new ones.
                if (!failure.type().equals("rejected")) {
                    throw failure;
                }
                if (change.strict().isGiven()) {
                    throw failure.withAdvice("--strict cannot check values that only the new schemas allow.");
                }
            }
        }
        ArrayNode schemas = body.putArray("schemas");
        plan.prefixSchemas().forEach(schema -> schemas.addObject()
                .put("prefix", schema.path())
                .put("force", PrefixSchemas.copyNeedsForce(schema.path()))
                .set("schema", schema.wanted().schema()));
        publish(body, plan);
    }

    /** The schemas of prefixes follow the release, because the old values may violate them. */
    private void attachSchemas(FilePlan plan) {
        for (SchemaChange schema : plan.prefixSchemas()) {
            if (change.isDeferred()) {
                note("the schema of " + schema.path()
                        + " cannot be rolled out; to attach it, run apply again later without --stage");
                continue;
            }
            try {
                change.emergency()
                        .send(
                                PrefixSchemas.urlOfCopy(schema.path()),
                                url -> options.restoration().covers(schema)
                                        ? PrefixSchemas.attachCopy(
                                                this, url, schema.wanted().schema())
                                        : put(url, schema.wanted().schema()));
            } catch (CommandFailure failure) {
                throw failure.withContext(
                                "the entries are stored, but the schema of " + schema.path() + " was not attached: ")
                        .withAdvice("Attach it with parley config schema set, and run apply again.");
            }
            note("attached the schema of " + schema.path());
        }
    }

    /** In place of the id of a roll-out or review nothing is printed, because a script would mistake a revision for an id. */
    private void printUnchanged(FilePlan plan, boolean isDeferred) {
        if (plan.prefixSchemas().isEmpty()) {
            note("nothing differs from revision " + plan.revision());
        }
        if (!isDeferred || form.isJson()) {
            ObjectNode result = JsonNodeFactory.instance.objectNode();
            result.putArray("paths");
            print(withPlan(result.put("revision", plan.revision()), plan), Long.toString(plan.revision()));
        }
    }

    private ObjectNode withPlan(ObjectNode result, FilePlan plan) {
        return form.isJson() ? result.set("plan", json(plan)) : result;
    }
}
