package dev.parley.http.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley user holdings} and {@code parley user release}: what one user holds of the cluster's limits. */
final class HoldingCommands {
    private static final List<String> KINDS = List.of("leases", "tokens", "processes", "hooks", "group-members");

    private HoldingCommands() {}

    private static String path(String user) {
        return "/v1/access/users/" + Percent.encodeName(user) + "/holdings";
    }

    /** A mistyped name would otherwise look like a user who holds nothing. */
    private static void requireKnown(JsonNode listing, String user) {
        if (!listing.path("exists").asBoolean() && listing.path("holdings").isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "there is no user " + user + ", and no deleted user of that name holds anything");
        }
    }

    @Command(
            name = "holdings",
            description = "Lists what a user holds of the cluster's limits, such as leases, tokens and processes."
                    + " The list includes what deleted users of that name have left.")
    static final class ListHoldings extends AskingCommand {
        @Parameters(paramLabel = "<user>", description = "The name of the user.")
        String user = "";

        @Override
        public void run() {
            NodeAnswer answer = get(path(user));
            JsonNode listing = answer.json();
            requireKnown(listing, user);
            print(answer, "holdings", Listing.table(ListHoldings::line, "kind", "count", "owner", "names"));
            if (listing.path("holdings").valueStream().anyMatch(ListHoldings::isLeases)) {
                report("to see the leases with their keys and locks: parley lease list --owner " + user);
            }
        }

        private static boolean isLeases(JsonNode holding) {
            return holding.path("kind").asText().equals("leases");
        }

        private static String line(JsonNode holding) {
            return holding.path("kind").asText() + " " + holding.path("count").asLong() + " "
                    + holding.path("owner").asText();
        }
    }

    @Command(
            name = "release",
            description = "Ends everything of the given kinds that a user holds, including what deleted users of that"
                    + " name have left. Ending a lease deletes its keys and releases its locks. If the command is"
                    + " interrupted, run it again.")
    static final class Release extends AskingCommand {
        @Parameters(index = "0", paramLabel = "<user>", description = "The name of the user.")
        String user = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "<kind>",
                description = "What to end: leases, tokens, processes, hooks or group-members.")
        List<String> kinds = List.of();

        @Option(
                names = "--deleted",
                description = "End only what deleted users of this name have left, and spare the current user.")
        boolean isOnlyDeleted;

        private long changed;

        @Override
        public void run() {
            for (String kind : kinds) {
                if (!KINDS.contains(kind)) {
                    throw usageError("<kind> must be one of " + String.join(", ", KINDS) + ", but was " + kind);
                }
            }
            requireKnown(get(path(user)).json(), user);
            ObjectNode result = Endpoint.JSON.createObjectNode().put("user", user);
            ObjectNode released = result.putObject("released");
            // Tokens go last, because they may include the one with which this command authenticates.
            List<String> ordered = new ArrayList<>(kinds.stream().distinct().toList());
            if (ordered.remove("tokens")) {
                ordered.add("tokens");
            }
            ordered.forEach(kind -> released.put(kind, release(kind)));
            String counts = released.propertyStream()
                    .map(count -> count.getKey() + ": " + count.getValue())
                    .collect(Collectors.joining(", "));
            if (changed > 0) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "released " + counts + "; " + changed
                                + " changed meanwhile and stayed, so run the command again");
            }
            print(result, "released " + counts);
        }

        private long release(String kind) {
            String first = path(user) + "?kind=" + kind + (isOnlyDeleted ? "&deleted=true" : "");
            long count = 0;
            JsonNode page = delete(first).json();
            while (true) {
                count += page.path("released").asLong();
                changed += page.path("changed").asLong();
                if (!page.path("more").asBoolean()) {
                    return count;
                }
                page = delete(first + "&after="
                                + Percent.encode(page.path("next").asText()))
                        .json();
            }
        }
    }
}
