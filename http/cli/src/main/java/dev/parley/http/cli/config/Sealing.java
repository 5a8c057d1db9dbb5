package dev.parley.http.cli.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.client.NodeAnswer;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.Terminal;
import dev.parley.store.data.Bytes;

/** What {@code config seal} and {@code config set --secret} share: reading a secret, and having a node seal it. */
final class Sealing {
    private Sealing() {}

    /** Reads standard input as text, without one final line end. A secret is never an argument, where other users could see it. */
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
                    ExitCode.USAGE, "a secret belongs to a layer, <application>/<profile>/, such as orders/prod/");
        }
        ObjectNode body = Endpoint.JSON.createObjectNode().put("layer", layer).put("value", readSecret(terminal));
        NodeAnswer answer = command.post("/v1/config-seals", body);
        if (!command.get("/v1/access").json().path("mode").asText().equals("enforce")) {
            terminal.err()
                    .println(
                            "warning: this cluster does not enforce access control, so anyone who can reach it can open the secret");
        }
        return answer;
    }
}
