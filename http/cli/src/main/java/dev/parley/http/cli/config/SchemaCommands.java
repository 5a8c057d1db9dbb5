package dev.parley.http.cli.config;

import com.google.common.base.Splitter;
import dev.parley.http.cli.config.files.PrefixSchemas;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config schema}: the JSON Schemas against which changes of the configuration are validated. */
public final class SchemaCommands {
    private SchemaCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "schema",
                "Manages the JSON Schemas that validate the configuration.",
                new Attach(),
                new Get(),
                new ListSchemas(),
                new Delete());
    }

    @Command(
            name = "set",
            aliases = "put",
            description =
                    "Attaches a JSON Schema to all paths that begin with a prefix, and prints the revision or the id of the review.")
    static final class Attach extends ChangingCommand {
        @Option(names = "--force", description = "Attach the schema even if existing values violate it.")
        boolean force;

        @Parameters(
                index = "0",
                paramLabel = "<prefix>",
                description = "The prefix that the schema applies to. A segment * matches any one segment.")
        String prefix = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "<schema>",
                description = "The JSON Schema, or - for standard input. Default: standard input.")
        String schema = "";

        @Mixin
        SchemaChangeOptions change = new SchemaChangeOptions();

        @Override
        public void run() {
            byte[] json = TypedText.json(this, 1, schema);
            try {
                if (change.isReview()) {
                    ObjectNode edit = Endpoint.JSON
                            .createObjectNode()
                            .put("prefix", prefix)
                            .put("force", force);
                    change.requestReview(
                            this,
                            edit.set("schema", ChangeOptions.entry(prefix, json).get("value")));
                    return;
                }
                NodeAnswer response = change.send(
                        PrefixSchemas.url(prefix) + (force ? "?force=true" : ""), url -> ask("PUT", url, json, JSON));
                print(response, response.json().path("revision").asString(""));
                report("attached the schema to " + prefix);
            } catch (CommandFailure failure) {
                throw failure.status() == 409
                                && String.valueOf(failure.getMessage()).contains("force=true")
                        ? failure.withMessage(
                                String.valueOf(failure.getMessage()).replace("force=true", "--force"))
                        : failure;
            }
        }
    }

    @Command(
            name = "get",
            aliases = "show",
            description = "Prints the schema of a prefix. Exits with 1 if there is none.")
    static final class Get extends AskingCommand {
        @Parameters(
                paramLabel = "<prefix>",
                description = "The prefix that the schema applies to. A segment * matches any one segment.")
        String prefix = "";

        @Override
        public void run() {
            NodeAnswer schema = get(PrefixSchemas.url(prefix));
            print(schema, Splitter.on('\n').splitToList(schema.text().strip()));
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists the prefixes that have a schema.")
    static final class ListSchemas extends AskingCommand {
        @Override
        public void run() {
            print(
                    get("/v1/config-schemas").json().path("items"),
                    Listing.lines(schema -> schema.path("prefix").asString(""), "prefix", "mod_revision"));
        }
    }

    @Command(
            name = "delete",
            aliases = {"del", "rm", "remove"},
            description = "Removes the schema of a prefix. The values are kept.")
    static final class Delete extends AskingCommand {
        @Parameters(
                paramLabel = "<prefix>",
                description = "The prefix that the schema applies to. A segment * matches any one segment.")
        String prefix = "";

        @Mixin
        SchemaChangeOptions change = new SchemaChangeOptions();

        @Override
        public void run() {
            if (change.isReview()) {
                change.requestReview(
                        this,
                        Endpoint.JSON.createObjectNode().put("prefix", prefix).put("delete", true));
                return;
            }
            change.send(PrefixSchemas.url(prefix), this::delete);
            print(Endpoint.JSON.createObjectNode().put("removed", prefix), "removed the schema of " + prefix);
        }
    }
}
