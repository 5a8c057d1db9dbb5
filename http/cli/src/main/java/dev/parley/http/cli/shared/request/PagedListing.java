package dev.parley.http.cli.shared.request;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.message.Percent;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Reads a listing page by page, so that only one page is in memory at a time. */
public final class PagedListing {
    private PagedListing() {}

    /**
     * Passes the items of each page to {@code items}, until the last page.
     *
     * @param path encoded, with a query
     */
    public static void read(AskingCommand command, String path, Consumer<JsonNode> items) {
        JsonNode page = command.get(path).json();
        items.accept(page.path("items"));
        while (page.path("more").asBoolean(false)) {
            page = command.get(
                            path + "&after=" + Percent.encode(page.path("next").asString("")))
                    .json();
            items.accept(page.path("items"));
        }
    }
}
