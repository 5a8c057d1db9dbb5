package dev.parley.http.cli.config;

import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NodeWarnings;
import dev.parley.http.cli.shared.client.PasswordRefusal;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.data.LayerPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** A new value for one path, as {@code set} and {@code rollout start} take it, together with the node's plan for storing it. */
final class EntryChange {
    /** One of the concurrent writers wins each round, so this many of them all succeed. */
    private static final int ATTEMPTS_MAX = 20;

    private final ChangingCommand command;
    private final ChangeOptions options;
    private final String path;
    private final byte[] value;
    private final JsonNode json;
    private Optional<ChangePlan> plan = Optional.empty();

    /** The release that changes the stored list, if the path names one of its elements. */
    private Optional<ObjectNode> listRelease = Optional.empty();

    EntryChange(ChangingCommand command, ChangeOptions options, String path, byte[] value) {
        this.command = command;
        this.options = options;
        this.path = path;
        this.value = value.clone();
        this.json = parse(path, value);
    }

    /** A missing node unless the text is exactly one JSON value. */
    static JsonNode parse(String path, byte[] value) {
        try {
            return ChangeOptions.entry(path, value).path("value");
        } catch (CommandFailure malformed) {
            return MissingNode.getInstance();
        }
    }

    /**
     * Plans the change and sends it, and does both again if another change has come between the two.
     *
     * @param ifRevision the revision that the entry must have; negative for any
     * @param send makes the change as it is planned at that moment
     */
    NodeAnswer make(
            UnsealOption unseal,
            long ifRevision,
            BiConsumer<Supplier<List<String>>, String> confirm,
            Supplier<NodeAnswer> send) {
        for (int attempt = 1; ; attempt++) {
            try {
                plan(unseal, ifRevision, confirm);
                NodeAnswer answer = send.get();
                NodeWarnings.inBody(answer.json()).forEach(command::warn);
                return answer;
            } catch (CommandFailure failure) {
                if (failure.problem().has("allow") && !UnsealOption.isRefusal(failure)) {
                    throw PasswordRefusal.advised(
                            failure,
                            "To seal a password, pass it on standard input to parley config set --secret, or to parley config seal.");
                }
                if (failure.status() != 412 || ifRevision >= 0 || attempt == ATTEMPTS_MAX) {
                    throw failure;
                }
            }
        }
    }

    /** Has the node plan the change, shows its warnings, and asks a user at a terminal before a secret is lost. */
    private void plan(UnsealOption unseal, long ifRevision, BiConsumer<Supplier<List<String>>, String> confirm) {
        if (json.isMissingNode()
                || (LayerPath.of(path).isEmpty() && !options.strict().isGiven())) {
            return;
        }
        listRelease = new StoredList(command, path).releaseWith(json, ifRevision);
        ObjectNode intent = listRelease.orElseGet(() -> intent(ifRevision));
        ChangePlan shown = ChangePlan.request(url -> unseal.send(url, attempt -> command.post(attempt, intent)));
        plan = Optional.of(shown);
        options.strict().check(shown.json());
        shown.warnings().forEach(command::warn);
        if (shown.isDestructive()) {
            confirm.accept(() -> shown.describe(List.of()), "Make this change?");
        }
    }

    private ObjectNode intent(long ifRevision) {
        ObjectNode intent = Endpoint.JSON.createObjectNode();
        ObjectNode set = intent.putObject("set").put("path", path).set("value", json);
        if (ifRevision >= 0) {
            set.put("if_revision", ifRevision);
        }
        return intent;
    }

    /** Whether other entries than the path change, so that the release carries the path's condition in its body. */
    boolean changesOtherEntries() {
        return listRelease.isPresent() || hasFollowers();
    }

    private boolean hasFollowers() {
        return plan.filter(planned -> planned.release().path("changes").size() > 1)
                .isPresent();
    }

    /** @throws CommandFailure if the value is not JSON */
    ObjectNode release() {
        ObjectNode release = listRelease
                .map(ObjectNode::deepCopy)
                .orElseGet(() -> hasFollowers() ? plan.orElseThrow().release() : releaseOfPath());
        return options.guard(release, ChangePlan.jsonOf(plan));
    }

    private ObjectNode releaseOfPath() {
        ObjectNode release = Endpoint.JSON.createObjectNode();
        try {
            release.putArray("changes").add(ChangeOptions.entry(path, value));
        } catch (CommandFailure malformed) {
            throw explained(malformed);
        }
        return release;
    }

    /** What applications get from the change, in a line or two. */
    List<String> effect() {
        return plan.map(ChangePlan::briefEffect).orElse(List.of());
    }

    /** Gives the response to a release the members that the response to a single entry has. */
    ObjectNode asResponseForEntry(JsonNode response) {
        ObjectNode result = Endpoint.JSON.createObjectNode().put("path", path).set("value", json);
        result.setAll((ObjectNode) response);
        return plan.map(planned -> result.set("warnings", planned.json().path("warnings")))
                .orElse(result);
    }

    /** A shell removes the quotes of {@code "15s"}, so the refusal of such a value says how to store it as text. */
    CommandFailure explained(CommandFailure refusal) {
        String text = new String(value, StandardCharsets.UTF_8).strip();
        boolean lacksOnlyQuotes = !text.isEmpty()
                && json.isMissingNode()
                && text.chars().noneMatch(unit -> unit < ' ' || "\"'\\{}[]".indexOf(unit) >= 0);
        return lacksOnlyQuotes
                ? refusal.withMessage("the value must be JSON; to store a string, add --string or write '\"" + text
                        + "\"'; nothing was changed")
                : refusal;
    }

    static byte[] quoted(String text) {
        return StringNode.valueOf(text).toString().getBytes(StandardCharsets.UTF_8);
    }
}
