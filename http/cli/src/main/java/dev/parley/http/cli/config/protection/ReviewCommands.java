package dev.parley.http.cli.config.protection;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.FreeText;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config review}: changes that wait for the approval of another user. */
public final class ReviewCommands {
    private static final String REVIEWS = "/v1/config-reviews";

    private ReviewCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "review",
                "Lists, approves and rejects the changes that were requested with --review.",
                new ListReviews(),
                new Show(),
                new Approve(),
                new Reject());
    }

    private static String path(String id) {
        return REVIEWS + "/" + Endpoint.encodeName(id);
    }

    @Command(name = "list", aliases = "ls", description = "Lists the reviews that you may read, newest first.")
    static final class ListReviews extends AskingCommand {
        @Option(names = "--open", description = "List only the reviews that are waiting for approval.")
        boolean isOpenOnly;

        @Override
        public void run() {
            JsonNode reviews =
                    get(REVIEWS + (isOpenOnly ? "?state=open" : "")).json().path("items");
            print(
                    form.isJson() ? reviews : ReviewText.forPeople(reviews),
                    Listing.table(
                            ReviewText::line,
                            "id",
                            "state",
                            "rollout_state",
                            "at",
                            "author",
                            "approved_by",
                            "comment",
                            "changes"));
        }
    }

    @Command(
            name = "show",
            aliases = "get",
            description =
                    "Shows a review, with the old and new values, any roll-out stages, and the untried targets that an approval accepts.")
    static final class Show extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the review.")
        String id = "";

        @Override
        public void run() {
            NodeAnswer review = get(path(id));
            print(review, ReviewText.details(review.json()));
        }
    }

    @Command(
            name = "approve",
            description = "Approves a review. The last required approval makes the change or starts its roll-out.")
    static final class Approve extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the review.")
        String id = "";

        @Override
        public void run() {
            NodeAnswer review = post(path(id) + ":approve");
            print(review, ReviewText.status(review.json()));
        }
    }

    @Command(name = "reject", description = "Rejects a review, or withdraws your own.")
    static final class Reject extends AskingCommand {
        @Option(
                names = "--comment",
                converter = FreeText.class,
                paramLabel = "<text>",
                description = "The reason for the rejection, which is recorded with the review.")
        String comment = "";

        @Parameters(paramLabel = "<id>", description = "The id of the review.")
        String id = "";

        @Override
        public void run() {
            String query = comment.isEmpty() ? "" : "?comment=" + Endpoint.encode(comment);
            NodeAnswer review = post(path(id) + ":reject" + query);
            print(review, ReviewText.status(review.json()));
        }
    }
}
