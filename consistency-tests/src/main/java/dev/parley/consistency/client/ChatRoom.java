package dev.parley.consistency.client;

import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A chat room. Messages can be posted and read through any node. */
public record ChatRoom(String name) {
    private static final int PAGE = 1_000;

    public record Message(String id, String text) {}

    /** What a node shows of a room. */
    public sealed interface Shown {
        /** All messages, in the order of the node. */
        record History(List<Message> messages) implements Shown {}

        /** A page was not answered. */
        record Nothing(Reply reply) implements Shown {}
    }

    public String path() {
        return "/v1/chat/rooms/" + name + "/messages";
    }

    public Reply post(NodeClient node, String user, String text) {
        String body = new Json.Obj(Map.of("user", Json.of(user), "text", Json.of(text))).text();
        return node.send("POST", path(), Map.of("Content-Type", "application/json"), body);
    }

    /** Reads the whole history, page by page. Each page is asked for once. */
    public Shown read(NodeClient node) {
        List<Message> all = new ArrayList<>();
        Optional<String> after = Optional.of("0-n"); // This id comes before every message.
        while (after.isPresent()) {
            Reply reply = node.send("GET", path() + "?limit=" + PAGE + "&after=" + NodeClient.encode(after.get()));
            if (reply.status() != 200) {
                return new Shown.Nothing(reply);
            }
            List<Json> page = reply.member("messages").items();
            page.forEach(message -> all.add(
                    new Message(message.get("id").asText(), message.get("text").asText())));
            boolean more = reply.member("more").isTrue() && !page.isEmpty();
            after = more ? Optional.of(all.getLast().id()) : Optional.empty();
        }
        return new Shown.History(all);
    }
}
