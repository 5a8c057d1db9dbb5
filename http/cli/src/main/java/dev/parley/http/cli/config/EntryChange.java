package dev.parley.http.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.parley.http.cli.config.release.ChangePlan;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangeOptions;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.store.data.LayerPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A new value for one path, as {@code set} and {@code rollout start} take it, together with the node's plan for storing it. */
final class EntryChange {
    private final AskingCommand command;
    private final String path;
    private final byte[] value;
    private final JsonNode json;
    private Optional<ChangePlan> plan = Optional.empty();

    EntryChange(AskingCommand command, String path, byte[] value) {
        this.command = command;
        this.path = path;
        this.value = value.clone();
        this.json = SharedJson.read(value);
    }

    /**
     * Has the node plan the change, shows its warnings, and asks a user at a terminal before a secret is lost.
     *
     * @param ifRevision the revision that the entry must have; negative for any
     */
    void plan(UnsealOption unseal, long ifRevision, Consumer<Supplier<String>> confirm) {
        if (json.isMissingNode() || LayerPath.of(path).isEmpty()) {
            return;
        }
        ObjectNode intent = Endpoint.JSON.createObjectNode();
        ObjectNode set = intent.putObject("set").put("path", path).set("value", json);
        if (ifRevision >= 0) {
            set.put("if_revision", ifRevision);
        }
        plan = ChangePlan.requestIfSupported(url -> unseal.send(url, attempt -> command.post(attempt, intent)));
        plan.ifPresent(shown -> {
            shown.warnings().forEach(warning -> command.note("warning: " + warning));
            if (shown.isDestructive()) {
                confirm.accept(() -> shown.text(List.of()) + "\nMake this change?");
            }
        });
    }

    /** Whether other spellings change too, so that the change needs a release of several entries. */
    boolean hasFollowers() {
        return plan.filter(planned -> planned.release().path("changes").size() > 1)
                .isPresent();
    }

    /** @throws CommandFailure if the value is not JSON */
    ObjectNode release() {
        if (hasFollowers()) {
            return plan.orElseThrow().release();
        }
        ObjectNode release = Endpoint.JSON.createObjectNode();
        try {
            release.putArray("changes").add(ChangeOptions.entry(path, value));
        } catch (CommandFailure malformed) {
            throw explained(malformed);
        }
        return release;
    }

    /** Gives the response to a release the members that the response to a single entry has. */
    ObjectNode asResponseForEntry(JsonNode response) {
        ObjectNode result = Endpoint.JSON.createObjectNode().put("path", path).set("value", json);
        result.setAll((ObjectNode) response);
        return plan.map(planned ->
                        result.<ObjectNode>set("warnings", planned.json().path("warnings")))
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
        return TextNode.valueOf(text).toString().getBytes(StandardCharsets.UTF_8);
    }
}
