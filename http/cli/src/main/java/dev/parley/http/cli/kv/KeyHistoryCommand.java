package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.output.ColumnListing;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.message.Percent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley kv history}: who changed a key, when, and to what. */
@Command(
        name = "history",
        description = "Lists the versions of a key, newest first, with revision, time, author, type and value.")
public final class KeyHistoryCommand extends AskingCommand {
    private static final int PAGE_SIZE = 1000;

    @Option(names = "--limit", paramLabel = "<count>", description = "List at most this many versions.")
    long limit = Long.MAX_VALUE;

    @Parameters(paramLabel = "<key>", description = "The key whose versions to list.")
    String key = "";

    @Override
    public void run() {
        requireCount("--limit", limit);
        Listing versions = ColumnListing.of("revision", "at", "author", "type", "value");
        long left = limit;
        String before = "";
        do {
            JsonNode page = get("/v1/history/" + Percent.encode(key) + "?limit=" + Math.min(left, PAGE_SIZE) + before)
                    .json();
            if (!form.isJson()) {
                page.path("items").forEach(KeyHistoryCommand::showBinaryValue);
            }
            print(page.path("items"), versions);
            left -= page.path("items").size();
            before = page.path("more").asBoolean(false)
                    ? "&before=" + page.path("next").asString("")
                    : "";
        } while (left > 0 && !before.isEmpty());
    }

    private static void showBinaryValue(JsonNode version) {
        if (version instanceof ObjectNode fields && fields.has("value_base64")) {
            fields.put("value", "base64:" + fields.path("value_base64").asString(""));
        }
    }
}
