package dev.parley.http.cli.members;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.message.Percent;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley members}: the registered nodes. */
public final class MembersCommands {
    /** A change of the voters, which a removal can be too, may include a copy of ZooKeeper's data or an election. */
    private static final String TIMEOUT = "timeout=60s";

    private MembersCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "members",
                "Lists, drains and removes cluster members, and changes the voters.",
                new ListMembers(),
                new Promote(),
                new Demote(),
                new Replace(),
                new DrainCommand(),
                new Remove());
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the members of the cluster, including those that are down.")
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
                    member.path("id").asString(""),
                    member.path("state").asString("-"),
                    member.path("url").asString(""));
        }
    }

    @Command(
            name = "promote",
            description = "Makes a node a voter in the embedded ZooKeeper ensemble, once the node has caught up.")
    static final class Promote extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the node.")
        String id = "";

        @Override
        public void run() {
            post("/v1/members/" + Percent.encodeName(id) + ":promote?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("promoted", id), "promoted " + id);
        }
    }

    @Command(name = "demote", description = "Makes a voter a non-voting member. The node continues to serve requests.")
    static final class Demote extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the node.")
        String id = "";

        @Override
        public void run() {
            post("/v1/members/" + Percent.encodeName(id) + ":demote?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("demoted", id), "demoted " + id);
        }
    }

    @Command(
            name = "replace",
            description = "Replaces a voter with another node in one step. The old voter may be down.")
    static final class Replace extends AskingCommand {
        @Parameters(index = "0", paramLabel = "<old>", description = "The id of the voter to replace.")
        String former = "";

        @Parameters(index = "1", paramLabel = "<new>", description = "The id of the node that becomes a voter.")
        String successor = "";

        @Override
        public void run() {
            post("/v1/members/" + Percent.encodeName(former) + ":replace?" + TIMEOUT + "&by="
                    + Percent.encode(successor));
            print(
                    Endpoint.JSON.createObjectNode().put("demoted", former).put("promoted", successor),
                    "replaced " + former + " by " + successor);
        }
    }

    @Command(
            name = "remove",
            aliases = {"rm", "delete", "del"},
            description = "Removes a stopped node from the cluster. The cluster then stops keeping log entries for"
                    + " that node.")
    static final class Remove extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the node.")
        String id = "";

        @Override
        public void run() {
            delete("/v1/members/" + Percent.encodeName(id) + "?" + TIMEOUT);
            print(Endpoint.JSON.createObjectNode().put("removed", id), "removed " + id);
        }
    }
}
