package dev.parley.http.cli.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code parley process}: singletons and other processes. */
public final class ProcessCommands {
    private static final String PROCESSES = "/v1/processes/";

    private ProcessCommands() {}

    public static CommandLine line(Terminal terminal) {
        return new CommandLine(new Group())
                .addSubcommand("ls", new ListProcesses(terminal))
                .addSubcommand("get", new Get(terminal))
                .addSubcommand("logs", new ProcessLogsCommand(terminal))
                .addSubcommand("start", new Start(terminal))
                .addSubcommand("stop", steering(terminal, "stop", "Stops a process; it stays registered."))
                .addSubcommand("restart", steering(terminal, "restart", "Stops a process and starts it anew."))
                .addSubcommand("migrate", new Migrate(terminal))
                .addSubcommand("rm", new Remove(terminal));
    }

    @Command(
            name = "process",
            description = "Starts, shows, moves and stops processes.",
            synopsisSubcommandLabel = "COMMAND")
    static final class Group extends CommandGroup {}

    private static String line(JsonNode process) {
        return String.format(
                "%-24s %-16s %-9s %-16s %s",
                process.path("name").asText(),
                process.path("kind").asText(),
                process.path("state").asText(),
                process.path("node").asText("-"),
                process.path("token").asText("-"));
    }

    @Command(name = "ls", aliases = "list", description = "Prints name, kind, state, node and token of each process.")
    static final class ListProcesses extends AskingCommand {
        ListProcesses(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            Listing processes = Listing.table(
                    ProcessCommands::line, "name", "kind", "state", "node", "token", "restarts", "last_failure");
            String after = "";
            do {
                NodeAnswer reply = get("/v1/processes?limit=1000" + after);
                print(reply, "items", processes);
                JsonNode page = reply.json();
                after = page.path("more").asBoolean()
                        ? "&after=" + Endpoint.encode(page.path("next").asText())
                        : "";
            } while (!after.isEmpty());
        }
    }

    @Command(name = "get", description = "Prints a process with its specification, as JSON.")
    static final class Get extends AskingCommand {
        @Parameters(paramLabel = "<name>")
        String name = "";

        Get(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            NodeAnswer reply = get(PROCESSES + Endpoint.encodeName(name));
            print(reply, reply.json().toPrettyString());
        }
    }

    @Command(name = "start", description = "Starts a singleton and waits until it runs.")
    static final class Start extends AskingCommand {
        private static final int SHOWN_CHARS_MAX = 60;

        @Option(names = "--spec", paramLabel = "<json>", description = "More of the specification, a JSON object.")
        String specification = "{}";

        @Option(names = "--arguments", paramLabel = "<json>", description = "For the kind, a JSON object.")
        String arguments = "{}";

        @Parameters(index = "0", paramLabel = "<name>")
        String name = "";

        @Parameters(index = "1", paramLabel = "<kind>")
        String kind = "";

        @Spec
        CommandSpec spec = CommandSpec.create();

        Start(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            ObjectNode body = object("--spec", specification);
            body.put("name", name).put("kind", kind);
            if (!body.has("arguments")) {
                body.set("arguments", object("--arguments", arguments));
            }
            NodeAnswer reply = post("/v1/singletons", body);
            print(reply, line(reply.json()));
        }

        /** Read as bytes, because what comes out of a file may begin with a byte order mark. */
        private ObjectNode object(String option, String text) {
            if (Endpoint.readJson(text.getBytes(StandardCharsets.UTF_8)) instanceof ObjectNode object) {
                return object;
            }
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be a JSON object, was " + Texts.shortened(text, SHOWN_CHARS_MAX));
        }
    }

    private static CommandLine steering(Terminal terminal, String wish, String description) {
        var line = new CommandLine(new Steer(terminal, wish));
        line.getCommandSpec().usageMessage().description(description);
        return line;
    }

    @Command
    static final class Steer extends AskingCommand {
        private final String wish;

        @Parameters(paramLabel = "<name>")
        String name = "";

        Steer(Terminal terminal, String wish) {
            super(terminal);
            this.wish = wish;
        }

        @Override
        public void run() {
            steer(this, name, wish, "");
        }
    }

    @Command(name = "migrate", description = "Moves a singleton to another node.")
    static final class Migrate extends AskingCommand {
        @Option(
                names = "--to",
                converter = OneLine.class,
                paramLabel = "<node>",
                description = "Where to; otherwise the cluster chooses.")
        String node = "";

        @Parameters(paramLabel = "<name>")
        String name = "";

        Migrate(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            String body = node.isEmpty()
                    ? ""
                    : Endpoint.JSON.createObjectNode().put("node", node).toString();
            steer(this, name, "migrate", body);
        }
    }

    private static void steer(AskingCommand command, String name, String wish, String body) {
        command.print(
                command.ask(
                        "POST",
                        PROCESSES + Endpoint.encodeName(name) + ":" + wish,
                        body.getBytes(StandardCharsets.UTF_8),
                        AskingCommand.JSON),
                wish + " " + name);
    }

    @Command(
            name = "rm",
            aliases = {"remove", "delete", "del"},
            description = "Stops a process and forgets it.")
    static final class Remove extends AskingCommand {
        @Parameters(paramLabel = "<name>")
        String name = "";

        Remove(Terminal terminal) {
            super(terminal);
        }

        @Override
        public void run() {
            delete(PROCESSES + Endpoint.encodeName(name));
            print(Endpoint.JSON.createObjectNode().put("removed", name), "removed " + name);
        }
    }
}
