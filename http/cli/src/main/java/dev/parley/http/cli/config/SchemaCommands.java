package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.EmergencyOption;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley config schema}: the JSON Schemas against which changes of the configuration are validated. */
@Command(
        name = "schema",
        description = "Manages the JSON Schemas that validate the configuration.",
        synopsisSubcommandLabel = "COMMAND")
public final class SchemaCommands extends CommandGroup {
    private SchemaCommands() {}

    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new SchemaCommands())
                .addSubcommand(new Attach(terminal))
                .addSubcommand(new Get(terminal))
                .addSubcommand(new ListSchemas(terminal))
                .addSubcommand(new Delete(terminal));
    }

    private static String path(String prefix) {
        return "/v1/config-schemas/" + Endpoint.encode(prefix);
    }

    @Command(
            name = "set",
            aliases = "put",
            description = "Attaches a JSON Schema to all paths that begin with a prefix, and prints the revision.")
    static final class Attach extends AskingCommand {
        @Option(names = "--force", description = "Attaches the schema even if existing values violate it.")
        boolean force;

        @Parameters(index = "0", paramLabel = "<prefix>")
        String prefix = "";

        @Parameters(index = "1", arity = "0..1", paramLabel = "<schema>", description = "Default: standard input.")
        String schema = "";

        @Spec
        CommandSpec spec = CommandSpec.create();

        @Mixin
        EmergencyOption emergency = new EmergencyOption();

        Attach(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            try {
                NodeAnswer response = emergency.send(
                        path(prefix) + (force ? "?force=true" : ""),
                        url -> ask("PUT", url, content(spec, 1, schema), JSON));
                print(response, response.json().path("revision").asText());
            } catch (CommandFailure failure) {
                throw failure.status() == 409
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
        @Parameters(paramLabel = "<prefix>")
        String prefix = "";

        Get(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            NodeAnswer schema = get(path(prefix));
            print(schema, schema.text().strip());
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists the prefixes that have a schema.")
    static final class ListSchemas extends AskingCommand {
        ListSchemas(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            print(
                    get("/v1/config-schemas").json().path("items"),
                    Listing.lines(schema -> schema.path("prefix").asText(), "prefix", "mod_revision"));
        }
    }

    @Command(
            name = "delete",
            aliases = {"del", "rm", "remove"},
            description = "Removes the schema of a prefix. The values are kept.")
    static final class Delete extends AskingCommand {
        @Parameters(paramLabel = "<prefix>")
        String prefix = "";

        @Mixin
        EmergencyOption emergency = new EmergencyOption();

        Delete(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            emergency.send(path(prefix), this::delete);
            print(Endpoint.JSON.createObjectNode().put("removed", prefix), "removed the schema of " + prefix);
        }
    }
}
