package dev.parley.http.cli.members;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley members}: the registered nodes. */
public final class MembersCommands {
    /** A change of the voters, which a removal can be too, may include a copy of ZooKeeper's data or an election. */
    private static final String TIMEOUT = "timeout=60s";

    private MembersCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "members",
                "Lists, drains and removes registered nodes, and changes which of them vote.",
                new ListMembers(),
                new Promote(),
                new Demote(),
                new Replace(),
                new DrainCommand(),
                new Remove());
    }

    @Command(name = "list", aliases = "ls", description = "Prints the registered nodes.")
    static final class ListMembers extends AskingCommand {
        @Override
        public void run() {
            Listing members =
                    Listing.table(ListMembers::line, "id", "state", "version", "applied_revision", "url", "voter");
            print(get("/v1/members?all=true"), "members", members);
        }

        private static String line(JsonNode member) {
            return String.format(
                    "%-16s %-10s %s",
                    member.path("id").asText(),
                    member.path("state").asText("-"),
                    member.path("url").asText());
        }
    }

    @Command(name = "promote", description = "Gives a node a vote in the embedded ZooKeeper, once it has caught up.")
    static final class Promote extends AskingCommand {
        @Parameters(paramLabel = "<id>")
        String id = "";

        @Override
        public void run() {
            post("/v1/members/" + Endpoint.encodeName(id) + ":promote?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("promoted", id), "promoted " + id);
        }
    }

    @Command(name = "demote", description = "Takes the vote of a node away. The node continues to serve.")
    static final class Demote extends AskingCommand {
        @Parameters(paramLabel = "<id>")
        String id = "";

        @Override
        public void run() {
            post("/v1/members/" + Endpoint.encodeName(id) + ":demote?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("demoted", id), "demoted " + id);
        }
    }

    @Command(
            name = "replace",
            description = "Moves the vote of one node, which may be down, to another node in one step.")
    static final class Replace extends AskingCommand {
        @Parameters(index = "0", paramLabel = "<old>")
        String former = "";

        @Parameters(index = "1", paramLabel = "<new>")
        String successor = "";

        @Override
        public void run() {
            post("/v1/members/" + Endpoint.encodeName(former) + ":replace?" + TIMEOUT + "&by="
                    + Endpoint.encode(successor));
            print(
                    Endpoint.JSON.createObjectNode().put("demoted", former).put("promoted", successor),
                    "replaced " + former + " by " + successor);
        }
    }

    @Command(
            name = "remove",
            aliases = {"rm", "delete", "del"},
            description = "Ends the registration of a node that will not come back; it no longer holds the log.")
    static final class Remove extends AskingCommand {
        @Parameters(paramLabel = "<id>")
        String id = "";

        @Override
        public void run() {
            delete("/v1/members/" + Endpoint.encodeName(id) + "?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("removed", id), "removed " + id);
        }
    }
}
