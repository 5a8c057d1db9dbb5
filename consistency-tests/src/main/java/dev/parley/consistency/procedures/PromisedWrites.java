package dev.parley.consistency.procedures;

import dev.parley.consistency.client.ChatRoom;
import dev.parley.consistency.client.Contents;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.Recorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Writes to the cluster, and checks that the nodes have every write that the procedures promise to keep. A background
 * client writes keys during the procedures. The configuration and the chat are written between them. All requests use
 * the token of the cluster's first day.
 */
final class PromisedWrites implements AutoCloseable {
    static final int RATE = 10;

    private static final String PREFIX = "orders/";
    private static final String CONFIG_PATH = "/v1/config/shop/prod/round";
    private static final ChatRoom ROOM = new ChatRoom("operations");
    private static final String BACKGROUND_CLIENT = "0";
    private static final String CHECKING_CLIENT = "1";

    /** Repeats a check until it returns no problem; see {@link Operator#await}. */
    interface Retries {
        void await(String kind, Supplier<Optional<String>> check);
    }

    private final Supplier<List<NodeClient>> nodes;
    private final Retries retries;
    private final Recorder recorder;
    private final AtomicInteger attempts = new AtomicInteger();

    /** The keys that must exist, in the order of their acknowledgement. The value of each is its own name. */
    private final List<String> promised = new CopyOnWriteArrayList<>();

    /** The keys that were written after a backup that has been restored since. */
    private final List<String> revoked = new ArrayList<>();

    private final List<String> messages = new ArrayList<>();
    private Optional<CompletableFuture<Void>> background = Optional.empty();
    private volatile boolean isWriting;

    /** @param nodes returns the nodes that are running; called by any thread */
    PromisedWrites(Supplier<List<NodeClient>> nodes, Retries retries, Recorder recorder) {
        this.nodes = nodes;
        this.retries = retries;
        this.recorder = recorder;
    }

    /** Starts the background client, which tries each running node in turn. */
    void resume() {
        isWriting = true;
        background = Optional.of(CompletableFuture.runAsync(this::writeInBackground, Thread::startVirtualThread));
    }

    private void writeInBackground() {
        for (int turn = 0; isWriting; turn++) {
            List<NodeClient> running = nodes.get();
            if (!running.isEmpty()) {
                put(BACKGROUND_CLIENT, running.get(turn % running.size()), nextKey());
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).dividedBy(RATE).toNanos());
        }
    }

    private void pause() {
        isWriting = false;
        background.ifPresent(CompletableFuture::join);
    }

    /** Returns how many keys are promised so far. */
    int count() {
        return promised.size();
    }

    /**
     * Prepares for the restore of a backup that began when {@code count} keys were promised, and has ended. One more
     * write, which the restore must undo, proves that the cluster was really restored. Pauses the background client.
     */
    void giveUpAfter(int count, NodeClient node) {
        pause();
        awaitWrite(node);
        revoked.add(promised.getLast());
        promised.subList(count, promised.size()).clear();
    }

    /**
     * Pauses the background client, and lets the survivor of a recovery catch up, so that the recovery must keep every
     * write.
     */
    void pauseAndAwait(NodeClient survivor) {
        pause();
        requireKeys(survivor);
    }

    /** Changes the configuration and posts a message. Both need more than a majority of the voters to be certain. */
    void writeConfigAndChat(NodeClient node) {
        String text = Integer.toString(messages.size() + 1);
        retries.await(
                "not-serving",
                () -> refusal(node, "a change of the configuration", node.send("PUT", CONFIG_PATH, Map.of(), text)));
        retries.await("not-serving", () -> refusal(node, "a chat message", ROOM.post(node, "ann", text)));
        messages.add(text);
    }

    /** Checks that every running node accepts a write, and has all that is promised. */
    void verify() {
        List<NodeClient> running = nodes.get();
        running.forEach(this::awaitWrite);
        for (NodeClient node : running) {
            requireKeys(node);
            if (!messages.isEmpty()) {
                requireConfig(node);
                retries.await("lost-write", () -> missingMessages(node));
            }
        }
    }

    private void awaitWrite(NodeClient node) {
        retries.await("not-serving", () -> refusal(node, "a write", put(CHECKING_CLIENT, node, nextKey())));
    }

    private String nextKey() {
        return PREFIX + attempts.incrementAndGet();
    }

    private Reply put(String client, NodeClient node, String key) {
        Map<String, Json> fields = Map.of("node", Json.of(node.name()));
        recorder.record(client, HistoryEvent.Type.INVOKE, "put", key, Json.of(key), fields);
        Reply reply = node.send("PUT", NodeClient.key(key), Map.of(), key);
        HistoryEvent.Type type =
                switch (reply.effect()) {
                    case DONE -> HistoryEvent.Type.OK;
                    case NONE -> HistoryEvent.Type.FAIL;
                    case UNKNOWN -> HistoryEvent.Type.INFO;
                };
        recorder.record(client, type, "put", key, Json.of(key), fields);
        if (reply.success()) {
            promised.add(key);
        }
        return reply;
    }

    /** Reads are linearizable, so the first response counts. */
    private void requireKeys(NodeClient node) {
        List<String> expected = List.copyOf(promised);
        Map<String, String> found = new HashMap<>();
        retries.await("not-serving", () -> {
            Optional<Contents> contents = Contents.read(node, "prefix=" + PREFIX);
            contents.ifPresent(read -> read.items()
                    .forEach(item -> found.put(
                            item.get("key").asText(), item.get("value").asText())));
            return contents.isPresent() ? Optional.empty() : Optional.of(node.name() + " did not list its keys");
        });
        List<String> missing =
                expected.stream().filter(key -> !key.equals(found.get(key))).toList();
        if (!missing.isEmpty()) {
            throw new ProcedureFailure(
                    "lost-write",
                    node.name() + " lacks " + missing.size() + " of " + expected.size()
                            + " acknowledged writes, beginning with " + missing.getFirst());
        }
        revoked.stream().filter(found::containsKey).findFirst().ifPresent(key -> {
            throw new ProcedureFailure(
                    "not-restored", node.name() + " has " + key + ", which was written after the restored backup");
        });
    }

    private void requireConfig(NodeClient node) {
        retries.await("not-serving", () -> {
            Reply reply = node.send("GET", CONFIG_PATH);
            boolean isAnswered = reply.success() || reply.status() == 404;
            if (isAnswered && !reply.text().strip().equals(messages.getLast())) {
                throw new ProcedureFailure(
                        "lost-write",
                        node.name() + " has " + reply.text() + " in the configuration instead of "
                                + messages.getLast());
            }
            return refusal(node, "a read of the configuration", reply);
        });
    }

    private Optional<String> missingMessages(NodeClient node) {
        return switch (ROOM.read(node)) {
            case ChatRoom.Shown.Nothing(Reply reply) -> refusal(node, "a read of the chat", reply);
            case ChatRoom.Shown.History(List<ChatRoom.Message> shown) -> {
                List<String> missing = new ArrayList<>(messages);
                missing.removeAll(shown.stream().map(ChatRoom.Message::text).toList());
                yield missing.isEmpty()
                        ? Optional.empty()
                        : Optional.of(node.name() + " lacked the chat messages " + missing);
            }
        };
    }

    private static Optional<String> refusal(NodeClient node, String request, Reply reply) {
        return reply.success()
                ? Optional.empty()
                : Optional.of(request + " at " + node.name() + " got " + reply.describe() + " "
                        + reply.member("detail").asText());
    }

    @Override
    public void close() {
        pause();
    }
}
