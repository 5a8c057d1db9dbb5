package dev.parley.http.cli.app;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.config.files.LayerEdit;
import dev.parley.http.cli.config.release.HistoryCursor;
import dev.parley.http.cli.config.release.ReleasePlan;
import dev.parley.http.cli.config.release.ReleasePlan.Difference;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley app rename}. */
@Command(
        name = "rename",
        description =
                "Moves an application's configuration, secrets, schemas and roles to a new name. Users keep their names and tokens, and keys and locks are not renamed. Prints the revision of the release.")
final class RenameAppCommand extends WholeAppCommand {
    @Parameters(index = "1", paramLabel = "<new-name>", description = "A name that has no configuration yet.")
    String newName = "";

    @Option(
            names = "--keep",
            description =
                    "Keep the old application too, so that instances can switch one by one. Remove it later with parley app delete.")
    boolean keepsOld;

    @Override
    public void run() {
        requireOrdinaryName(application);
        requireOrdinaryName(newName);
        ReleasePlan plan = plan();
        AppAttachments attachments = readAttachments();
        List<AppStep> steps = new ArrayList<>(attachments.copies(newName));
        if (!keepsOld) {
            steps.addAll(attachments.removals(false));
        }
        attachments.access().wildcardWarnings(newName).forEach(this::warn);
        warnOfHooks();
        if (!check(plan, descriptions(steps))) {
            return;
        }
        // The new name is protected and readable before it has entries. Roles may have changed during the question.
        List<AppStep> copies = readAttachments().copies(newName);
        take(copies);
        try {
            publish(plan, (keepsOld ? "Copy " : "Rename ") + application + " to " + newName);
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

    private ReleasePlan plan() {
        NodeAnswer answer = readEntries(application);
        JsonNode entries = answer.json();
        boolean isTaken = !readEntries(newName).json().isEmpty();
        List<Difference> differences = new ArrayList<>();
        if (entries.isEmpty()) {
            if (!isTaken || !wasMoved()) {
                throw noSuchApplication();
            }
        } else if (isTaken) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the application " + newName
                            + " already exists, so choose another name; only if it is a copy that you made with --keep, finish the rename with: parley app delete "
                            + application);
        } else if (!keepsOld) {
            requireNoInstances(
                    "add --keep and switch the instances to " + newName + " before you delete the old application");
            differences.addAll(deletions(entries));
        }
        differences.addAll(copies(entries));
        return ReleasePlan.ofEntries(answer.revision(), List.of(application + "/", newName + "/"), differences);
    }

    private List<Difference> copies(JsonNode stored) {
        Map<String, JsonNode> entries = new TreeMap<>();
        stored.forEachEntry(entries::put);
        List<String> ambiguities = LayerEdit.ambiguities(entries);
        if (!ambiguities.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, String.join("\n  ", ambiguities));
        }
        List<Difference> copies = new ArrayList<>();
        entries.forEach((path, value) -> copies.add(new Difference(
                renamed(path),
                ReleasePlan.ABSENT,
                SealedText.layerOf(path)
                        .map(layer -> resealed(value, layer, renamed(layer)))
                        .orElse(value))));
        return copies;
    }

    private String renamed(String path) {
        return newName + path.substring(application.length());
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
}
