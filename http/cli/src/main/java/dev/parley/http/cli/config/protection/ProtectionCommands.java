package dev.parley.http.cli.config.protection;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.ListedScope;
import dev.parley.http.cli.shared.client.Stages;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The subcommands of {@code parley config} that set, remove and list protections and freezes. */
public final class ProtectionCommands {
    private static final String PROTECTIONS = "/v1/config-protections";
    private static final String FREEZES = "/v1/config-freezes";

    private ProtectionCommands() {}

    public static CommandLine addTo(CommandLine config) {
        return CommandGroup.add(
                config,
                new Protect(),
                new Unprotect(),
                new ListProtections(),
                new Freeze(),
                new Unfreeze(),
                new ListFreezes());
    }

    private static String rules(JsonNode protection) {
        List<String> rules = new ArrayList<>();
        rules.add(ReviewText.approvals(protection.path("approvals").asInt(0), protection.path("approvers")));
        if (!protection.path("except").isEmpty()) {
            rules.add("except for " + Fields.cell(protection.path("except")));
        }
        if (protection.path("staged").asBoolean(false)) {
            rules.add("a roll-out whose first stage lasts at least "
                    + protection.path("min_duration").asString(""));
        }
        if (!protection.path("stages").isEmpty()) {
            rules.add("default stages " + Stages.text(protection.path("stages")));
        }
        return String.join("; ", rules);
    }

    /** A command that protects or freezes a scope. */
    abstract static class ScopedCommand extends ChangingCommand {
        @Mixin
        ScopeOptions scope = new ScopeOptions();

        final void printWithWarnings(String text) {
            ObjectNode result = scope.json();
            scope.warnings(this).forEach(warning -> warn(result, warning));
            print(result, text);
        }
    }

    @Command(
            name = "protect",
            description = "Requires approvals or a roll-out for every change to an environment or prefix. Replaces"
                    + " any existing protection of that environment or prefix.")
    static final class Protect extends ScopedCommand {
        @Option(
                names = "--approvals",
                paramLabel = "<count>",
                description =
                        "The number of approvals required from users other than the author, from 0 to 5. Default: 1.")
        int approvals = 1;

        @Option(
                names = "--approvers",
                converter = OneLine.class,
                split = ",",
                paramLabel = "<role>",
                description = "Accept approvals only from users with one of these roles. Default: any user"
                        + " who has permission to make the change.")
        List<String> approvers = new ArrayList<>();

        @Option(
                names = "--except",
                converter = OneLine.class,
                split = ",",
                paramLabel = "<user>",
                description = "Let these users, such as a deployment pipeline, make changes without approval.")
        List<String> except = new ArrayList<>();

        @Option(
                names = "--staged",
                description = "Require a roll-out whose first stage reaches only some of the instances.")
        boolean isStaged;

        @Option(
                names = "--min-duration",
                converter = OneLine.class,
                paramLabel = "<duration>",
                description = "With --staged, the minimum duration of the first stage. Default: ${DEFAULT-VALUE}.")
        String minDuration = "1m";

        @Option(
                names = "--stage",
                converter = OneLine.class,
                paramLabel = "<instances:time>",
                description = "With --staged, add a default stage, such as 1:10m, for --review and parley config"
                        + " rollout start to use if they have no --stage. Repeat the flag for each stage.")
        List<String> stages = new ArrayList<>();

        @Override
        public void run() {
            ObjectNode body =
                    Endpoint.JSON.createObjectNode().put("approvals", approvals).put("staged", isStaged);
            approvers.forEach(body.putArray("approvers")::add);
            except.forEach(body.putArray("except")::add);
            if (isStaged) {
                body.put("min_duration", minDuration);
            } else if (hasOption("--min-duration")) {
                throw usageError("--min-duration requires --staged");
            }
            if (!stages.isEmpty()) {
                if (!isStaged) {
                    throw usageError("--stage requires --staged");
                }
                body.set("stages", Stages.parse(spec.commandLine(), stages));
            }
            put(PROTECTIONS + scope.query(), body);
            printWithWarnings("protected " + scope.text() + ": " + rules(body));
        }
    }

