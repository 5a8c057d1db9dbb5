package dev.parley.client;

import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.RequestFailure;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The changes of some keys as they happen: each revision once, in order, also when a node dies and another one goes on.
 *
 * <p>A loop over it waits for the next event, and ends after {@link #close}, which any thread may call, or after {@link
 * WatchEvent.Compacted}. Only one thread may loop. It gets a {@link ParleyException} when the cluster refuses to go on.
 */
public final class KeyWatch implements Iterable<WatchEvent>, AutoCloseable {
    private final Nodes nodes;
    private final ChangeFeed feed;

    /** @param from the first revision, or 0 to begin now */
    KeyWatch(Nodes nodes, String query, long from) {
        this.nodes = nodes;
        this.feed = new ChangeFeed(nodes.failover(), "/v1/watch?" + query);
        try {
            feed.open(from, nodes.timeouts());
        } catch (RequestFailure failure) {
            // Compaction is reported as the first event.
            if (!failure.is("compacted")) {
                throw ParleyException.of(failure);
            }
        }
        nodes.resources().add(this, this::close);
    }

    @Override
    public Iterator<WatchEvent> iterator() {
        return new Events();
    }

    @Override
    public void close() {
        feed.close();
        nodes.resources().remove(this);
    }

    private final class Events implements Iterator<WatchEvent> {
        private Optional<WatchEvent> ahead = Optional.empty();
        private boolean ended;

        @Override
        public boolean hasNext() {
            if (ahead.isEmpty() && !ended) {
                ahead = nodes.nextChange(feed).map(KeyWatch::event);
                ended = ahead.isEmpty() || ahead.get() instanceof WatchEvent.Compacted;
                if (ended) {
                    close();
                }
            }
            return ahead.isPresent();
        }

        @Override
        public WatchEvent next() {
            if (!hasNext()) {
                throw new NoSuchElementException("the watch has ended");
            }
            WatchEvent event = ahead.orElseThrow();
            ahead = Optional.empty();
            return event;
        }
    }

    private static WatchEvent event(JsonNode json) {
        if (json.has("compacted_revision")) {
            return new WatchEvent.Compacted(json.get("compacted_revision").asLong(0));
        }
        List<KeyChange> changes = new ArrayList<>();
        for (JsonNode event : json.path("events")) {
            changes.add(
                    event.path("type").asString("").equals("put")
                            ? new KeyChange.Stored(EntryJson.entry(event))
                            : new KeyChange.Deleted(event.path("key").asString("")));
        }
        return new WatchEvent.Changed(json.path("revision").asLong(0), changes);
    }
}
