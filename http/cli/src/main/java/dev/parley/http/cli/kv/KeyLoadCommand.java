package dev.parley.http.cli.kv;

import dev.parley.http.cli.config.files.format.ApparentFormat;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.SharedJson;
import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley kv load}: sends lines of puts and deletes to {@code /v1/bulk}, one batch after the other. */
@Command(
        name = "load",
        aliases = "import",
        description = "Loads keys from JSON lines, such as the output of parley kv export. Each line succeeds"
                + " or fails independently. Exits with 0 only if every line was applied.")
public final class KeyLoadCommand extends AskingCommand {
    @Mixin
    InputFile input = new InputFile();

    private long applied;
    private long refused;
    private long unknown;
    private boolean isFenced;

    @Override
    public void run() {
        long finishedLines = 0;
        try (Reader text = input.openText(terminal, "JSON lines")) {
            var batches = new LineBatches(text);
            for (byte[] batch = batches.next(); batch.length > 0; batch = batches.next()) {
                if (finishedLines == 0) {
                    refuseOtherExports(batch);
                }
                send(batch, finishedLines);
                finishedLines = batches.lines();
                if (isFenced) {
                    break;
                }
            }
        } catch (IOException unreadable) {
            throw withProgress(FileFailure.of(unreadable), finishedLines);
        } catch (CommandFailure failure) {
            throw withProgress(failure, finishedLines);
        }
        print(
                Endpoint.JSON
                        .createObjectNode()
                        .put("applied", applied)
                        .put("refused", refused)
                        .put("unknown", unknown),
                totals());
        if (refused + unknown > 0) {
            throw new CommandFailure(
                    unknown > 0 ? ExitCode.UNAVAILABLE : ExitCode.FAILED,
                    (isFenced ? "a lock was lost, so the load has stopped: " : "the load is incomplete: ") + totals());
        }
    }

    private void refuseOtherExports(byte[] head) {
        Optional<ApparentFormat> export = ApparentFormat.ofHead(head)
                .filter(format -> format == ApparentFormat.CONSUL_EXPORT || format == ApparentFormat.APOLLO_EXPORT);
        if (export.isPresent()) {
            throw new CommandFailure(
                    ExitCode.FAILED, input.name() + ": " + export.get().explanation());
        }
    }

    private void send(byte[] batch, long linesBefore) {
        NodeAnswer response = ask("POST", "/v1/bulk", batch, Map.of("Content-Type", "application/x-ndjson"));
        for (String line : response.text().lines().toList()) {
            JsonNode result = SharedJson.read(line.getBytes(StandardCharsets.UTF_8));
            if (result instanceof ObjectNode failed && failed.has("problem")) {
                report(failed.put("line", linesBefore + failed.path("line").asLong(0)));
            } else if (result.has("lines")) {
                applied += result.path("applied").asLong(0);
                refused += result.path("refused").asLong(0);
                unknown += result.path("unknown").asLong(0);
                return;
            }
        }
        throw new CommandFailure(
                ExitCode.UNAVAILABLE,
                "the node's response was cut off, so line " + (linesBefore + 1)
                        + " and later lines may or may not have been applied");
    }

    private void report(JsonNode failed) {
        JsonNode problem = failed.path("problem");
        boolean wasFenced = isFenced;
        isFenced |= problem.path("type").asString("").endsWith(":fenced");
        if (wasFenced && !form.isJson()) {
            return; // The remaining lines of the batch are refused for the same reason.
        }
        String cause = Fields.cell(problem.has("detail") ? problem.path("detail") : problem.path("title"));
        terminal.err().println(form.isJson() ? failed : "line " + failed.path("line") + ": " + cause);
    }

    private CommandFailure withProgress(CommandFailure failure, long finishedLines) {
        if (finishedLines == 0) {
            return failure;
        }
        failure.problem().put("finished_lines", finishedLines);
        return failure.withMessage(failure.getMessage() + "; of the first " + finishedLines + " lines: " + totals());
    }

    private String totals() {
        return applied + " applied, " + refused + " refused"
                + (unknown > 0 ? ", " + unknown + " with an unknown outcome" : "");
    }
}