    @Command(name = "unprotect", description = "Removes the protection of an environment or prefix.")
    static final class Unprotect extends AskingCommand {
        @Mixin
        ScopeOptions scope = new ScopeOptions();

        @Override
        public void run() {
            delete(PROTECTIONS + scope.query());
            print(scope.json(), "removed the protection of " + scope.text());
        }
    }

    @Command(name = "protections", description = "Lists the protected environments and prefixes, and their rules.")
    static final class ListProtections extends AskingCommand {
        @Override
        public void run() {
            print(
                    get(PROTECTIONS).json().path("items"),
                    Listing.lines(
                            item -> ScopeOptions.textOf(item) + ": " + rules(item),
                            "profile",
                            "prefix",
                            "approvals",
                            "approvers",
                            "except",
                            "staged",
                            "min_duration",
                            "author",
                            "stages"));
        }
    }

    @Command(name = "freeze", description = "Blocks all changes to an environment or prefix, and pauses its roll-outs.")
    static final class Freeze extends ScopedCommand {
        @Option(
                names = "--comment",
                converter = FreeText.class,
                paramLabel = "<text>",
                description = "The reason for the freeze, which is shown to users whose changes are refused.")
        String comment = "";

        @Override
        public void run() {
            String query = scope.query() + (comment.isEmpty() ? "" : "&comment=" + Percent.encode(comment));
            ask("PUT", FREEZES + query, new byte[0], Map.of());
            printWithWarnings("froze " + scope.text());
        }
    }

    @Command(
            name = "unfreeze",
            description =
                    "Lifts the freeze on an environment or prefix. Paused roll-outs stay paused until you run parley config"
                            + " rollout continue.")
    static final class Unfreeze extends AskingCommand {
        @Mixin
        ScopeOptions scope = new ScopeOptions();

        @Override
        public void run() {
            delete(FREEZES + scope.query());
            print(scope.json(), "ended the freeze of " + scope.text());
            try {
                notePausedRollouts();
            } catch (CommandFailure unreadable) {
                // The freeze has ended, so the user only misses the reminder.
            }
        }

        /** Continuing a roll-out that paused for another cause could spread a bad value, so that is never advised. */
        private void notePausedRollouts() {
            JsonNode freezes = get(FREEZES).json().path("items");
            for (JsonNode rollout : get("/v1/config-rollouts").json().path("items")) {
                if (!rollout.path("state").asString("").equals("paused")) {
                    continue;
                }
                String id = rollout.path("id").asString("");
                if (!rollout.has("cause")) {
                    // An older node records no cause, so only the user can tell whether it was the freeze.
                    note("roll-out " + id + " is still paused" + ReviewText.optional(": ", rollout.path("reason")));
                } else if (rollout.path("cause").asString("").equals("freeze") && !isFrozen(rollout, freezes)) {
                    note("roll-out " + id + " is still paused; to resume it: parley config rollout continue " + id);
                }
            }
        }

        private static boolean isFrozen(JsonNode rollout, JsonNode freezes) {
            return freezes.valueStream().anyMatch(freeze -> rollout.path("paths")
                    .valueStream()
                    .anyMatch(path -> ListedScope.covers(freeze, path.asString(""))));
        }
    }

    @Command(name = "freezes", description = "Lists the frozen environments and prefixes.")
    static final class ListFreezes extends AskingCommand {
        @Override
        public void run() {
            print(
                    get(FREEZES).json().path("items"),
                    Listing.lines(ListFreezes::line, "profile", "prefix", "at", "author", "comment"));
        }

        private static String line(JsonNode freeze) {
            return ScopeOptions.textOf(freeze) + "  since " + freeze.path("at").asString("")
                    + ReviewText.optional("  by ", freeze.path("author"))
                    + ReviewText.optional("  ", freeze.path("comment"));
        }
    }
}
