package dev.parley.http.cli.config.release;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.protection.ReviewText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.RolloutStates;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import dev.parley.store.data.ValuePaths;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config history}. */
@Command(
        name = "history",
        description =
                "Shows who changed what, when and why, with the old and the new value. The newest change comes first, and each line begins with the revision of its release, which parley config undo takes.")
public final class ConfigHistoryCommand extends AskingCommand {
    private static final int LIMIT_WITH_SINCE = 10_000;

    @Option(
            names = "--limit",
            paramLabel = "<count>",
            description =
                    "Print at most this many changes, without splitting a release. Default: 100, or 10,000 with --since.")
    int limit = 100;

    @Option(
            names = "--since",
            converter = OneLine.class,
            paramLabel = "<time>",
            description = "Print only the changes since this time: " + TimeArgument.FORMS + ".")
    Optional<String> since = Optional.empty();

    @Option(
            names = "--service",
            converter = OneLine.class,
            paramLabel = "<service>",
            description = "Print the changes to this service and to the shared layers that it inherits.")
    Optional<String> application = Optional.empty();

    @Option(
            names = "--env",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<environment>",
            description = "With --service, print only the changes to the layers that these environments read.")
    List<String> profiles = new ArrayList<>();

    @Parameters(
            arity = "0..1",
            paramLabel = "<prefix>",
            description = "Print only the paths with this prefix. Default: all paths.")
    String prefix = "";

    @Override
    public void run() {
        int count = since.isPresent() && !hasOption("--limit") ? LIMIT_WITH_SINCE : limit;
        requireCount("--limit", count);
        List<JsonNode> items = merge(prefixes().stream().map(this::open).toList(), count);
        if (items.isEmpty()) {
            ConfigNames.refuseUnmatchedStar(this, prefix);
        }
        List<String> columns = new ArrayList<>(List.of("revision", "at", "type", "path", "author"));
        // Most histories have no reviews or emergencies, and their tables need no columns for them.
        Stream.of("approved_by", "untried_accepted_by", "emergency", "restores")
                .filter(field -> items.stream().anyMatch(item -> item.has(field)))
                .forEach(columns::add);
        columns.addAll(List.of("comment", "state", "previous"));
        if (items.stream().anyMatch(item -> item.has("reverted"))) {
            columns.add("reverted");
        }
        columns.add("value");
        print(
                form.isJson()
                        ? items
                        : items.stream().map(ConfigHistoryCommand::labeled).toList(),
                Listing.table(ConfigHistoryCommand::line, columns.toArray(String[]::new)));
        application.ifPresent(name -> noteUnchanged(name, items));
    }

    private static JsonNode labeled(JsonNode item) {
        return ((ObjectNode) item.deepCopy())
                .put("path", ValuePaths.label(item.path("path").asString("")));
    }

    /** A mistyped name still has the history of the layers that it would inherit, which looks like a complete answer. */
    private void noteUnchanged(String name, List<JsonNode> items) {
        Stream<String> ownPrefixes = profiles.isEmpty()
                ? Stream.of(name + "/")
                : profiles.stream().map(profile -> LayerNames.prefix(name, profile));
        ownPrefixes
                .filter(own -> items.stream()
                        .noneMatch(item -> item.path("path").asString("").startsWith(own)))
                .forEach(own -> note("this part of the history has no changes below " + own));
    }

