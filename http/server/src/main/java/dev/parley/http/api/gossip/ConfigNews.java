package dev.parley.http.api.gossip;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.JsonReader;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What nodes tell on channels about the configuration. Whoever reads the channel sees of it only what concerns paths that they may read.
 */
final class ConfigNews {
    private static final Set<String> CHANNELS = Set.of("config", "control");

    private ConfigNews() {}

    /** The part of a message that the caller may see; empty when there is none. */
    static Optional<Bytes> seen(Caller caller, String channel, Bytes data) {
        if (!CHANNELS.contains(channel) || caller.may(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.ALL))) {
            return Optional.of(data);
        }
        if (!(JsonReader.stored(data) instanceof ObjectNode news) || !news.has("proposal")) {
            return Optional.of(data); // of an application
        }
        news.remove("reason"); // of a vote: it quotes the path and its schema
        if (!(news.get("paths") instanceof ArrayNode paths)) {
            return Optional.of(Bytes.utf8(news.toString()));
        }
        ArrayNode readable = JsonNodeFactory.instance.arrayNode();
        for (JsonNode path : paths) {
            if (mayRead(caller, Bytes.utf8(path.asString("")))) {
                readable.add(path);
            }
        }
        if (readable.isEmpty()) {
            return Optional.empty();
        }
        if (readable.size() < paths.size()) {
            news.set("paths", readable);
            news.put("filtered", true);
        }
        return Optional.of(Bytes.utf8(news.toString()));
    }

    private static boolean mayRead(Caller caller, Bytes path) {
        return Key.ruleBrokenBy(path).isEmpty() && caller.may(Need.of(Verb.READ, AccessKind.CONFIG, new Key(path)));
    }
}
