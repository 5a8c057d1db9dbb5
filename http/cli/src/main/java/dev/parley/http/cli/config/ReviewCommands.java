package dev.parley.http.cli.config;

import dev.parley.http.cli.config.files.Obstacle;
import dev.parley.http.cli.config.protection.ReviewText;
import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.StrictOption;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
        return REVIEWS + "/" + Percent.encodeName(id);
    }

    /** People often give a command for roll-outs the id of the review that started the roll-out. */
    static Optional<String> explainMistakenId(AskingCommand command, String id, CommandFailure failure) {
        if (!failure.type().equals("no-such-rollout")) {
            return Optional.empty();
        }
        try {
            return Optional.of("That is the id of a review: "
                    + ReviewText.status(command.get(path(id)).json()));
        } catch (CommandFailure noReview) {
            return Optional.empty();
        }
    }

    /** Empty if the review is closed, if the user may not read its values, or if the node is too busy to plan it. */
    private static Optional<ChangePlan> plan(AskingCommand command, String id) {
        ObjectNode intent = Endpoint.JSON.createObjectNode().put("review", id);
        try {
            return Optional.of(ChangePlan.request(command, intent));
        } catch (CommandFailure failure) {
            if (failure.status() == 0 && failure.exitCode() == ExitCode.UNAVAILABLE) {
                throw failure;
            }
            if (failure.status() / 100 != 4) {
                command.note("warning: cannot show the effect on services: " + failure.getMessage());
            }
            return Optional.empty();
        }
    }

    private static List<String> effect(ChangePlan plan) {
        return Stream.of(
                        plan.effectLines().stream(),
                        plan.effect().obstacles().stream().map(Obstacle::sentence),
                        warnings(plan))
                .flatMap(lines -> lines)
                .toList();
    }

    private static Stream<String> warnings(ChangePlan plan) {
        return plan.warnings().stream().map(warning -> "warning: " + warning);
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
                    "Shows a review, with the old and new values, what each affected service gets, any roll-out stages, and the untried targets that an approval accepts.")
    static final class Show extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the review.")
        String id = "";

        @Override
        public void run() {
            NodeAnswer review = get(path(id));
            boolean hasEffect = !form.isJson()
                    && !review.json().path("changes").isEmpty()
                    && List.of("open", "outdated", "submitted")
                            .contains(review.json().path("state").asString(""));
            List<String> effect =
                    hasEffect ? plan(this, id).map(ReviewCommands::effect).orElse(List.of()) : List.of();
            print(review, ReviewText.details(review.json(), effect));
        }
    }

    @Command(
            name = "approve",
            description = "Approves a review. The last required approval makes the change or starts its roll-out.")
    static final class Approve extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the review.")
        String id = "";

        @Mixin
        Confirmation confirmation = new Confirmation();

        @Mixin
        StrictOption strict = new StrictOption();

        @Override
        public void run() {
            Optional<ChangePlan> plan = strict.isGiven() ? checkedPlan() : plan(this, id);
            plan.filter(ChangePlan::isDestructive)
                    .ifPresent(shown -> confirmation.require(
                            terminal,
                            () -> ReviewText.details(get(path(id)).json(), effect(shown)),
                            "Approve this review?"));
            NodeAnswer review = post(path(id) + ":approve");
            plan.stream().flatMap(ReviewCommands::warnings).forEach(this::note);
            print(review, ReviewText.status(review.json()));
        }

        /** A review of nothing but schemas changes no entry, so there is nothing to check. */
        private Optional<ChangePlan> checkedPlan() {
            if (get(path(id)).json().path("changes").isEmpty()) {
                return Optional.empty();
            }
            ChangePlan plan =
                    ChangePlan.request(this, Endpoint.JSON.createObjectNode().put("review", id));
            strict.check(plan.json());
            return Optional.of(plan);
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
            String query = comment.isEmpty() ? "" : "?comment=" + Percent.encode(comment);
            NodeAnswer review = post(path(id) + ":reject" + query);
            print(review, ReviewText.status(review.json()));
        }
    }
}
