package dev.parley.http.cli.hook;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley hook}: manages the webhooks to which the cluster posts events. */
public final class HookCommands {
    private HookCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "hook",
                "Manages webhooks, which post events to a chat service or another URL.",
                new Put(),
                new ListHooks(),
                new Show(),
                new SendTestMessage(),
                new Delete());
    }

    private static String target(String id) {
        return "/v1/hooks/" + Percent.encodeName(id);
    }

    @Command(
            name = "put",
            aliases = "set",
            description = "Creates or replaces a hook, and warns if it cannot be called.")
    static final class Put extends ChangingCommand {
        @Parameters(paramLabel = "<hook>", description = "The name of the hook.")
        String id = "";

        @Option(
                names = "--url",
                required = true,
                converter = OneLine.class,
                paramLabel = "<url>",
                description = "Post events to this URL. Its host must be listed in the nodes' hooks.hosts setting.")
        String url = "";

        @Option(
                names = {"--event", "--events"},
                converter = OneLine.class,
                paramLabel = "<event>",
                description = "The events to post, separated by commas. Default: all events that match"
                        + " --env or --prefix, or all events except config_changed if neither flag is" + " set.")
        List<String> events = new ArrayList<>();

        @Option(
                names = "--env",
                converter = OneLine.class,
                split = ",",
                paramLabel = "<environment>",
                description =
                        "Post only events about the configuration of these environments, including their base layers.")
        List<String> profiles = new ArrayList<>();

        @Option(
                names = "--prefix",
                converter = OneLine.class,
                paramLabel = "<prefix>",
                description = "Post only events about configuration paths with this prefix.")
        String prefix = "";

        @Option(
                names = "--priority",
                paramLabel = "<number>",
                description = "The hook's priority, from 0 to 1000. Hooks with a higher priority are called first."
                        + " Default: 0.")
        int priority;

        @Option(
                names = "--format",
                converter = OneLine.class,
                paramLabel = "<format>",
                description = "The body that the receiver expects: slack, mattermost, teams, google-chat, discord, or"
                        + " json for the whole event. Default: the chat that the URL belongs to, or else json.")
        String format = "";

        @Option(
                names = "--console-url",
                converter = OneLine.class,
                paramLabel = "<url>",
                description = "The cluster's address as browsers reach it, for the links in chat messages. Default:"
                        + " an issuer's console URL, or else the URL of a node.")
        String consoleUrl = "";

        @Override
        public void run() {
            ObjectNode body = Endpoint.JSON.createObjectNode().put("url", url).put("priority", priority);
            body.put("event", events.isEmpty() ? "*" : String.join(",", events));
            profiles.forEach(profile -> body.withArrayProperty("profiles").add(profile));
            if (!prefix.isEmpty()) {
                body.put("prefix", prefix);
            }
            if (!format.isEmpty()) {
                body.put("format", format);
            }
            if (!consoleUrl.isEmpty()) {
                body.put("console_url", consoleUrl);
            }
            NodeAnswer saved = put(target(id), body);
            ObjectNode result = Endpoint.JSON.createObjectNode();
            saved.json().forEachEntry(result::set);
            if (result.has("warning")) {
                warn(result, result.remove("warning").asString(""));
            }
            try {
                JsonNode silence = get(target(id)).json().path("silent");
                if (silence.isString()) {
                    warn(result, "the hook will not be called. " + silence.asString(""));
                }
            } catch (CommandFailure failure) {
                warn(result, "the hook was saved, but could not be checked: " + failure.getMessage());
            }
            print(result, "hook " + id);
        }
    }

    @Command(name = "list", aliases = "ls", description = "Lists the hooks with the results of their last calls.")
    static final class ListHooks extends AskingCommand {
        @Override
        public void run() {
            NodeAnswer answer = get("/v1/hooks");
            if (form.isJson()) {
                terminal.out().println(answer.text());
            } else {
                // The columns omit the URL, which for most chats is a secret.
                print(
                        answer.json()
                                .path("hooks")
                                .valueStream()
                                .map(ListHooks::row)
                                .toList(),
                        ColumnListing.of("id", "event", "profiles", "prefix", "result"));
                for (JsonNode hook : answer.json().path("hooks")) {
                    if (hook.has("warning")) {
                        note("warning: hook " + hook.path("id").asString("") + ": "
                                + hook.path("warning").asString(""));
                    }
                }
            }
        }

        private static JsonNode row(JsonNode hook) {
            ObjectNode row = Endpoint.JSON.createObjectNode();
            hook.forEachEntry(row::set);
            return row.put("result", result(hook));
        }

        private static String result(JsonNode hook) {
            JsonNode last = hook.path("last_result");
            long count = hook.path("missed_events").asLong(0);
            String missed = "missed " + count + (count == 1 ? " event" : " events");
            String andMissed = count == 0 ? "" : "; " + missed;
            if (hook.has("silent")) {
                return "blocked: " + hook.path("silent").asString("") + andMissed;
            }
            if (last.has("error")) {
                return "failed: " + last.path("error").asString("") + andMissed;
            }
            if (count > 0) {
                return missed + ", most recently at "
                        + hook.path("last_missed_at").asString("");
            }
            return last.isMissingNode()
                    ? "no result yet"
                    : "delivered at " + last.path("at").asString("");
        }
    }

    @Command(name = "show", aliases = "get", description = "Shows a hook with its URL and the result of its last call.")
    static final class Show extends AskingCommand {
        @Parameters(paramLabel = "<hook>", description = "The name of the hook.")
        String id = "";

        @Override
        public void run() {
            print(get(target(id)));
        }
    }

    @Command(name = "test", description = "Sends a test message to a hook and shows what the receiver answered.")
    static final class SendTestMessage extends AskingCommand {
        @Parameters(paramLabel = "<hook>", description = "The name of the hook.")
        String id = "";

        @Override
        public void run() {
            JsonNode hook = readIfAllowed();
            ObjectNode result = Endpoint.JSON.createObjectNode();
            post(target(id) + ":test").json().forEachEntry(result::set);
            if (hook.has("warning")) {
                warn(result, hook.path("warning").asString(""));
            }
            if (!result.path("delivered").asBoolean(false)) {
                String body = result.path("body").asString("");
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "node " + result.path("node").asString("") + " could not deliver the test message: "
                                + result.path("error").asString("") + (body.isEmpty() ? "" : ": " + body));
            }
            if (hook.has("silent")) {
                warn(
                        result,
                        "the hook will not be called for events. "
                                + hook.path("silent").asString(""));
            }
            print(result, "the receiver accepted the test message with HTTP " + result.path("status"));
        }

        /** The hook only supplies warnings. If it cannot be read, the test itself reports any cause that matters. */
        private JsonNode readIfAllowed() {
            try {
                return get(target(id)).json();
            } catch (CommandFailure unreadable) {
                return Endpoint.JSON.missingNode();
            }
        }
    }

    @Command(
            name = "delete",
            aliases = {"remove", "rm", "del"},
            description = "Deletes a hook and discards its undelivered events.")
    static final class Delete extends AskingCommand {
        @Parameters(paramLabel = "<hook>", description = "The name of the hook.")
        String id = "";

        @Override
        public void run() {
            delete(target(id));
            print(Endpoint.JSON.createObjectNode().put("removed", id), "removed " + id);
        }
    }
}
