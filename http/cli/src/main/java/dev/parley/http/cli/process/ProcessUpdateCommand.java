package dev.parley.http.cli.process;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.Percent;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley process update}: reads a specification, merges the changes into it, and writes it back unless it has changed meanwhile. */
@Command(
        name = "update",
        description =
                "Changes the specification of a process, and restarts the process with it. Fields that you omit keep their values, and null resets a field to its default.")
final class ProcessUpdateCommand extends AskingCommand {
    /** A process's revision also changes whenever one of its instances restarts. */
    private static final int ATTEMPTS_MAX = 10;

    @Option(
            names = "--spec",
            paramLabel = "<json>",
            description = "The fields of the specification to change, as a JSON object.")
    String specification = "{}";

    @Option(names = "--arguments", paramLabel = "<json>", description = "The arguments to change, as a JSON object.")
    String arguments = "{}";

    @Parameters(paramLabel = "<name>", description = "The name of the process.")
    String name = "";

    @Override
    public void run() {
        ObjectNode changedFields = ProcessCommands.object("--spec", specification, this::usageError);
        ObjectNode changedArguments = ProcessCommands.object("--arguments", arguments, this::usageError);
        if (changedFields.isEmpty() && changedArguments.isEmpty()) {
            throw usageError("specify what to change with --arguments or --spec");
        }
        String path = ProcessCommands.PROCESSES + Percent.encodeName(name);
        for (int attempt = 1; ; attempt++) {
            JsonNode process = get(path).json();
            ObjectNode body = merge(process.path("specification"), changedFields);
            if (!changedArguments.isEmpty()) {
                body.set("arguments", merge(body.path("arguments"), changedArguments));
            }
            Map<String, String> headers = new HashMap<>(JSON);
            headers.put("If-Match", "\"" + process.path("revision").asLong(0) + "\"");
            try {
                NodeAnswer reply =
                        ask("POST", path + ":update", body.toString().getBytes(StandardCharsets.UTF_8), headers);
                print(reply, "updated " + name + ProcessCommands.nextRun(reply.json()));
                return;
            } catch (CommandFailure failure) {
                if (failure.status() != 412 || attempt == ATTEMPTS_MAX) {
                    throw failure;
                }
            }
        }
    }

    /** Applies a JSON merge patch (RFC 7396). */
    private static ObjectNode merge(JsonNode target, ObjectNode patch) {
        ObjectNode merged = target instanceof ObjectNode object ? object.deepCopy() : patch.objectNode();
        patch.forEachEntry((field, value) -> {
            if (value.isNull()) {
                merged.remove(field);
            } else {
                merged.set(field, value instanceof ObjectNode nested ? merge(merged.path(field), nested) : value);
            }
        });
        return merged;
    }
}
