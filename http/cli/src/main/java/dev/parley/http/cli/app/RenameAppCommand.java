package dev.parley.http.cli.app;

import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.config.release.HistoryCursor;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley service rename}. */
@Command(
        name = "rename",
        description =
                "Moves a service's configuration, secrets, schemas and roles to a new name. Users keep their names and tokens, and keys and locks are not renamed. Prints the revision of the release.")
final class RenameAppCommand extends WholeAppCommand {
    @Parameters(index = "1", paramLabel = "<new-name>", description = "A name that has no configuration yet.")
    String newName = "";

    @Option(
            names = "--keep",
            description =
                    "Keep the old service too, so that instances can switch one by one. Remove it later with parley service delete.")
    boolean keepsOld;

    @Option(
            names = "--keep-hooks",
            description = "Proceed even if hooks watch the old name. They get no events for the new one.")
    boolean keepsHooks;

    @Override
    public void run() {
        requireOrdinaryName(application);
        requireOrdinaryName(newName);
        ChangePlan plan = plan();
        AppAttachments attachments = readAttachments();
        attachments.access().requireNoSharedName(newName);
        List<AppStep> steps = new ArrayList<>(attachments.copies(newName));
        warnOfPeople(steps);
        if (!keepsOld) {
            steps.addAll(attachments.removals(false));
        }
        attachments.access().wildcardWarnings(newName).forEach(this::warn);

        checkHooks(plan);
        if (!check(plan, descriptions(steps))) {
            return;
        }
        // The new name is protected and readable before it has entries. Roles may have changed during the question.
        List<AppStep> copies = unreviewed(readAttachments().copies(newName));
        take(copies);
        try {
            publishWith(plan, steps);
        } catch (CommandFailure failure) {
            throw copies.isEmpty()
                    ? failure
                    : failure.withAdvice("The roles, schemas and protections that were copied to " + newName
                            + " remain in effect. Fix the cause, and repeat the command to continue.");
        }
        if (!keepsOld) {
            cleanUp(plan, false);
        }
    }

    /** A hook that stays behind would silently miss all later changes of the service. */
    private void checkHooks(ChangePlan plan) {
        List<JsonNode> hooks = readHooks().stream()
                .filter(hook -> !newName.startsWith(hook.path("prefix").asString("")))
                .toList();
        // With --keep, the old name still has events. An empty plan only finishes an earlier run.
        if (hooks.isEmpty() || keepsHooks || keepsOld || onlyPlans || plan.isEmpty()) {
            warnOf(hooks);
            return;
        }
        throw new CommandFailure(
                ExitCode.FAILED,
                "these hooks watch " + application + ", and would get no events for " + newName + ": "
                        + hooks.stream()
                                .map(hook -> hook.path("id").asString(""))
                                .collect(Collectors.joining(", "))
                        + "; change their --prefix with parley hook put first, or add --keep-hooks");
    }

    private ChangePlan plan() {
        ObjectNode intent = Endpoint.JSON.createObjectNode().put("application", application);
        ChangePlan plan;
        try {
            plan = plan("rename", intent.put("to", newName).put("keep", keepsOld));
        } catch (CommandFailure failure) {
            throw failure.type().equals("name-taken")
                    ? failure.withAdvice(
                            "Only if it is a copy that you made with --keep, finish the rename with: parley service delete "
                                    + application)
                    : failure;
        }
        if (plan.isEmpty() && (get("/v1/config?prefix=" + newName + "/").json().isEmpty() || !wasMoved())) {
            throw noSuchApplication();
        }
        if (!plan.isEmpty() && !keepsOld) {
            requireNoInstances(
                    "add --keep and switch the instances to " + newName + " before you delete the old service");
        }
        return plan;
    }

    /** Whether an earlier run moved the entries. Otherwise a mistyped name would give the old roles the secrets of another application. */
    private boolean wasMoved() {
        long last = HistoryCursor.open(this, "prefix=" + application + "/").revision();
        return last > 0
                && get("/v1/config?prefix=" + newName + "/&revision=" + (last - 1))
                        .json()
                        .isEmpty()
                && !get("/v1/config?prefix=" + newName + "/&revision=" + last)
                        .json()
                        .isEmpty();
    }

    /** The rename gives the new roles to users, but leaves the issuers' mappings as they are. */
    private void warnOfPeople(List<AppStep> steps) {
        String users = "/v1/access/users";
        List<String> changed = steps.stream()
                .map(AppStep::url)
                .filter(url -> url.startsWith(users + "/"))
                .toList();
        if (changed.isEmpty()) {
            return;
        }
        get(users)
                .json()
                .path("users")
                .valueStream()
                .filter(user -> user.has("subject"))
                .filter(user -> changed.contains(
                        users + "/" + Percent.encodeName(user.path("name").asString(""))))
                .map(user -> user.path("issuer").asString(""))
                .distinct()
                .forEach(issuer -> warn("people who sign in through " + issuer + " lose the roles of " + newName
                        + " at their next sign-in; map their groups to those roles with parley issuer put"));
    }
}
