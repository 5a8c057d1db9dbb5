package dev.parley.http.cli.kv;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.KeyValueLines;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** {@code parley kv txn}: runs a transaction that is written as JSON or as for etcdctl. */
@Command(
        name = "txn",
        description = "Runs a transaction, which compares and changes several keys atomically. The input is"
                + " either the JSON body of POST /v1/txn or the format of etcdctl txn: comparisons,"
                + " operations on success and operations on failure, separated by empty lines. Prints"
                + " SUCCESS or FAILURE, followed by the results. Exits with 1 if a comparison was false.")
public final class TxnCommand extends AskingCommand implements IExitCodeGenerator, VerdictCommand {
    /** The size of the largest request that a node accepts. */
    private static final int INPUT_BYTES_MAX = 8 << 20;

    @Mixin
    InputFile input = new InputFile();

    private int exitCode = ExitCode.OK;

    @Override
    public int getExitCode() {
        return exitCode;
    }

    @Override
    public String question() {
        return "whether the comparisons hold";
    }

    @Override
    public void decide() {
        String text = readInput();
        if (text.isBlank()) {
            throw new CommandFailure(ExitCode.USAGE, "the transaction is empty");
        }
        boolean isJson =
                text.stripLeading().startsWith("{") || text.stripLeading().startsWith("[");
        String request = isJson ? text : EtcdctlTransaction.parse(text).toString();
        NodeAnswer response = ask("POST", "/v1/txn", request.getBytes(StandardCharsets.UTF_8), JSON);
        JsonNode outcome = response.json();
        boolean succeeded = outcome.path("succeeded").asBoolean(false);
        exitCode = succeeded ? ExitCode.OK : ExitCode.FAILED;
        print(response, succeeded ? "SUCCESS" : "FAILURE");
        if (!form.isJson() && !form.isTable()) {
            outcome.path("results").forEach(this::printResult);
        }
    }

    private String readInput() {
        try (InputStream stream = input.open(terminal, "the transaction")) {
            byte[] bytes = stream.readNBytes(INPUT_BYTES_MAX + 1);
            if (bytes.length > INPUT_BYTES_MAX) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "the transaction exceeds the size limit of 8 MiB; use parley kv load for bulk data");
            }
            return UserText.decode(
                    input.name(),
                    bytes,
                    cause -> new CommandFailure(
                            ExitCode.USAGE, cause + ", and write binary values as JSON with value_base64"));
        } catch (IOException unreadable) {
            throw FileFailure.of(unreadable);
        }
    }

    /** Prints, after an empty line, what the kv command of the same name would print. */
    private void printResult(JsonNode result) {
        terminal.out().println();
        if (result.has("put")) {
            terminal.out().println(result.at("/put/revision").asString(""));
        } else if (result.has("delete")) {
            terminal.out().println(result.at("/delete/deleted").asString(""));
        } else if (result.at("/get/item").isObject()) {
            KeyValueLines.print(terminal, result.at("/get/item"));
        }
        result.at("/range/items").forEach(item -> KeyValueLines.print(terminal, item));
        if (result.at("/range/more").asBoolean(false)) {
            terminal.err()
                    .println(
                            "parley: the output is truncated, because a range has more keys than the transaction returned");
        }
    }
}
