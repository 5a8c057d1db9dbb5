package dev.parley.http.cli.lock;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.output.KeyValueLines;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.cli.shared.request.ServerSentEvents;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley election}: elects a leader among the instances of an application. */
public final class ElectionCommands {
    private ElectionCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "election",
                "Campaigns in leader elections, and shows their leaders.",
                new CampaignCommand(),
                new LeaderValue(),
                new Show(),
                new Observe(),
                new ListElections(),
                new Resign());
    }

    private static String path(String name) {
        return "/v1/elections/" + Percent.encodeName(name);
    }

    @Command(
            name = "leader",
            description = "Prints the value that the leader publishes. Exits with 1 if there is no leader.")
    static final class LeaderValue extends AskingCommand {
        @Parameters(converter = OneLine.class, paramLabel = "<election>", description = "The name of the election.")
        String name = "";

        @Override
        public void run() {
            JsonNode leader = get(path(name)).json().path("leader");
            if (!leader.isObject()) {
                throw new CommandFailure(ExitCode.FAILED, "the election " + name + " has no leader");
            }
            if (form.isJson() || form.isTable()) {
                print(leader, "");
            } else {
                KeyValueLines.printValue(terminal, leader);
            }
        }
    }

    @Command(
            name = "show",
            aliases = "get",
            description = "Shows the leader of an election with its token and lease, and the waiting candidates.")
    static final class Show extends AskingCommand {
        @Parameters(converter = OneLine.class, paramLabel = "<election>", description = "The name of the election.")
        String name = "";

        @Override
        public void run() {
            print(get(path(name)));
        }
    }

    @Command(
            name = "observe",
            aliases = "watch",
            description =
                    "Prints the leader's token, name and value, now and after each change. Dashes mean that there is no leader.")
    static final class Observe extends AskingCommand {
        @Option(names = "--count", paramLabel = "<count>", description = "Exit after printing this many lines.")
        long count = Long.MAX_VALUE;

        @Parameters(converter = OneLine.class, paramLabel = "<election>", description = "The name of the election.")
        String name = "";

        @Override
        public void run() {
            requireCount("--count", count);
            Listing leaders = ColumnListing.of("leader.token", "leader.candidate", "leader.value");
            ServerSentEvents.readStates(
                    endpoint, terminal, path(name) + "/watch", count, state -> print(List.of(state), leaders));
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the elections that are in use, each with its leader's token, name and value.")
    static final class ListElections extends AskingCommand {
        @Override
        public void run() {
            Listing elections = ColumnListing.of("name", "leader.token", "leader.candidate", "leader.value");
            PagedListing.read(this, "/v1/elections?limit=1000", items -> print(items, elections));
        }
    }

    @Command(name = "resign", description = "Makes the leader resign, so that the next candidate is elected.")
    static final class Resign extends AskingCommand {
        @Parameters(
                index = "0",
                converter = OneLine.class,
                paramLabel = "<election>",
                description = "The name of the election.")
        String name = "";

        @Parameters(
                index = "1",
                paramLabel = "<token>",
                description = "The leader's fencing token, as printed by parley election show.")
        long token;

        @Override
        public void run() {
            delete(path(name) + "/holders/" + token);
            print(Endpoint.JSON.createObjectNode().put("resigned", name).put("token", token), "resigned from " + name);
        }
    }
}
