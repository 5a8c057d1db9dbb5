package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Optional;

/** The history of the configuration, as a node shows it. */
public final class ConfigHistory {

    private ConfigHistory() {}

    /** Returns all changes below a prefix, oldest first; nothing when a page was not answered. */
    public static Optional<List<Json>> read(NodeClient node, String prefix) {
        Pages newestFirst = Pages.read(node, path(prefix), "before");
        return newestFirst.complete() ? Optional.of(newestFirst.items().reversed()) : Optional.empty();
    }

    /** Returns the newest revision of the state; nothing when the node does not answer. */
    public static Optional<Long> newest(NodeClient node, String prefix) {
        return beforeFirstRevision(node, prefix)
                .flatMap(reply -> reply.header("parley-revision"))
                .map(Long::parseLong);
    }

    /** Returns the revision up to which the history may be incomplete, 0 for none; nothing when the node does not answer. */
    public static Optional<Long> compacted(NodeClient node, String prefix) {
        return beforeFirstRevision(node, prefix)
                .map(reply -> reply.member("compacted_revision").asLong(0));
    }

    /** The node answers with an empty page if the history is complete, and otherwise with 410 and the revision where it begins. */
    private static Optional<Reply> beforeFirstRevision(NodeClient node, String prefix) {
        return Optional.of(node.send("GET", path(prefix) + "&before=1"))
                .filter(reply -> reply.status() == 200 || reply.status() == 410);
    }

    private static String path(String prefix) {
        return "/v1/config-history?prefix=" + NodeClient.encode(prefix);
    }
}
