package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.ChatRoom;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Posts messages to a few rooms through every node, also through nodes that are cut off from the others and from ZooKeeper. Finds acknowledged messages that
 * are lost, shown twice, or in another order on another node.
 */
public class ChatWorkload implements Workload {
    static final String GUARANTEE = "all nodes show every message once and in the same order";

    private static final int ROOMS = 3;
    private static final Duration QUIET = Duration.ofSeconds(3);
    private static final int READS_MAX = 10;

    private final String prefix;
    private final Duration quiet;
    private final Set<String> disksAtRisk;
    private final AtomicLong messages = new AtomicLong();

    ChatWorkload(String prefix) {
        this(prefix, QUIET, Set.of());
    }

    /**
     * Makes the workload.
     *
     * @param quiet a room is complete when it has not grown for so long; it is read ten times at most
     * @param disksAtRisk nodes whose disks the run damages: a message that only such a disk has may be lost
     */
    public ChatWorkload(String prefix, Duration quiet, Set<String> disksAtRisk) {
        this.prefix = "chat-" + prefix.replaceAll("[^A-Za-z0-9._-]", "-");
        this.quiet = quiet;
        this.disksAtRisk = disksAtRisk;
    }

    @Override
    public Call next(int client, Random random) {
        ChatRoom room = new ChatRoom(prefix + "-" + random.nextInt(ROOMS));
        if (random.nextInt(10) == 0) {
            return new Call("read", room.name(), Json.NULL, node -> read(node, room));
        }
        Json message = Json.of(messages.incrementAndGet());
        return new Call(
                "post",
                room.name(),
                message,
                node -> posted(node, room.post(node, "client " + client, message.text()), message));
    }

    private Completion posted(NodeClient node, Reply reply, Json message) {
        boolean mayBeLost =
                disksAtRisk.contains(node.name()) && reply.member("durable_on").equals(Json.of(1));
        return mayBeLost ? Completion.unknown(message, "on one disk only") : Completion.ofWrite(reply, message);
    }

    private static Completion read(NodeClient node, ChatRoom room) {
        return switch (room.read(node)) {
            case ChatRoom.Shown.History(List<ChatRoom.Message> shown) ->
                Completion.ok(new Json.Array(shown.stream()
                        .map(message -> Json.of(Long.parseLong(message.text())))
                        .toList()));
            case ChatRoom.Shown.Nothing(Reply reply) -> Completion.readFailed(reply);
        };
    }

    /** Reads a room again until it no longer grows. */
    private Completion settled(NodeClient node, ChatRoom room) {
        Completion before = read(node, room);
        for (int attempt = 0; attempt < READS_MAX; attempt++) {
            LockSupport.parkNanos(quiet.toNanos());
            Completion now = read(node, room);
            if (now.type() == HistoryEvent.Type.OK && now.value().equals(before.value())) {
                return now;
            }
            before = now;
        }
        return before;
    }

    /** Returns the rooms to which messages are posted. */
    public List<ChatRoom> rooms() {
        return IntStream.range(0, ROOMS)
                .mapToObj(room -> new ChatRoom(prefix + "-" + room))
                .toList();
    }

    @Override
    public List<Call> lastReads() {
        return rooms().stream()
                .map(room -> new Call("history", room.name(), Json.NULL, node -> settled(node, room)))
                .toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("post"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("chat").orElseThrow();
    }
}
