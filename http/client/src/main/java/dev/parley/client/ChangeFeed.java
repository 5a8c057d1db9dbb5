package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.Attempt.Next;
import dev.parley.client.EventLines.ServerEvent;
import dev.parley.client.ParleyException.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The changes of a range, each revision once and in order, whatever becomes of nodes and connections. The only state is the last revision
 * that was told, from which any node can go on. Used by one thread; any other may close it.
 */
final class ChangeFeed implements AutoCloseable {
    /** A node sends something every 15 seconds. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(40);

    private static final long RECONNECTS_AFTER_MILLIS = 50;
    private static final long FROM_NOW = -1;

    private final Nodes nodes;
    private final String target;

    /** A parameter for a feed that does not go on from a revision. */
    private final String beginning;

    private long told;
    private int failures;
    private Optional<JsonNode> gone = Optional.empty();
    private volatile boolean closed;
    private volatile Optional<EventLines> stream = Optional.empty();

    /** Of the state with which the feed begins, as far as it has arrived. */
    private final ArrayNode items = NodeReply.JSON.createArrayNode();

    private Optional<JsonNode> initial = Optional.empty();

    private ChangeFeed(Nodes nodes, String target, String beginning, long told) {
        this.nodes = nodes;
        this.target = target;
        this.beginning = beginning;
        this.told = told;
    }

    /** From now on: nothing is missed that happens after this call. @param target path and query */
    static ChangeFeed open(Nodes nodes, String target) {
        return open(
                new ChangeFeed(nodes, target, "", FROM_NOW), nodes.settings().timeout());
    }

    /** Begins with {@code {"revision", "items"}}, the state of the range. */
    static ChangeFeed openWithState(Nodes nodes, String target, Duration timeout) {
        return open(new ChangeFeed(nodes, target, "&initial", FROM_NOW), timeout);
    }

    /** @param from first revision wanted */
    static ChangeFeed open(Nodes nodes, String target, long from) {
        return open(
                new ChangeFeed(nodes, target, "", from - 1), nodes.settings().timeout());
    }

    /** Waits for the first node that begins a stream, and for the revision with which it begins. */
    private static ChangeFeed open(ChangeFeed feed, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!feed.connect(timeout)) {
            if (System.nanoTime() - deadline > 0) {
                throw ParleyException.unavailable(Outcome.NOT_APPLIED, "no node began a watch in time");
            }
        }
        return feed;
    }

    /**
     * Waits for the next revision with changes.
     *
     * @return {@code {"revision", "events"}}; or {@code {"compacted_revision"}} when the history is gone; empty when this was closed
     * @throws ParleyException when a node refuses to go on, such as for a right that was withdrawn
     */
    Optional<JsonNode> next() {
        if (initial.isPresent()) {
            Optional<JsonNode> state = initial;
            initial = Optional.empty();
            return state;
        }
        while (!closed && gone.isEmpty()) {
            if (stream.isPresent()) {
                Optional<JsonNode> found = read();
                if (found.isPresent()) {
                    return found;
                }
            } else {
                connect(nodes.settings().timeout());
            }
        }
        return closed ? Optional.empty() : gone;
    }

    /** One event. Empty when it was no change. */
    private Optional<JsonNode> read() {
        Optional<ServerEvent> event = nextEvent();
        if (event.isEmpty()) {
            disconnect();
            Nodes.pause(RECONNECTS_AFTER_MILLIS, false);
            return Optional.empty();
        }
        switch (event.get().name()) {
            case "snapshot" -> data(event.get()).path("items").forEach(items::add);
            case "bookmark" -> bookmark(event.get().id());
            case "closing" -> disconnect();
            case "lagged" -> {
                disconnect();
                gone = Optional.of(data(event.get()));
            }
            case "" -> {
                if (event.get().id() > told) {
                    told = event.get().id();
                    return Optional.of(data(event.get()));
                }
            }
            default -> {
                // Added to the API after this client was written.
            }
        }
        return Optional.empty();
    }

    private void bookmark(long revision) {
        if (told == FROM_NOW && !beginning.isEmpty()) {
            ObjectNode state = NodeReply.JSON.createObjectNode().put("revision", revision);
            initial = Optional.of(state.set("items", items.deepCopy()));
        }
        told = Math.max(told, revision);
    }

    private static JsonNode data(ServerEvent event) {
        return NodeReply.parsed(event.data().getBytes(StandardCharsets.UTF_8));
    }

    private Optional<ServerEvent> nextEvent() {
        try {
            return stream.orElseThrow().next(SILENCE_MAX);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ParleyException(Outcome.NOT_APPLIED, "the thread was interrupted");
        }
    }

    /**
     * Tries one node.
     *
     * @return whether there is something to read: a stream of all that was not told yet, or that its history is gone
     */
    private boolean connect(Duration timeout) {
        int asked = nodes.turn();
        String from = told == FROM_NOW ? beginning : "&from=" + (told + 1);
        EventLines lines = new EventLines();
        Next next = nodes.stream(asked, ClientRequest.get(target + from), lines, timeout)
                .next(false, false);
        if (next instanceof Next.Failed failed) {
            JsonNode problem = failed.because().problem();
            if (!failed.because().type().equals("compacted")) {
                throw failed.because();
            }
            gone = Optional.of(problem);
            return true;
        }
        if (next instanceof Next.Done) {
            stream = Optional.of(lines);
            if (closed) {
                lines.close();
            }
            items.removeAll();
            while (told == FROM_NOW && stream.isPresent()) {
                read(); // up to the first bookmark
            }
            if (told != FROM_NOW) {
                failures = 0;
                return true;
            }
            disconnect();
            gone = Optional.empty(); // a state that went away while it was read is read anew
        }
        nodes.leave(asked);
        Nodes.pause(nodes.pauseMillis(++failures), false);
        return false;
    }

    private void disconnect() {
        stream.ifPresent(EventLines::close);
        stream = Optional.empty();
    }

    /** Ends a call of {@link #next} that waits. */
    @Override
    public void close() {
        closed = true;
        stream.ifPresent(EventLines::close);
    }
}
