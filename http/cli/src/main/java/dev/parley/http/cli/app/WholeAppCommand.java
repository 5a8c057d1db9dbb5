package dev.parley.http.cli.app;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.access.AccessDoubt;
import dev.parley.http.cli.config.files.PrefixSchemas;
import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.config.release.PlannedCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.OwnPermissions;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What renaming and deleting an application share. The entries change in one release, and nothing else is removed until that release has
 * been committed. Every other step is derived from the current state, so a second run continues where the first one stopped.
 */
abstract class WholeAppCommand extends PlannedCommand {
    @Parameters(index = "0", paramLabel = "<name>", description = "The name of the service.")
    String application = "";

    @Option(names = "--force", description = "Proceed even if instances are connected. They lose their configuration.")
    boolean force;

    @Option(
            names = "--keep-users",
            description = "Leave users and roles as they are, so that their tokens keep working for the old name.")
    boolean keepsUsers;

    static void requireOrdinaryName(String name) {
        requireApplication(name);
        if (name.equals(LayerNames.SHARED)) {
            throw new CommandFailure(
                    ExitCode.USAGE, "the name " + name + " is reserved for the layers that all services share");
        }
    }

    @Override
    protected final Optional<String> unnamedLosses(ChangePlan plan) {
        return Optional.empty();
    }

    final CommandFailure noSuchApplication() {
        return new CommandFailure(ExitCode.FAILED, "there is no service named " + application);
    }

    /** @param advice how to proceed without harming the instances */
    final void requireNoInstances(String advice) {
        Optional<String> objection = force ? Optional.empty() : connectedInstance();
        if (objection.isPresent()) {
            String message = objection.get() + "; " + advice + ", or add --force";
            if (!onlyPlans) {
                throw new CommandFailure(ExitCode.FAILED, message);
            }
            warn(message);
        }
    }

    private Optional<String> connectedInstance() {
        String after = "";
        while (true) {
            JsonNode page = get("/v1/config-instances/" + application + "?limit=1000" + after)
                    .json();
            for (JsonNode instance : page.path("items")) {
                if (!instance.path("state").asString("").equals("gone")) {
                    return Optional.of(application + " still has connected instances, such as "
                            + Fields.cell(instance.path("client")));
                }
            }
            if (!page.path("unreachable").isEmpty()) {
                return Optional.of(application + " may have instances on nodes that did not respond ("
                        + Fields.cell(page.path("unreachable")) + ")");
            }
            if (!page.path("more").asBoolean(false)) {
                return Optional.empty();
            }
            after = "&after=" + Percent.encode(page.path("next").asString(""));
        }
    }

    final AppAttachments readAttachments() {
        Map<String, JsonNode> protections = new TreeMap<>();
        get("/v1/config-protections")
                .json()
                .path("items")
                .valueStream()
                .filter(item -> item.has("prefix"))
                .forEach(item -> protections.put(item.path("prefix").asString(""), item));
        return new AppAttachments(application, PrefixSchemas.read(this, prefix -> true), protections, readAccess());
    }

    private AppAccess readAccess() {
        if (keepsUsers || !mayReadAccess()) {
            return new AppAccess(application, MissingNode.getInstance(), MissingNode.getInstance());
        }
        return new AppAccess(
                application,
                get("/v1/access/roles").json(),
                get("/v1/access/users").json());
    }

    /** Tokens that stayed unnoticed would read the secrets of the next service with this name. */
    private boolean mayReadAccess() {
        if (new OwnPermissions(this).include("read access *")) {
            return true;
        }
        // A review never changes users, and its approver is told to repeat the command.
        if (!onlyPlans && !change.isReview()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the users and tokens of " + application + " would keep their access to that name, because you lack"
                            + " the permission read access *; ask an administrator to run this command, or add --keep-users");
        }
        warn(
                "users and roles are not changed, because you may not read all of them; an administrator can repeat this command to update them");
        return false;
    }

    /** The hooks whose prefix lies within the application. A hook runs as the user who last saved it, so only its owner should change it. */
    final List<JsonNode> readHooks() {
        return readUnlessForbidden("/v1/hooks")
                .path("hooks")
                .valueStream()
                .filter(hook -> (hook.path("prefix").asString("") + "/").startsWith(application + "/"))
                .toList();
    }

    final void warnOf(List<JsonNode> hooks) {
        hooks.forEach(hook -> warn("the hook " + hook.path("id").asString("") + " still watches "
                + hook.path("prefix").asString("") + "; update or delete it with parley hook"));
    }

    private JsonNode readUnlessForbidden(String url) {
        try {
            return get(url).json();
        } catch (CommandFailure failure) {
            if (failure.status() != 403) {
                throw failure;
            }
            return MissingNode.getInstance();
        }
    }

    static List<String> descriptions(List<AppStep> steps) {
        return steps.stream().map(AppStep::description).toList();
    }

    /** A review can include schemas, so that one approval covers them. The other steps need permissions of their own. */
    private boolean isReviewed(AppStep step) {
        return change.isReview() && step.schemaPrefix().isPresent();
    }

    /** Publishes the plan, and in a review also those of the steps that change schemas. */
    final void publishWith(ChangePlan plan, List<AppStep> steps) {
        ObjectNode release = plan.release();
        steps.stream().filter(this::isReviewed).forEach(step -> {
            String prefix = step.schemaPrefix().orElseThrow();
            ObjectNode edit = release.withArrayProperty("schemas")
                    .addObject()
                    .put("prefix", prefix)
                    .put("force", PrefixSchemas.copyNeedsForce(prefix));
            step.body().ifPresentOrElse(schema -> edit.set("schema", schema), () -> edit.put("delete", true));
        });
        publish(plan, release);
    }

    final List<AppStep> unreviewed(List<AppStep> steps) {
        return steps.stream().filter(step -> !isReviewed(step)).toList();
    }

    /** Removes what referred to the application, unless its entries are still waiting for a review or a roll-out. */
    final void cleanUp(ChangePlan published, boolean deletesUsers) {
        List<AppStep> removals = unreviewed(readAttachments().removals(deletesUsers));
        if (published.isEmpty() || !change.isDeferred()) {
            take(removals);
        } else if (!removals.isEmpty()) {
            note("once the change has taken effect, repeat this command to remove what still refers to " + application
                    + ": " + String.join("; ", descriptions(removals)));
        }
    }

    final void take(List<AppStep> steps) {
        for (AppStep step : steps) {
            try {
                if (step.schemaPrefix().isPresent()) {
                    change.emergency().send(step.url(), url -> step.body()
                            .map(schema -> PrefixSchemas.attachCopy(this, url, schema))
                            .orElseGet(() -> delete(url)));
                } else {
                    send(step, step.url());
                }
            } catch (CommandFailure failure) {
                throw failure.withContext("could not " + step.description() + ": ")
                        .withAdvice(
                                "The earlier steps remain in effect. Fix the cause, and repeat the command to continue.");
            }
            note("done: " + step.description());
        }
    }

    private NodeAnswer send(AppStep step, String url) {
        try {
            return step.body().map(body -> put(url, body)).orElseGet(() -> delete(url));
        } catch (CommandFailure refused) {
            // The steps only move or remove the access that users have. Older nodes do not know the parameter.
            String doubt = refused.problem().path(AccessDoubt.ALLOW).asString("");
            if (step.body().isEmpty() || AccessDoubt.parse(doubt).isEmpty()) {
                throw refused;
            }
            return put(url + "?" + AccessDoubt.ALLOW + "=" + doubt, step.body().orElseThrow());
        }
    }
}
