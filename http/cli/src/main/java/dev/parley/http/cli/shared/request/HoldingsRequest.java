package dev.parley.http.cli.shared.request;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.message.Percent;
import tools.jackson.databind.JsonNode;

/** Asks what a user holds of the cluster's limits. */
public final class HoldingsRequest {
    private HoldingsRequest() {}

    public static String path(String user) {
        return "/v1/access/users/" + Percent.encodeName(user) + "/holdings";
    }

    /** @throws CommandFailure for an unknown name, which would otherwise look like a user who holds nothing */
    public static NodeAnswer requireKnown(AskingCommand command, String user) {
        NodeAnswer answer = command.get(path(user));
        JsonNode listing = answer.json();
        if (!listing.path("exists").asBoolean(false) && listing.path("holdings").isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "there is no user " + user + ", and no deleted user of that name holds anything");
        }
        return answer;
    }
}
