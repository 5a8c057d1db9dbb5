package dev.parley.http.cli.access;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.HoldingsRequest;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley user holdings} and {@code parley user release}: what one user holds of the cluster's limits. */
final class HoldingCommands {
    private static final List<String> KINDS = List.of("leases", "tokens", "processes", "hooks", "group-members");

    private HoldingCommands() {}

    @Command(
            name = "holdings",
            description = "Lists what a user holds of the cluster's limits, such as leases, tokens and processes."
                    + " The list includes what deleted users of that name have left.")
    static final class ListHoldings extends AskingCommand {
        @Parameters(paramLabel = "<user>", description = "The name of the user.")
        String user = "";

        @Override
        public void run() {
            NodeAnswer answer = HoldingsRequest.requireKnown(this, user);
            JsonNode listing = answer.json();
            print(answer, "holdings", Listing.table(ListHoldings::line, "kind", "count", "owner", "names"));
            if (listing.path("holdings").valueStream().anyMatch(ListHoldings::isLeases)) {
                report("to see the leases with their keys and locks: parley lease list --owner " + user);
            }
        }

        private static boolean isLeases(JsonNode holding) {
            return holding.path("kind").asString("").equals("leases");
        }

        private static String line(JsonNode holding) {
            return holding.path("kind").asString("") + " "
                    + holding.path("count").asLong(0) + " "
                    + holding.path("owner").asString("");
        }
    }

    @Command(
            name = "release",
            description = "Ends everything of the given kinds that a user holds, including what deleted users of that"
                    + " name have left. Ending a lease deletes its keys and releases its locks. If the command is"
                    + " interrupted, run it again. To end your own tokens from a script, you must add --yes.")
    static final class Release extends AskingCommand {
        private static final String OWN_TOKENS = "this ends your own tokens and can lock you out; if no administrator"
                + " can sign in afterwards, run parley admin on a node's machine";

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

        @Mixin
        Confirmation confirmation = new Confirmation();

        private long changed;

        @Override
        public void run() {
            for (String kind : kinds) {
                if (!KINDS.contains(kind)) {
                    throw usageError("<kind> must be one of " + String.join(", ", KINDS) + ", but was " + kind
                            + (kind.matches("locks?") ? "; to free the user's locks, release leases" : ""));
                }
            }
            confirm(HoldingsRequest.requireKnown(this, user).json());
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

        private void confirm(JsonNode listing) {
            List<JsonNode> ending = listing.path("holdings")
                    .valueStream()
                    .filter(holding -> kinds.contains(holding.path("kind").asString("")))
                    .filter(holding -> !isOnlyDeleted
                            || !holding.path("owner").asString("").equals(user))
                    .toList();
            if (ending.isEmpty()) {
                return;
            }
            List<String> preview =
                    new ArrayList<>(ending.stream().map(Release::describe).toList());
            boolean endsTokens = ending.stream()
                    .anyMatch(holding -> holding.path("kind").asString("").equals("tokens"));
            if (endsTokens && get("/v1/access").json().path("user").asString("").equals(user)) {
                confirmation.refuseUnattended(terminal, OWN_TOKENS);
                preview.add("warning: " + OWN_TOKENS);
            }
            long count = ending.stream()
                    .mapToLong(holding -> holding.path("count").asLong(0))
                    .sum();
            confirmation.require(terminal, () -> preview, "End " + count + (count == 1 ? " item?" : " items?"));
        }

        private static String describe(JsonNode holding) {
            String kind = holding.path("kind").asString("");
            return kind + " of " + holding.path("owner").asString("") + ": "
                    + holding.path("count").asLong(0)
                    + (kind.equals("leases") ? " (their keys are deleted, and their locks are released)" : "");
        }

        private long release(String kind) {
            String first = HoldingsRequest.path(user) + "?kind=" + kind + (isOnlyDeleted ? "&deleted=true" : "");
            long count = 0;
            JsonNode page = delete(first).json();
            while (true) {
                count += page.path("released").asLong(0);
                changed += page.path("changed").asLong(0);
                if (!page.path("more").asBoolean(false)) {
                    return count;
                }
                page = delete(first + "&after="
                                + Percent.encode(page.path("next").asString("")))
                        .json();
            }
        }
    }
}
