package dev.parley.http.cli.process;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley process}: singletons and other processes. */
public final class ProcessCommands {
    static final String PROCESSES = "/v1/processes/";
    private static final int SHOWN_CHARS_MAX = 60;

    private ProcessCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "process",
                "Manages singletons, cron jobs and other supervised processes.",
                new ListProcesses(),
                new Get(),
                new ProcessLogsCommand(),
                new Start(),
                new ProcessUpdateCommand(),
                new ProcessRunCommand(),
                CommandGroup.named(
                        "stop",
                        "Stops a process, but keeps its specification so that it can be restarted.",
                        new Steer("stop")),
                CommandGroup.named("restart", "Restarts a process.", new Steer("restart")),
                new Migrate(),
                new Remove());
    }

    private static String line(JsonNode process) {
        return String.format(
                        "%-24s %-16s %-9s %-16s %s",
                        process.path("name").asString(""),
                        process.path("kind").asString(""),
                        process.path("state").asString(""),
                        process.path("node").asString("-"),
                        process.path("token").asString("-"))
                + nextRun(process);
    }

    /** The end of a line about a job. Empty if no run is due, and for a node of version 1.5. */
    static String nextRun(JsonNode process) {
        return process.path("next_run")
                .stringValueOpt()
                .map(time -> " (next run " + time + ")")
                .orElse("");
    }

    @Command(
            name = "ls",
            aliases = "list",
            description =
                    "Lists the processes with their kind, state, node and fencing token, and the next run of each job.")
    static final class ListProcesses extends AskingCommand {
        @Override
        public void run() {
            Listing processes = Listing.table(
                    ProcessCommands::line,
                    "name",
                    "kind",
                    "state",
                    "node",
                    "token",
                    "restarts",
                    "last_failure",
                    "next_run",
                    "warning");
            String after = "";
            do {
                NodeAnswer reply = get("/v1/processes?limit=1000" + after);
                print(reply, "items", processes);
                JsonNode page = reply.json();
                after = page.path("more").asBoolean(false)
                        ? "&after=" + Percent.encode(page.path("next").asString(""))
                        : "";
            } while (!after.isEmpty());
        }
    }

    @Command(name = "get", description = "Prints the state and specification of a process as JSON.")
    static final class Get extends AskingCommand {
        @Parameters(paramLabel = "<name>", description = "The name of the process.")
        String name = "";

        @Override
        public void run() {
            NodeAnswer reply = get(PROCESSES + Percent.encodeName(name));
            print(reply, reply.json().toPrettyString().lines().toList());
        }
    }

    @Command(
            name = "start",
            description =
                    "Starts a singleton (a process with one instance in the cluster), and waits until it is running.")
    static final class Start extends AskingCommand {
        @Option(
                names = "--spec",
                paramLabel = "<json>",
                description = "Additional fields of the process specification, as a JSON object.")
        String specification = "{}";

        @Option(
                names = "--arguments",
                paramLabel = "<json>",
                description = "The arguments of the process, as a JSON object. The valid fields depend on <kind>.")
        String arguments = "{}";

        @Parameters(index = "0", paramLabel = "<name>", description = "The name of the process.")
        String name = "";

        @Parameters(
                index = "1",
                paramLabel = "<kind>",
                description = "The kind of process, such as command, cron or callback.")
        String kind = "";

        @Override
        public void run() {
            ObjectNode body = object("--spec", specification, this::usageError);
            body.put("name", name).put("kind", kind);
            if (!body.has("arguments")) {
                body.set("arguments", object("--arguments", arguments, this::usageError));
            }
            NodeAnswer reply = post("/v1/singletons", body);
            print(reply, line(reply.json()));
        }
    }

    /** Read as bytes, because what comes out of a file may begin with a byte order mark. */
    static ObjectNode object(String option, String text, Function<String, RuntimeException> usageError) {
        if (SharedJson.read(text.getBytes(StandardCharsets.UTF_8)) instanceof ObjectNode object) {
            return object;
        }
        throw usageError.apply(option + " must be a JSON object, but was " + Texts.shortened(text, SHOWN_CHARS_MAX));
    }

    @Command
    static final class Steer extends AskingCommand {
        private final String wish;

        @Parameters(paramLabel = "<name>", description = "The name of the process.")
        String name = "";

        Steer(String wish) {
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
                description = "Move the singleton to this node. Default: the cluster chooses a node.")
        String node = "";

        @Parameters(paramLabel = "<name>", description = "The name of the process.")
        String name = "";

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
                        PROCESSES + Percent.encodeName(name) + ":" + wish,
                        body.getBytes(StandardCharsets.UTF_8),
                        AskingCommand.JSON),
                wish + " " + name);
    }

    @Command(
            name = "rm",
            aliases = {"remove", "delete", "del"},
            description = "Stops a process and deletes its specification.")
    static final class Remove extends AskingCommand {
        @Parameters(paramLabel = "<name>", description = "The name of the process.")
        String name = "";

        @Override
        public void run() {
            delete(PROCESSES + Percent.encodeName(name));
            print(Endpoint.JSON.createObjectNode().put("removed", name), "removed " + name);
        }
    }
}
