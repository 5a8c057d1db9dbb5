package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * A list that a node gives out page by page. Each page is asked for once.
 *
 * @param items of all pages, in their order
 * @param last the reply with the last page, or the one that was no page
 * @param complete whether every page came
 */
public record Pages(List<Json> items, Reply last, boolean complete) {
    private static final int PAGE_ITEMS = 1_000;

    /**
     * Reads the member {@code items} of every page.
     *
     * @param path with or without a query, to which the size of a page and the place of the next one are added
     * @param cursor the parameter that takes what a page calls {@code next}
     */
    public static Pages read(NodeClient node, String path, String cursor) {
        return read(node, path, cursor, PAGE_ITEMS);
    }

    /** As {@link #read(NodeClient, String, String)}, with pages of the given size. */
    public static Pages read(NodeClient node, String path, String cursor, int pageItems) {
        List<Json> all = new ArrayList<>();
        String page = path + (path.contains("?") ? "&" : "?") + "limit=" + pageItems;
        String place = "";
        while (true) {
            Reply reply = node.send("GET", page + place);
            if (reply.status() != 200) {
                return new Pages(all, reply, false);
            }
            Json content = reply.json();
            all.addAll(content.get("items").items());
            Json next = content.get("next");
            if (next.isNull() || content.get("more").equals(Json.of(false))) {
                return new Pages(all, reply, true);
            }
            place = "&" + cursor + "=" + NodeClient.encode(next.plainText());
        }
    }
}
