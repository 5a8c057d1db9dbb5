package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.OneLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code parley config seal}: turns a secret into text that can be committed to a repository. */
@Command(
        name = "seal",
        description = "Encrypts a secret for use in a configuration file. Reads the secret from standard"
                + " input, seals it for one layer, and prints the sealed text. Nothing is stored.")
public final class ConfigSealCommand extends AskingCommand {
    @Parameters(
            converter = OneLine.class,
            paramLabel = "<layer>",
            description = "The layer that will hold the secret, such as orders/prod/.")
    String layer = "";

    @Override
    public void run() {
        NodeAnswer answer = Sealing.seal(this, terminal, layer.endsWith("/") ? layer : layer + "/");
        print(answer, answer.json().path("sealed").asString(""));
    }
}
