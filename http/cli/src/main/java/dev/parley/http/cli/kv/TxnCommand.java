package dev.parley.http.cli.kv;

import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.KeyValueLines;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.VerdictCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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

    @Mixin
    LiteralOption literal = new LiteralOption();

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
        String request = isJson ? text : checked(EtcdctlTransaction.parse(text)).toString();
        byte[] body = request.getBytes(StandardCharsets.UTF_8);
        NodeAnswer response = ask("POST", "/v1/txn", body, JSON);
        JsonNode outcome = response.json();
        boolean succeeded = outcome.path("succeeded").asBoolean(false);
        exitCode = succeeded ? ExitCode.OK : ExitCode.FAILED;
        String verdict = succeeded ? "SUCCESS" : "FAILURE";
        var ranges =
                new TransactionRanges(this, SharedJson.read(body).path(succeeded ? "success" : "failure"), outcome);
        try {
            if (form.isJson() || form.isTable()) {
                printWhole(response, outcome, ranges);
            } else {
                terminal.out().println(verdict);
                printResults(outcome.path("results"), ranges);
            }
        } catch (CommandFailure unreadable) {
            throw new CommandFailure(
                    ExitCode.OUTPUT_LOST,
                    "the transaction ended with " + verdict + " at revision " + outcome.path("revision")
                            + ", but not all keys of its ranges could be read: " + unreadable.getMessage());
        }
    }

    /** JSON is a request, and so is sent as it is. */
    private JsonNode checked(JsonNode transaction) {
        for (JsonNode delete : transaction.findValues("delete")) {
            literal.check(delete.path("prefix").asString(""), typed -> KeyNames.now(this, typed));
        }
        for (JsonNode range : transaction.findValues("range")) {
            literal.check(
                    range.path("prefix").asString(""),
                    typed -> typed.endsWithStar()
                            ? KeyNames.now(this, typed).filter(Collection::isEmpty)
                            : Optional.empty());
        }
        return transaction;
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

    private void printWhole(NodeAnswer response, JsonNode outcome, TransactionRanges ranges) {
        JsonNode results = outcome.path("results");
        int[] cutOff =
                IntStream.range(0, results.size()).filter(ranges::isCutOff).toArray();
        for (int index : cutOff) {
            var range = (ObjectNode) results.path(index).path("range");
            ranges.readRest(index, range.withArrayProperty("items")::add);
            range.put("more", false);
        }
        print(cutOff.length == 0 ? response::text : outcome::toString, () -> outcome, List.of());
    }

    private void printResults(JsonNode results, TransactionRanges ranges) {
        for (int index = 0; index < results.size(); index++) {
            printResult(results.path(index));
            if (ranges.isCutOff(index)) {
                ranges.readRest(index, item -> KeyValueLines.print(terminal, item));
            }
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
    }
}
