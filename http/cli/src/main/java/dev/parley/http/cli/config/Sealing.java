package dev.parley.http.cli.config;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.layer.Ambiguities;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PlainPasswords;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.config.files.OpenedSecrets;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.ChangingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.PasswordRefusal;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.Confirmation;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** What {@code config seal} and {@code config set --secret} share: reading a secret, and having a node seal it. */
final class Sealing {
    private Sealing() {}

    /** Reads standard input as text. A secret is never an argument, where other users could see it. */
    private static String readSecret(Terminal terminal) {
        String secret = TypedText.decode(terminal.readAll("the secret"));
        if (secret.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "standard input is empty, so there is no secret to seal");
        }
        if (Bytes.utf8(secret).size() > SealedText.SECRET_BYTES_MAX) {
            throw new CommandFailure(
                    ExitCode.USAGE, "a secret must have at most " + SealedText.SECRET_BYTES_MAX + " bytes");
        }
        return secret;
    }

    /** @return the node's response, with the sealed text in the field {@code sealed} */
    static NodeAnswer seal(AskingCommand command, Terminal terminal, String layer) {
        if (!LayerNames.isLayer(layer)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "a secret must be stored in a layer, <service>/<environment>/, such as orders/prod/");
        }
        String secret = readSecret(terminal);
        // A sealed text that is piped in from "config get" has the quotes of JSON.
        NodeAnswer answer = SealedText.isSealed(secret)
                ? reseal(command, layer, secret.strip().replaceAll("^\"|\"$", ""))
                : command.post(
                        "/v1/config-seals",
                        Endpoint.JSON.createObjectNode().put("layer", layer).put("value", secret));
        if (!command.get("/v1/access").json().path("mode").asString("").equals("enforce")) {
            terminal.err()
                    .println(
                            "warning: this cluster does not enforce access control, so anyone who can reach it can open the secret");
        }
        return answer;
    }

    /** Returns the JSON value with its passwords sealed if it has any and a user at a terminal agrees, and otherwise as it is. */
    static byte[] offered(
            ChangingCommand command, Terminal terminal, Confirmation confirmation, String path, byte[] value) {
        Optional<LayerPath> parts = LayerPath.of(path);
        if (parts.isEmpty() || command.allow.allows(Doubt.PLAIN_PASSWORD) || terminal.inKind() != StreamKind.TERMINAL) {
            return value;
        }
        JsonNode json = EntryChange.parse(path, value);
        if (PlainPasswords.in(path, json).isEmpty()
                || !confirmation.accepts(terminal, PasswordRefusal.offer(List.of(path)))) {
            return value;
        }
        JsonNode sealed = PlainPasswords.replace(
                path,
                json,
                leaf -> OpenedSecrets.sealed(
                        command, parts.get().layer(), leaf.value().asString("")));
        return Bytes.utf8(sealed.toString()).toArray();
    }

    /** Has a node seal a sealed text with its current key. The secret never reaches this process. */
    static NodeAnswer reseal(AskingCommand command, String layer, String sealed) {
        return command.post(
                "/v1/config-seals",
                Endpoint.JSON.createObjectNode().put("layer", layer).put("sealed", sealed));
    }

    /** The entries of a layer by their relative paths. */
    static JsonNode entries(AskingCommand command, String layer) {
        return command.get("/v1/config?relative=true&prefix=" + Percent.encode(layer))
                .json();
    }

    /** Whether another entry gives a variable of this entry another value, as {@code keys/a.b} can for {@code keys/a-b}. */
    static boolean sharesVariable(JsonNode entries, String entry) {
        Map<String, JsonNode> values =
                entries.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return Ambiguities.hasRival(new ConfigLayer("", Map.of()).with(values), entry);
    }

    /** Finds another entry that defines a name of this entry, as {@code db.password} does for {@code db/password}. */
    static Optional<String> overlapping(JsonNode entries, String entry) {
        JsonNode value = entries.optional(entry).orElse(NullNode.getInstance());
        var names = new SpellingIndex<>(Scalar.allIn(entry, value), Scalar::name);
        return entries.propertyStream()
                .filter(other -> !other.getKey().equals(entry))
                .filter(other -> Scalar.allIn(other.getKey(), other.getValue()).stream()
                        .anyMatch(scalar -> !names.named(scalar.name()).isEmpty()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
