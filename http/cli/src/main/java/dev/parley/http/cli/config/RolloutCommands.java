package dev.parley.http.cli.config;

import dev.parley.http.cli.config.protection.ReviewText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.EmergencyOption;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.RolloutStates;
import dev.parley.http.cli.shared.client.Targets;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.client.UntriedOption;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.message.Percent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config rollout}: changes that reach the clients in stages. */
final class RolloutCommands {
    private static final String URL = "/v1/config-rollouts";
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** A watch outlasts an election or the restart of its only node, and ends if the cluster stays away for longer. */
    private static final Duration OUTAGE_MAX = Duration.ofSeconds(30);

    private RolloutCommands() {}

    static CommandLine rollout() {
        return CommandGroup.of(
                "rollout",
                "Rolls out a change in stages, and reverts it if instances reject it.",
                new Start(),
                new Rollouts(),
                new Show(),
                new Watch(),
                CommandGroup.named("pause", "Pauses a roll-out at its current stage.", new Steer("pause")),
                CommandGroup.named("continue", "Resumes a paused roll-out.", new Continue()),
                CommandGroup.named(
                        "finish",
                        "Skips the remaining stages of a roll-out, and gives the change to all instances now.",
                        new Advance("finish")),
                CommandGroup.named(
                        "abort",
                        "Aborts a roll-out, and reverts all instances to the previous values.",
                        new Steer("abort")));
    }

    /** What a person reads of it at a glance. */
    private static String line(JsonNode rollout, boolean withTime) {
        JsonNode clients = rollout.path("clients");
        String left = rollout.path("stage_left").asString("");
        String reason = rollout.path("reason").asString("");
        String paths = rollout.path("paths").isEmpty()
                ? ""
                : " " + Fields.paths(rollout.path("paths")).phrase(values -> String.join(" ", values));
        return rollout.path("id").asString("") + "  " + rollout.path("state").asString("") + "  stage "
                + rollout.path("stage") + "/" + rollout.path("stages").size()
                + (withTime && !left.isEmpty() ? ", " + left + " left" : "") + "  read " + clients.path("read")
                + ", applied " + clients.path("applied") + ", rejected " + clients.path("rejected") + ", silent "
                + clients.path("silent") + countIfAny(clients, "left") + countIfAny(clients, "vanished") + " " + paths
                + (reason.isEmpty() ? "" : "  (" + reason + ")");
    }

    /** How to go on, if the roll-out has paused for lack of a canary. */
    private static List<String> advice(JsonNode rollout) {
        String id = rollout.path("id").asString("");
        return switch (rollout.path("cause").asString("")) {
            case "untried" -> Targets.of(rollout).pauseAdvice(id);
            case "restart" -> List.of("the roll-out resumes by itself when an instance has started with the value");
            case "departures" ->
                List.of(
                        "if the logs of these instances show no crash, run: parley config rollout continue " + id,
                        "if a target has only short-lived instances, add --untried with its name");
            default -> List.of();
        };
    }

    private static String countIfAny(JsonNode clients, String status) {
        return clients.path(status).asLong(0) == 0 ? "" : ", " + status + " " + clients.path(status);
    }

    @Command(
            name = "start",
            description =
                    "Starts a roll-out of a new value for one path, and prints the roll-out's id. Requires at least one"
                            + " --stage, unless a protection has default stages.")
    static final class Start extends ChangingCommand {
        @Mixin
        ChangeOptions change = ChangeOptions.alwaysStaged();

        @Mixin
        UnsealOption unseal = new UnsealOption();

        @Mixin
        Confirmation confirmation = new Confirmation();

        @Option(names = "--string", description = "Store the value as a string, so that it needs no JSON quotes.")
        boolean isString;

        @Option(
                names = "--comment",
                converter = FreeText.class,
                paramLabel = "<text>",
                description = "The reason for the change, which is recorded in the history.")
        String comment = "";

        @Parameters(index = "0", paramLabel = "<path>", description = "The configuration path to change.")
        String path = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "<json>",
                description = "The new value as JSON, or - for standard input. Default: standard input.")
        String json = "";

        @Override
        public void run() {
            change.isStaged(); // reports malformed stages before standard input is read
            byte[] value = isString ? TypedText.asJson(this, 1, json) : TypedText.json(this, 1, json);
            var entry = new EntryChange(this, change, path, Sealing.offered(this, terminal, confirmation, path, value));
            change.printResult(
                    this,
                    entry.make(
                            unseal,
                            -1,
                            (preview, question) -> confirmation.require(terminal, preview, question),
                            () -> start(entry)));
        }

