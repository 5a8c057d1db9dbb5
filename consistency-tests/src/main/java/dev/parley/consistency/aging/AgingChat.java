package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Every node shows the messages of the last two steps of 73 days, because older ones expire after 90 days. A reader can resume from its last position. */
final class AgingChat implements AgingSubject {
    private static final String ROOM = "/v1/chat/rooms/lobby/messages";
    private static final String DELETED_ROOM = "/v1/chat/rooms/deleted";

    private List<String> former = List.of();
    private List<String> latest = List.of();
    private String position = "";

    @Override
    public String name() {
        return "chat";
    }

    @Override
    public void begin(AgingSite site) {
        postAndRead(site, 0);
    }

    @Override
    public void check(AgingSite site, int step) {
        String before = position;
        postAndRead(site, step);
        site.awaitEverywhere(() -> requireEqual(
                "the messages after the last position",
                latest,
                texts(site.get(ROOM + "?after=" + NodeClient.encode(before)))));
    }

    @Override
    public void checkRestored(AgingSite restored) {
        requireUnexpired(restored.get(ROOM));
    }

    private void postAndRead(AgingSite site, int step) {
        former = latest;
        latest = IntStream.range(0, site.nodeCount())
                .mapToObj(number -> step + "." + number)
                .toList();
        latest.forEach(text -> site.call("POST", ROOM, "{'text':'%s'}", text));
        site.awaitEverywhere(() -> requireUnexpired(site.get(ROOM)));
        Json page = site.get(ROOM);
        site.requireToday(
                "the last message", page.get("messages").items().getLast().get("at"));
        site.awaitEverywhere(() -> requireEqual(
                "the order",
                column(page.get("messages"), "id"),
                column(site.get(ROOM).get("messages"), "id")));
        position = page.get("position").asText();

        site.call("POST", DELETED_ROOM + "/messages", "{'text':'%d'}", step);
        site.awaitEverywhere(() -> requireEqual(
                "a room that was deleted and used again",
                List.of(Integer.toString(step)),
                texts(site.get(DELETED_ROOM + "/messages"))));
        site.call("DELETE", DELETED_ROOM, "");
    }

    private void requireUnexpired(Json page) {
        requireEqual(
                "the room's messages",
                Stream.concat(former.stream(), latest.stream()).sorted().toList(),
                texts(page));
    }

    /** Sorted, because messages that different nodes receive at almost the same time have no predictable order. */
    private static List<String> texts(Json page) {
        return column(page.get("messages"), "text").stream().sorted().toList();
    }
}
