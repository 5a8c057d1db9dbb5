package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.message.Percent;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code parley kv export}: prints keys in the format of a bulk load.
 *
 * <p>The command reads a paged listing rather than {@code /v1/export}. That stream has no end marker, so on a connection that the node
 * closes after the response, a truncated export would look complete. All pages of a listing show the same revision.
 */
@Command(
        name = "export",
        description = "Exports a consistent snapshot of keys as JSON lines for parley kv load. Keys with a lease are"
                + " left out and counted. The export is complete only if the exit code is 0.")
public final class KeyExportCommand extends AskingCommand {
    /** JSON needs six bytes for a control character, so a longer text might not fit into a line of a bulk load. */
    private static final int TEXT_CHARS_MAX = 1_000_000;

    @Option(
            names = "--revision",
            paramLabel = "<revision>",
            description = "Export the keys as of this revision. Default: the current revision.")
    long revision;

    @Mixin
    LeasedKeys leased = new LeasedKeys();

    @Parameters(
            arity = "0..1",
            paramLabel = "<prefix>",
            description = "Export only the keys with this prefix. Default: all keys.")
    String prefix = "";

    @Override
    public void run() {
        String query = (prefix.isEmpty() ? "" : "&prefix=" + Percent.encode(prefix))
                + (revision == 0 ? "" : "&revision=" + revision);
        PagedListing.read(this, "/v1/kv?limit=1000" + query, items -> {
            if (items.isEmpty()) {
                NothingFound.refuseFinalStar(prefix);
            }
            var lines = new StringBuilder();
            for (JsonNode item : items) {
                if (leased.admit(item.has("lease"))) {
                    lines.append(line(item)).append('\n');
                }
            }
            terminal.printDocument(lines.toString());
        });
        leased.report(terminal, form);
    }

    private static ObjectNode line(JsonNode item) {
        ObjectNode put = (ObjectNode) item.deepCopy();
        put.retain("key", "key_base64", "value", "value_base64", "content_type");
        if (!put.has("key_base64") && put.path("key").asString("").indexOf('\0') >= 0) {
            encode(put, "key");
        }
        if (put.path("value").asString("").length() > TEXT_CHARS_MAX) {
            encode(put, "value");
        }
        return Endpoint.JSON.createObjectNode().set("put", put);
    }

    private static void encode(ObjectNode put, String field) {
        byte[] bytes = put.remove(field).asString("").getBytes(StandardCharsets.UTF_8);
        put.put(field + "_base64", Base64.getEncoder().encodeToString(bytes));
    }
}
