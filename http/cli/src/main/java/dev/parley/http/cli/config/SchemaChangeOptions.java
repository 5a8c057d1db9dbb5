package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.EmergencyOption;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that decide how a change to the schema of a prefix takes effect: at once, after a review, or as an emergency. */
final class SchemaChangeOptions {

    @Option(
            names = "--review",
            description = "Request approval instead of making the change, and print the id of the review.")
    private boolean isReview;

    @Mixin
    private EmergencyOption emergency = new EmergencyOption();

    boolean isReview() {
        if (isReview && emergency.isGiven()) {
            throw new CommandFailure(ExitCode.USAGE, "--review and --emergency cannot be combined");
        }
        return isReview;
    }

    /** @param edit an item of a review's {@code schemas} */
    void requestReview(AskingCommand command, ObjectNode edit) {
        ObjectNode body = Endpoint.JSON.createObjectNode();
        body.putArray("schemas").add(edit);
        NodeAnswer review = command.post("/v1/config-reviews", body);
        String id = review.json().path("id").asString("");
        command.print(review, id);
        command.note(
                "nothing changes until the review is approved; approvers can read it with: parley config review show "
                        + id);
    }

    /** @param request sends the change to the URL that it is given */
    NodeAnswer send(String url, Function<String, NodeAnswer> request) {
        return emergency.send(url, fullUrl -> {
            try {
                return request.apply(fullUrl);
            } catch (CommandFailure failure) {
                throw failure.type().equals("needs-review")
                        ? failure.withAdvice("To ask for approval, repeat the command with --review.")
                        : failure;
            }
        });
    }
}
