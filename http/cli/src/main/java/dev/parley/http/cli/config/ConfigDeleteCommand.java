package dev.parley.http.cli.config;

import dev.parley.http.cli.config.files.PlanReport;
import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NodeWarnings;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import dev.parley.store.data.LayerPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config delete}: deletes one entry, or all entries with a prefix in one release. */
@Command(
        name = "delete",
        aliases = {"del", "rm", "remove"},
        description = "Deletes an entry, or all entries with a prefix. Prints the number of deleted entries. To"
                + " delete a service with its users and roles, use parley service delete.")
public final class ConfigDeleteCommand extends ChangingCommand {
    @Option(names = "--prefix", description = "Delete every entry whose path begins with <path>, in one release.")
    boolean isPrefix;

    @Option(
            names = "--comment",
            converter = FreeText.class,
            paramLabel = "<text>",
            description = "Record this reason in the history.")
    String comment = "";

    @Mixin
    ChangeOptions change = new ChangeOptions();

    @Mixin
    LiteralOption literal = new LiteralOption();

    @Mixin
    Confirmation confirmation = new Confirmation();

    @Parameters(paramLabel = "<path>", description = "The path of the entry, or with --prefix, a prefix.")
    String path = "";

    private Optional<ChangePlan> plan = Optional.empty();

    @Override
    public void run() {
        if (change.isDeferred()) {
            defer();
            return;
        }
        long deleted = isPrefix ? deletePrefix() : deleteEntry();
        print(Endpoint.JSON.createObjectNode().put("deleted", deleted), Long.toString(deleted));
        report("deleted " + ChangeOptions.entries(deleted) + (isPrefix ? " with the prefix " : " at ") + path);
        if (deleted > 0) {
            plan.ifPresent(made -> made.briefEffect().forEach(this::report));
        }
    }

    private long deleteEntry() {
        ObjectNode release = Endpoint.JSON.createObjectNode();
        release.putArray("changes").addObject().put("path", path).put("delete", true);
        confirm(release);
        long deleted = change.strict().isGiven() ? deleteAsPlanned(release) : deleteUnconditionally();
        if (deleted == 0) {
            literal.checkUnmatched(path);
            mentionEntriesBelow(path.endsWith("/") ? path : path + "/");
        }
        return deleted;
    }

    private long deleteAsPlanned(ObjectNode release) {
        int stored = plan.orElseThrow().json().path("entries").isEmpty() ? 0 : 1;
        if (stored > 0) {
            send(release);
        }
        return stored;
    }

    private long deleteUnconditionally() {
        String query = comment.isEmpty() ? "" : "?comment=" + Percent.encode(comment);
        NodeAnswer answer = change.send("/v1/config/" + Percent.encode(path) + query, this::delete);
        NodeWarnings.inHeader(answer).forEach(this::warn);
        return Long.parseLong(answer.header("Parley-Deleted").orElse("0"));
    }

    private void mentionEntriesBelow(String folder) {
        try {
            int below = read(folder).json().size();
            if (below > 0) {
                terminal.err()
                        .println("nothing is stored at " + path + " itself; to delete the entries below it (" + below
                                + "), run: parley config delete --prefix " + folder);
            }
        } catch (CommandFailure unreadable) {
            // The deletion has succeeded. A caller who may not read the folder only misses the hint.
        }
    }

    private void defer() {
        ObjectNode release = release();
        if (release.path("changes").isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    PathHints.read(this, path)
                            .flatMap(PathHints::storedElsewhere)
                            .orElse("there is nothing to delete at " + path));
        }
        confirm(release);
        change.printResult(this, send(release));
    }

    private long deletePrefix() {
        ObjectNode release = release();
        if (!release.path("changes").isEmpty()) {
            confirm(release);
            send(release);
        }
        return release.path("changes").size();
    }

    private NodeAnswer send(ObjectNode release) {
        ObjectNode body = change.body(change.guard(release, ChangePlan.jsonOf(plan)), comment);
        NodeAnswer answer = change.send(change.url(), url -> post(url, body));
        NodeWarnings.inBody(answer.json()).forEach(this::warn);
        return answer;
    }

    /** Shows the warnings of the node's plan, and asks a user at a terminal before a prefix, a whole layer or a secret is deleted. */
    private void confirm(ObjectNode release) {
        List<String> paths = release.path("changes").findValuesAsString("path");
        boolean touchesLayer = paths.stream()
                .anyMatch(entry -> !entry.endsWith("/") && LayerPath.of(entry).isPresent());
        if (touchesLayer || change.strict().isGiven()) {
            plan = Optional.of(ChangePlan.request(this, release));
        }
        change.strict().check(ChangePlan.jsonOf(plan));
        plan.ifPresent(shown -> shown.warnings().forEach(this::warn));
        if (!literal.isGiven() && !namesAll(paths)) {
            plan.flatMap(shown -> shown.effect().losses())
                    .ifPresent(losses -> confirmation.refuseUnattended(terminal, losses));
        }
        if (isPrefix && !change.isReview()) {
            confirmation.require(terminal, () -> matches(paths), "Delete " + ChangeOptions.entries(paths.size()) + "?");
        } else {
            plan.filter(ChangePlan::isDestructive)
                    .ifPresent(shown ->
                            confirmation.require(terminal, () -> shown.describe(List.of()), "Make this change?"));
        }
    }

    /** Whether the argument spells out the layer or the service of each path, which {@code order} does not for {@code orders/}. */
    private boolean namesAll(List<String> paths) {
        String folder = path.endsWith("/") ? path : path + "/";
        return LayerPath.split(path).isPresent() || paths.stream().allMatch(entry -> (entry + "/").startsWith(folder));
    }

    /** Counts the entries up to the next slash, which shows that the prefix {@code order} also matches {@code orders/}. */
    private List<String> matches(List<String> paths) {
        Map<String, Integer> counts = new TreeMap<>();
        for (String entry : paths) {
            int slash = entry.indexOf('/', path.length());
            counts.merge(slash < 0 ? entry : entry.substring(0, slash + 1), 1, Integer::sum);
        }
        List<String> lines = new ArrayList<>(List.of("The prefix " + path + " matches:"));
        counts.forEach(
                (group, count) -> lines.add("  " + PlanReport.shown(group) + "  " + ChangeOptions.entries(count)));
        return lines;
    }

    /** The release that deletes the selected entries. */
    private ObjectNode release() {
        if (path.isEmpty()) {
            // An unset shell variable must not delete the whole configuration.
            throw new CommandFailure(ExitCode.USAGE, "the prefix must not be empty");
        }
        NodeAnswer present = read(path);
        if (isPrefix) {
            literal.check(path, typed -> Optional.of(present.json().propertyNames()));
        }
        ObjectNode release = Endpoint.JSON.createObjectNode();
        ArrayNode changes = release.putArray("changes");
        present.json()
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(entry -> isPrefix || entry.equals(path))
                .forEach(entry -> changes.addObject().put("path", entry).put("delete", true));
        // Without this condition, an entry that is added after the read would silently survive.
        long revision = present.revision();
        release.putObject("unchanged")
                .put("since", revision)
                .putArray("prefixes")
                .add(path);
        return release;
    }

    private NodeAnswer read(String prefix) {
        return get("/v1/config?prefix=" + Percent.encode(prefix));
    }
}
