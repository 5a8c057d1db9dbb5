package dev.parley.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.bind.ValueBinder;
import dev.parley.client.config.BoundState;
import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.RequestTimeouts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Follows one path, or all paths below a prefix, with a watch. The revision of a state is the one that last changed its values. */
final class PathSource implements BindingSource {
    private final Nodes nodes;
    private final String path;
    private final String session = UUID.randomUUID().toString();

    private SortedMap<String, JsonNode> values = new TreeMap<>();
    private long revision;
    private volatile Optional<ChangeFeed> feed = Optional.empty();
    private volatile boolean closed;

    /** @param path a prefix if it ends with a slash */
    PathSource(Nodes nodes, String path) {
        this.nodes = nodes;
        this.path = path;
    }

    @Override
    public String name() {
        return path;
    }

    @Override
    public ValueBinder binder() {
        return ValueBinder.PASSING_NULL;
    }

    @Override
    public BoundState read(Duration timeout) {
        return state(rolloutsAt(openWatch(selector(), timeout), timeout));
    }

    @Override
    public String session() {
        return session;
    }

    @Override
    public BoundState readStable(Duration timeout) {
        try (var anonymous = new PathSource(nodes, path)) {
            anonymous.openWatch(selector() + "&client=", timeout);
            return anonymous.state(Set.of());
        }
    }

    private String selector() {
        return (isPrefix() ? "prefix=" : "path=") + ClientRequest.encode(path);
    }

    private Set<Long> rolloutsAt(long storeRevision, Duration timeout) {
        Set<Long> rollouts = new HashSet<>();
        try {
            // The node that sent the event has this revision, so the answer needs no majority.
            var request = ClientRequest.get(
                    "/v1/config-trials?" + selector() + "&consistency=stale&revision=" + storeRevision);
            nodes.send(request, Duration.ZERO, timeout)
                    .json()
                    .path("rollouts")
                    .forEach(id -> rollouts.add(id.asLong()));
        } catch (ParleyException failure) {
            // Older nodes lack the route, and a proxy may not pass it on. The binding then reports only once.
            if (failure.isUnavailable() || failure.type().equals("compacted")) {
                throw failure;
            }
        }
        return rollouts;
    }

    /** Reads the current values, and returns the store's revision at which they were read. */
    private long openWatch(String query, Duration timeout) {
        feed.ifPresent(ChangeFeed::close);
        String target = "/v1/config-watch?" + query;
        ChangeFeed opened = new ChangeFeed(nodes.failover(), target);
        List<JsonNode> items = Nodes.call(() -> opened.openWithState(RequestTimeouts.within(timeout)));
        feed = Optional.of(opened);
        if (closed) {
            opened.close();
        }
        SortedMap<String, JsonNode> current = new TreeMap<>();
        long newest = 0;
        for (JsonNode item : items) {
            current.put(item.path("path").asText(), item.path("value"));
            newest = Math.max(newest, item.path("mod_revision").asLong());
        }
        // The items do not show the revision of a deletion, so an unchanged state keeps the revision that is already
        // known.
        revision = current.equals(values) ? Math.max(revision, newest) : newest;
        values = current;
        return opened.revision();
    }

    @Override
    public Optional<BoundState> awaitChange() {
        return nodes.nextChange(feed.orElseThrow())
                .map(change ->
                        change.has("compacted_revision") ? read(nodes.settings().timeout()) : after(change));
    }

    private BoundState after(JsonNode change) {
        revision = change.path("revision").asLong();
        for (JsonNode event : change.path("events")) {
            if (event.path("type").asText().equals("delete")) {
                values.remove(event.path("path").asText());
            } else {
                values.put(event.path("path").asText(), event.path("value"));
            }
        }
        return state(rolloutsAt(revision, nodes.settings().timeout()));
    }

    /** Every write counts, even one that repeats the value. */
    @Override
    public boolean isUpdate(BoundState previous, BoundState next) {
        return next.revision() > previous.revision() || !next.fragments().equals(previous.fragments());
    }

    private BoundState state(Set<Long> rollouts) {
        List<JsonNode> fragments = isPrefix() && !values.isEmpty() ? List.of(tree()) : List.copyOf(values.values());
        return new BoundState(revision, fragments, Map.of(path, Long.toString(revision)), Set.of(), rollouts);
    }

    private JsonNode tree() {
        ObjectNode root = NodeReply.JSON.createObjectNode();
        values.forEach((at, value) -> {
            String[] names = at.substring(path.length()).split("/", -1);
            ObjectNode object = root;
            for (int i = 0; i < names.length - 1; i++) {
                object = object.withObjectProperty(names[i]);
            }
            object.set(names[names.length - 1], value);
        });
        return root;
    }

    private boolean isPrefix() {
        return path.endsWith("/");
    }

    @Override
    public void close() {
        closed = true;
        feed.ifPresent(ChangeFeed::close);
    }
}