    private List<String> prefixes() {
        if (application.isEmpty()) {
            if (!profiles.isEmpty()) {
                throw new CommandFailure(ExitCode.USAGE, "--env requires --service");
            }
            return List.of(prefix);
        }
        if (!prefix.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "give either a prefix or --service, not both");
        }
        PlannedCommand.requireApplication(application.get());
        return profiles.isEmpty()
                ? Stream.of(LayerNames.SHARED + "/", application.get() + "/")
                        .distinct()
                        .toList()
                : LayerNames.prefixes(List.of(application.get()), profiles);
    }

    private HistoryCursor open(String selected) {
        String scope = "prefix=" + Percent.encode(selected);
        boolean isInherited = application.isPresent()
                && (selected.startsWith(LayerNames.SHARED + "/") || selected.endsWith("/" + LayerNames.BASE + "/"));
        // A user who may read nothing of what the application inherits still gets the application's own history.
        return new HistoryCursor(
                this,
                scope,
                isInherited
                        ? ReadableListing.request(form, HistoryCursor.PAGES + "&" + scope, this::get)
                        : ReadableListing.get(endpoint, terminal, form, HistoryCursor.PAGES, selected, "/items"));
    }

    private List<JsonNode> merge(List<HistoryCursor> cursors, int count) {
        Instant oldest = since.map(time -> cursors.getFirst().resolve(time, "--since must be"))
                .orElse(Instant.MIN);
        List<JsonNode> items = new ArrayList<>();
        while (true) {
            long revision =
                    cursors.stream().mapToLong(HistoryCursor::revision).max().orElseThrow();
            List<JsonNode> release = cursors.stream()
                    .flatMap(cursor -> cursor.take(revision).stream())
                    .toList();
            if (release.isEmpty() || HistoryCursor.timeOf(release).isBefore(oldest)) {
                long completeSince = cursors.stream()
                        .mapToLong(HistoryCursor::completeSince)
                        .max()
                        .orElseThrow();
                if (since.isPresent() && revision < completeSince) {
                    note("changes before revision " + completeSince
                            + " may be missing, because the history no longer has all of them");
                }
                if (since.isPresent()) {
                    cursors.stream()
                            .flatMap(cursor -> cursor.doubtAbout(oldest).stream())
                            .findFirst()
                            .ifPresent(doubt -> note(doubt + "; leave out --since to see all changes"));
                }
                return items;
            }
            if (!items.isEmpty() && items.size() + release.size() > count) {
                if (since.isPresent() || !hasOption("--limit")) {
                    note("there are more changes"
                            + since.map(time -> " since " + time).orElse("") + "; raise --limit to see them");
                }
                return items;
            }
            items.addAll(release);
        }
    }

    /** Scripts split a line at two spaces, so anything new must follow the existing fields. */
    private static String line(JsonNode item) {
        if (item.path("type").asString("").equals("rollout")) {
            return item.path("revision") + "  " + item.path("at").asString("") + "  "
                    + item.path("path").asString("") + " in roll-out "
                    + item.path("rollout").asString("") + ": "
                    + item.path("state").asString("") + ", stage " + item.path("stage")
                    + words("  ", item.path("reason")) + authorization(item) + stagedValues(item);
        }
        boolean put = item.path("type").asString("").equals("put");
        return item.path("revision") + "  " + item.path("at").asString("") + "  "
                + item.path("path").asString("") + (put ? " = " + item.path("value") : " deleted")
                + words("  by ", item.path("author")) + words("  ", item.path("comment")) + authorization(item)
                + (item.has("previous") ? "  (was " + item.path("previous") + ")" : "");
    }

    private static String stagedValues(JsonNode step) {
        if (step.has("old_values_omitted")) {
            return step.has("value") ? "  (" + step.path("value") + ")" : "";
        }
        String stable = step.has("previous") ? step.path("previous").toString() : "unset";
        if (RolloutStates.isReverted(step.path("state"))) {
            return "  (" + (step.has("reverted") ? step.path("reverted") : "deletion") + " reverted to " + stable + ")";
        }
        return "  (" + (step.has("value") ? step.path("value") : "deleted")
                + (step.has("previous") ? ", was " + stable : "") + ")";
    }

    private static String authorization(JsonNode item) {
        // The history shows the author of a roll-out only here, beside those who authorized it.
        String author = item.path("type").asString("").equals("rollout") ? words("  by ", item.path("author")) : "";
        return ReviewText.authorization(item)
                .map(text -> author + "  (" + text + ")")
                .orElse("");
    }

    private static String words(String before, JsonNode text) {
        return text.isMissingNode() ? "" : before + text.asString("");
    }
}
