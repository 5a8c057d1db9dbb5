package dev.parley.http.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.config.files.ApplyCommand;
import dev.parley.http.cli.config.files.PlanCommand;
import dev.parley.http.cli.config.protection.ProtectionCommands;
import dev.parley.http.cli.config.protection.ReviewCommands;
import dev.parley.http.cli.config.protection.ReviewText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config}: the configuration that the members agree on, for people and scripts. */
public final class ConfigCommands {
    private ConfigCommands() {}

    public static CommandLine line() {
        CommandLine config = CommandGroup.of(
                "config",
                "Reads and changes the configuration.",
                new ConfigGetCommand(),
                new ConfigListCommand(),
                new ConfigSetCommand(),
                new ConfigSealCommand(),
                new ConfigSecretsCommand(),
                new ConfigExplainCommand(),
                new ConfigDeleteCommand(),
                new PlanCommand(),
                new ApplyCommand(),
                new Watch(),
                new History(),
                new ConfigDiffCommand(),
                new Rollback(),
                new InstancesCommand(),
                new ConfigAckCommands.List(),
                new ConfigAckCommands.Report(),
                RolloutCommands.rollout(),
                SchemaCommands.line(),
                ReviewCommands.line());
        return ProtectionCommands.addTo(config);
    }

    /** Which field names it: {@code db/port} is one entry and not {@code db/portal}, {@code db/} all below. */
    static String scope(String path) {
        return path.isEmpty() || path.endsWith("/") ? "prefix" : "path";
    }

    @Command(name = "watch", description = "Prints changes as they happen. Each change is one line of JSON.")
    static final class Watch extends AskingCommand {
        @Option(names = "--from", paramLabel = "<revision>", description = "Start at this revision. Default: the next change.")
        long from;

        @Option(names = "--count", paramLabel = "<count>", description = "Exit after this many changes.")
        long count = Long.MAX_VALUE;

        @Mixin
        SeenBy seenBy = new SeenBy();

        @Parameters(arity = "0..1", paramLabel = "<prefix>", description = "Watch only the paths with this prefix. Default: all paths.")
        String prefix = "";

        @Override
        public void run() {
            requireCount("--count", count);
            follow(
                    "/v1/config-watch?prefix=" + Endpoint.encode(prefix) + seenBy.query(),
                    from,
                    count,
                    "mod_revision",
                    "type",
                    "path",
                    "value");
        }
    }

    @Command(
            name = "history",
            description = "Prints the versions of all paths with a prefix, newest first, a line each.")
    static final class History extends AskingCommand {
        @Option(names = "--limit", paramLabel = "<count>", description = "At most so many.")
        int limit = 100;

        @Parameters(arity = "0..1", paramLabel = "<prefix>", description = "Watch only the paths with this prefix. Default: all paths.")
        String prefix = "";

        @Override
        public void run() {
            requireCount("--limit", limit);
            NodeAnswer answer = ReadableListing.get(
                    endpoint, terminal, form, "/v1/config-history?limit=" + limit, prefix, "/items");
            JsonNode items = answer.json().path("items");
            List<String> columns = new ArrayList<>(List.of("revision", "at", "type", "path", "author"));
            // Most histories have no reviews or emergencies, and their tables need no columns for them.
            Stream.of("approved_by", "emergency")
                    .filter(field -> items.valueStream().anyMatch(item -> item.has(field)))
                    .forEach(columns::add);
            columns.addAll(List.of("comment", "state", "value"));
            print(items, Listing.table(History::line, columns.toArray(String[]::new)));
        }

        private static String line(JsonNode item) {
            if (item.path("type").asText().equals("rollout")) {
                return item.path("revision") + "  " + item.path("at").asText() + "  "
                        + item.path("path").asText() + " in roll-out "
                        + item.path("rollout").asText() + ": "
                        + item.path("state").asText() + ", stage " + item.path("stage")
                        + words("  ", item.path("reason")) + authorization(item);
            }
            boolean put = item.path("type").asText().equals("put");
            return item.path("revision") + "  " + item.path("at").asText() + "  "
                    + item.path("path").asText() + (put ? " = " + item.path("value") : " deleted")
                    + words("  by ", item.path("author")) + words("  ", item.path("comment")) + authorization(item);
        }

        private static String authorization(JsonNode item) {
            // The history shows the author of a roll-out only here, beside its approvers or its emergency.
            String author = item.path("type").asText().equals("rollout") ? words("  by ", item.path("author")) : "";
            return ReviewText.authorization(item)
                    .map(text -> author + "  (" + text + ")")
                    .orElse("");
        }

        private static String words(String before, JsonNode text) {
            return text.isMissingNode() ? "" : before + text.asText();
        }
    }

    @Command(
            name = "rollback",
            description =
                    "Makes a path, or all below one that ends with /, what they were at a revision, and prints the"
                            + " revision of that.")
    static final class Rollback extends AskingCommand {
        @Option(
                names = "--comment",
                converter = FreeText.class,
                paramLabel = "<text>",
                description = "Kept in the history.")
        String comment = "";

        @Parameters(index = "0", paramLabel = "<path>", description = "\"\" is everything.")
        String path = "";

        @Parameters(index = "1", paramLabel = "<revision>")
        long revision;

        @Mixin
        UnsealOption unseal = new UnsealOption();

        @Mixin
        ChangeOptions change = new ChangeOptions();

        @Override
        public void run() {
            ObjectNode body =
                    Endpoint.JSON.createObjectNode().put(scope(path), path).put("revision", revision);
            if (change.isReview()) {
                change.printResult(
                        this,
                        send(change.url(), Endpoint.JSON.createObjectNode().set("rollback", body)));
                return;
            }
            if (change.isStaged()) {
                throw new CommandFailure(ExitCode.USAGE, "a rollback takes --stage only together with --review");
            }
            var answer = send("/v1/config-rollbacks", body);
            if (!form.isJson()) {
                answer.json().path("secrets").forEach(secret -> terminal.err()
                        .println("warning: " + secret.asText() + " has the secret of revision " + revision + " again"));
            }
            if (answer.json().path("paths").isEmpty()) {
                terminal.err().println("nothing differs from revision " + revision);
            }
            print(answer, answer.json().path("revision").toString());
        }

        private NodeAnswer send(String target, ObjectNode body) {
            return unseal.send(target, attempt -> change.send(attempt, url -> post(url, change.body(body, comment))));
        }
    }
}