        private NodeAnswer start(EntryChange entry) {
            ObjectNode body = change.body(entry.release(), comment);
            return unseal.send(change.url(), attempt -> change.send(attempt, url -> post(url, body)));
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists the roll-outs, newest first.")
    static final class Rollouts extends AskingCommand {
        @Override
        public void run() {
            Listing rollouts = Listing.table(
                    item -> line(item, true),
                    "id",
                    "state",
                    "stage",
                    "stage_left",
                    "clients.read",
                    "clients.applied",
                    "clients.rejected",
                    "clients.silent",
                    "shown.paths",
                    "reason");
            JsonNode items = get(URL).json().path("items");
            if (!form.isJson()) {
                items.forEach(item -> ((ObjectNode) item)
                        .putObject("shown")
                        .put("paths", Fields.paths(item.path("paths")).phrase(values -> String.join(", ", values))));
            }
            print(items, rollouts);
        }
    }

    private static NodeAnswer askAbout(AskingCommand command, String id, Supplier<NodeAnswer> request) {
        try {
            return request.get();
        } catch (CommandFailure failure) {
            throw ReviewCommands.explainMistakenId(command, id, failure)
                    .map(failure::withAdvice)
                    .orElse(failure);
        }
    }

    @Command(
            name = "show",
            description = "Shows a roll-out, its targets, and the status of each instance that has read the new value.")
    static final class Show extends AskingCommand {
        /** A node lists no more, and has no further pages. */
        private static final int REPORTS_MAX = 1000;

        @Parameters(paramLabel = "<id>", description = "The id of the roll-out.")
        String id = "";

        @Override
        public void run() {
            NodeAnswer answer =
                    askAbout(this, id, () -> get(URL + "/" + Percent.encodeName(id) + "?limit=" + REPORTS_MAX));
            JsonNode rollout = answer.json();
            List<String> lines = new ArrayList<>(List.of(line(rollout, true)));
            JsonNode state = rollout.path("state");
            if (RolloutStates.isReverted(state)) {
                lines.add("  the change was reverted");
            }
            ReviewText.authorization(rollout).ifPresent(words -> lines.add("  " + words));
            if (rollout.has("healthy")) {
                JsonNode health = rollout.path("health");
                lines.add("  health query " + rollout.path("healthy").asString("") + "  "
                        + health.path("status").asString("")
                        + (health.has("reason") ? ": " + health.path("reason").asString("") : ""));
            }
            Targets.of(rollout).lines(!RolloutStates.isUnderWay(state)).forEach(line -> lines.add("  " + line));
            for (JsonNode report : rollout.path("reports")) {
                lines.add("  " + report.path("client").asString("") + "  "
                        + report.path("status").asString(""));
            }
            lines.addAll(advice(rollout));
            print(answer, lines);
            if (rollout.path("reports").size() == REPORTS_MAX) {
                note("only the first " + REPORTS_MAX + " instances are listed; parley config instances lists all");
            }
        }
    }

    @Command(
            name = "watch",
            description =
                    "Prints the progress of a roll-out until it ends. Exits with 1 if the change was reverted, and"
                            + " with 69 or 75 if the outcome is unknown.")
    static final class Watch extends AskingCommand {
        @Parameters(paramLabel = "<id>", description = "The id of the roll-out.")
        String id = "";

        @Override
        public void run() {
            String shown = "";
            while (true) {
                NodeAnswer answer = look(shown.isEmpty() ? Duration.ZERO : OUTAGE_MAX);
                JsonNode rollout = answer.json();
                String line = line(rollout, false);
                if (!line.equals(shown)) {
                    print(answer, line);
                    terminal.out().flush();
                    advice(rollout).forEach(this::note);
                    shown = line;
                }
                if (RolloutStates.isFinished(rollout.path("state"))) {
                    return;
                }
                if (!RolloutStates.isUnderWay(rollout.path("state"))) {
                    throw new CommandFailure(
                            ExitCode.FAILED, "the roll-out did not finish, and its change was reverted");
                }
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
        }

        private NodeAnswer look(Duration outageMax) {
            long began = System.nanoTime();
            while (true) {
                try {
                    NodeAnswer answer = get(URL + "/" + Percent.encodeName(id));
                    if (!answer.json().has("state")) {
                        throw new CommandFailure(
                                ExitCode.FAILED,
                                "the response is not a roll-out; check that the endpoint is a Parley node");
                    }
                    return answer;
                } catch (CommandFailure failure) {
                    if (!FailureMessages.isTemporary(failure) || System.nanoTime() - began >= outageMax.toNanos()) {
                        throw withoutOutcome(failure);
                    }
                    LockSupport.parkNanos(LOOK_EVERY.toNanos());
                }
            }
        }

        private CommandFailure withoutOutcome(CommandFailure failure) {
            CommandFailure open = failure.asInconclusive().whileAsking("whether roll-out " + id + " has finished");
            if (failure.status() == 404) {
                return open.withAdvice(ReviewCommands.explainMistakenId(this, id, failure)
                        .orElse("To find its id, run: parley config rollout list"));
            }
            return open.withAdvice(
                    "The roll-out goes on without this command. To look again, run: parley config rollout watch " + id);
        }
    }

    @Command
    static class Steer extends AskingCommand {
        private final String wish;

        @Option(
                names = "--comment",
                converter = FreeText.class,
                paramLabel = "<text>",
                description = "The reason for this action, which is recorded with the roll-out.")
        String comment = "";

        @Parameters(paramLabel = "<id>", description = "The id of the roll-out.")
        String id = "";

        Steer(String wish) {
            this.wish = wish;
        }

        @Override
        public void run() {
            String query = comment.isEmpty() ? "" : "?comment=" + Percent.encode(comment);
            NodeAnswer answer = askAbout(this, id, () -> send(URL + "/" + Percent.encodeName(id) + ":" + wish + query));
            print(answer, line(answer.json(), true));
            advice(answer.json()).forEach(this::note);
        }

        NodeAnswer send(String url) {
            return post(url);
        }
    }

    /** Continuing and finishing give the value to more clients, so a protection or a freeze can refuse them. */
    @Command
    static class Advance extends Steer {
        @Mixin
        EmergencyOption emergency = new EmergencyOption();

        Advance(String wish) {
            super(wish);
        }

        @Override
        NodeAnswer send(String url) {
            return emergency.send(url, super::send);
        }
    }

    @Command
    static final class Continue extends Advance {
        @Mixin
        UntriedOption untried = new UntriedOption();

        Continue() {
            super("continue");
        }

        @Override
        NodeAnswer send(String url) {
            return super.send(untried.addTo(url));
        }
    }
}
