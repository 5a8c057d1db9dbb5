package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients post to a chat room and to a channel. Each client also follows both, and resumes at any node, as behind a load balancer, with
 * a listing or a stream. Finds messages that a reader misses without learning of a gap, or gets twice.
 */
final class ResumedReadersWorkload implements Workload {
    static final String GUARANTEE = "readers of rooms and channels resume at any node, and get each message once";

    private static final Duration SESSION = Duration.ofMillis(200);
    private static final String ROOM = "the room";
    private static final int PAGE = 1_000;

    /**
     * A room or a channel.
     *
     * @param positionField the field of a listing that has the position after it
     * @param textField the field of a message that has its content
     */
    private record Topic(String key, String messages, String stream, String positionField, String textField) {}

    private record ReaderId(Topic topic, int client) {}

    /** The messages after a position, and the position after them. */
    private record Page(List<Json> messages, boolean hasGap, String position) {}

    private final List<Topic> topics;
    private final Map<Topic, String> beginnings = new ConcurrentHashMap<>();
    private final Map<ReaderId, String> positions = new ConcurrentHashMap<>();
    private final AtomicLong posts = new AtomicLong();
    private volatile List<NodeClient> nodes = List.of();
    private volatile Optional<EventStream> streams = Optional.empty();

    ResumedReadersWorkload(String prefix) {
        String room = "/v1/chat/rooms/" + prefix;
        String channel = "/v1/channels/" + prefix + "/messages";
        this.topics = List.of(
                new Topic(ROOM, room + "/messages", room + "/events", "position", "text"),
                new Topic("the channel", channel, channel, "next", "data"));
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        for (Topic topic : topics) {
            Reply reply = nodes.getFirst().send("GET", topic.messages());
            if (!reply.success()) {
                return false;
            }
            beginnings.put(topic, reply.member(topic.positionField()).asText());
        }
        streams = Optional.of(new EventStream(nodes.getFirst().credentials()));
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        Topic topic = topics.get(random.nextInt(topics.size()));
        if (random.nextInt(3) > 0) {
            Json message = Json.of(Long.toString(posts.incrementAndGet()));
            String body = Store.object(Map.of(topic.textField(), message)).text();
            return new Call(
                    "post",
                    topic.key(),
                    message,
                    node -> Completion.ofWrite(
                            node.send("POST", topic.messages(), Map.of("Content-Type", "application/json"), body),
                            message));
        }
        var reader = new ReaderId(topic, client);
        NodeClient via = nodes.get(random.nextInt(nodes.size()));
        boolean isStream = random.nextBoolean();
        int limit = random.nextBoolean() ? PAGE : 1 + random.nextInt(5);
        return new Call("follow", topic.key(), Json.of(client), own -> {
            String position = positionOf(reader);
            Optional<Page> page = isStream ? stream(via, topic, position) : list(via, topic, position, limit);
            return page.map(read -> Completion.ok(Store.object(advance(reader, read))))
                    .orElse(Completion.fail(Json.NULL, "the node did not return messages"))
                    .with("via", Json.of(via.name()));
        });
    }

    private String positionOf(ReaderId reader) {
        return positions.getOrDefault(reader, beginnings.getOrDefault(reader.topic(), ""));
    }

    private Map<String, Json> advance(ReaderId reader, Page page) {
        positions.put(reader, page.position());
        return new TreeMap<>(Map.of("messages", new Json.Array(page.messages()), "gap", Json.of(page.hasGap())));
    }

    private static Optional<Page> list(NodeClient node, Topic topic, String position, int limit) {
        Reply reply = node.send("GET", topic.messages() + "?limit=" + limit + "&after=" + NodeClient.encode(position));
        if (!reply.success()) {
            return Optional.empty();
        }
        Json listing = reply.json();
        List<Json> messages = listing.get("messages").items().stream()
                .map(message -> message.get(topic.textField()))
                .toList();
        return Optional.of(new Page(
                messages,
                listing.get("gap").isTrue(),
                listing.get(topic.positionField()).asText()));
    }

    /** The position before a channel's first message is empty. A header cannot carry that, so it goes into {@code after}. */
    private Optional<Page> stream(NodeClient node, Topic topic, String position) {
        EventStream.Session session = streams.orElseThrow()
                .read(
                        URI.create(node.base() + topic.stream() + (position.isEmpty() ? "?after=" : "")),
                        Map.of("Accept", "text/event-stream", "Last-Event-ID", position),
                        SESSION,
                        message -> false);
        List<Json> messages = new ArrayList<>();
        boolean hasGap = false;
        String last = position;
        for (EventStream.Message event : session.messages()) {
            hasGap |= event.name().equals("gap");
            last = event.id().isEmpty() ? last : event.id();
            if (event.data().has(topic.textField())) {
                messages.add(event.data().get(topic.textField()));
            }
        }
        return session.status() == 200 ? Optional.of(new Page(messages, hasGap, last)) : Optional.empty();
    }

    /** Lists pages until one is empty. */
    private static Optional<Page> listAll(NodeClient node, Topic topic, String from) {
        List<Json> messages = new ArrayList<>();
        boolean hasGap = false;
        Optional<Page> page = list(node, topic, from, PAGE);
        while (page.isPresent()) {
            hasGap |= page.get().hasGap();
            // A position that does not advance would repeat its page for ever.
            boolean repeats = !messages.isEmpty() && page.get().messages().contains(messages.getLast());
            messages.addAll(page.get().messages());
            if (repeats || page.get().messages().isEmpty()) {
                return Optional.of(new Page(messages, hasGap, page.get().position()));
            }
            page = list(node, topic, page.get().position(), PAGE);
        }
        return page;
    }

    @Override
    public List<Call> lastReads() {
        return positions.keySet().stream()
                .map(reader ->
                        new Call("drain", reader.topic().key(), Json.of(reader.client()), node -> drain(node, reader)))
                .toList();
    }

    private Completion drain(NodeClient node, ReaderId reader) {
        Topic topic = reader.topic();
        return listAll(node, topic, beginnings.getOrDefault(topic, ""))
                .flatMap(listed -> listAll(node, topic, positionOf(reader)).map(rest -> {
                    Map<String, Json> result = advance(reader, rest);
                    result.put("listed", new Json.Array(listed.messages()));
                    // A channel may have a gap after any failure. A room has one only if it has dropped messages.
                    result.put("whole", Json.of(topic.key().equals(ROOM) && !listed.hasGap()));
                    return Completion.ok(Store.object(result));
                }))
                .orElse(Completion.fail(Json.NULL, "the node did not return messages"));
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("post"), RequiredOperation.named("follow"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("resumed-readers").orElseThrow();
    }

    /** Deletes the room and the channel, because both count toward limits of the cluster. */
    @Override
    public void close() {
        streams.ifPresent(open -> {
            open.close();
            topics.forEach(
                    topic -> nodes.getFirst().send("DELETE", topic.messages().replace("/messages", "")));
        });
    }
}
