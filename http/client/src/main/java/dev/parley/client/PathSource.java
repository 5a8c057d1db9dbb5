package dev.parley.client;

import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.bind.ValueBinder;
import dev.parley.client.config.BoundState;
import dev.parley.client.failover.ChangeFeed;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.client.instance.PollReply;
import dev.parley.client.instance.PollRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows an entry or a folder with a watch. The revision of a state is the one that last changed its values.
 *
 * <p>A path without a slash at its end stands for whichever of the two exists. The source looks for the other one whenever it has no values.
 * A state without any fragment means that the program should keep what it has. A folder that is empty while its service, which is the first
 * name of the path, still has entries is an empty object instead.
 */
final class PathSource implements BindingSource {
    private final Nodes nodes;
    private final String path;

    /** What is watched: the path, or the folder of that name, which ends with a slash. */
    private String scope;

    private boolean isEmptyInLiveService;
    private SortedMap<String, JsonNode> values = new TreeMap<>();
    private long revision;

    /** Counts the states that were returned, and serves as their ETag. */
    private long states;

    /** The read of the watch's next change, which outlasts a poll that ends or is cancelled. */
    private @Nullable FutureTask<Optional<JsonNode>> nextChange;

    /** Whether the watch continues from the last state that was returned. */
    private boolean isFollowing;

    private volatile Optional<ChangeFeed> feed = Optional.empty();
    private volatile boolean closed;

    PathSource(Nodes nodes, String path) {
        this.nodes = nodes;
        this.path = path;
        this.scope = path;
    }

    @Override
    public String name() {
        return path;
    }

    @Override
    public <T> T bind(BoundState state, Class<T> type) {
        if (path.endsWith("/") && state.fragments().stream().allMatch(this::isEmptyFolder)) {
            return ValueBinder.defaultsOf(type)
                    .orElseThrow(() -> new IllegalArgumentException("nothing is stored below " + path));
        }
        if (state.fragments().isEmpty()) {
            throw new IllegalArgumentException("nothing is stored at " + path + " or below it");
        }
        return ValueBinder.PASSING_NULL.bind(state.fragments(), type);
    }

    @Override
    public boolean hasVanished(BoundState lastStable, BoundState next) {
        return next.fragments().isEmpty() && !lastStable.fragments().stream().allMatch(this::isEmptyFolder);
    }

    private boolean isEmptyFolder(JsonNode fragment) {
        return path.endsWith("/") && fragment.isEmpty();
    }

    @Override
    public String whatVanished() {
        return "all entries of " + path + " were deleted";
    }

    /** Makes the watch behave like a long poll. */
    @Override
    public PollReply<BoundState> poll(PollRequest request, Duration timeout) {
        PollReply<BoundState> unchanged = PollReply.legacy(request.etag(), Set.of());
        if (request.ignoresValues()) {
            return unchanged;
        }
        if (!isFollowing || !request.etag().equals(Long.toString(states))) {
            return reply(locate("", timeout), timeout);
        }
        Optional<JsonNode> change = awaitChange(request.hold());
        if (change.isEmpty()) {
            return values.isEmpty() && hasOtherShape("", timeout) ? reply(locate("", timeout), timeout) : unchanged;
        }
        if (change.get().has("compacted_revision")) {
            return reply(locate("", timeout), timeout);
        }
        long storeRevision = apply(change.get());
        return reply(values.isEmpty() ? locate("", timeout) : storeRevision, timeout);
    }

    private PollReply<BoundState> reply(long storeRevision, Duration timeout) {
        Set<Long> rollouts = rolloutsAt(storeRevision, timeout);
        isFollowing = true;
        return PollReply.<BoundState>legacy(Long.toString(++states), rollouts).with(state());
    }

    @Override
    public BoundState readStable(Duration timeout) {
        try (var anonymous = new PathSource(nodes, path)) {
            anonymous.locate("&client=", timeout);
            return anonymous.state();
        }
    }

    private String selector() {
        return (isPrefix() ? "prefix=" : "path=") + ClientRequest.encode(scope);
    }

    /**
     * Opens the watch on the entry or the folder, whichever has values, and returns the store's revision.
     *
     * @param viewer further parameters, which decide whose roll-outs are visible
     */
    private long locate(String viewer, Duration timeout) {
        try {
            long storeRevision = openWatch(selector() + viewer, timeout);
            if (!values.isEmpty() || !hasOtherShape(viewer, timeout)) {
                isEmptyInLiveService = values.isEmpty() && isServiceAlive(viewer, timeout);
                return storeRevision;
            }
        } catch (ParleyException failure) {
            // The client may have the permission for only one of the two, and no folder can be watched within an entry.
            if (!failure.isRefusal() || !hasOtherShape(viewer, timeout)) {
                throw failure;
            }
        }
        scope = otherShape();
        return openWatch(selector() + viewer, timeout);
    }

    private String otherShape() {
        return isPrefix() ? path : path + "/";
    }

    private boolean hasOtherShape(String viewer, Duration timeout) {
        return !path.endsWith("/") && hasEntries(otherShape(), viewer, timeout);
    }

    /** A service's own user may read only its layers, and not the service's whole folder. */
    private boolean isServiceAlive(String viewer, Duration timeout) {
        String service = path.substring(0, path.indexOf('/') + 1);
        if (!path.endsWith("/") || service.equals(path)) {
            return false;
        }
        String layer = path.substring(0, path.indexOf('/', service.length()) + 1);
        return Stream.of(layer, service + "_base/", service)
                .distinct()
                .anyMatch(folder -> !folder.equals(path) && hasEntries(folder, viewer, timeout));
    }

    /** Returns false if the client may not look. */
    private boolean hasEntries(String entryOrFolder, String viewer, Duration timeout) {
        try (var probe = new PathSource(nodes, entryOrFolder)) {
            probe.openWatch(probe.selector() + viewer, timeout);
            return !probe.values.isEmpty();
        } catch (ParleyException failure) {
            if (failure.isRefusal()) {
                return false;
            }
            throw failure;
        }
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
                    .forEach(id -> rollouts.add(id.asLong(0)));
        } catch (ParleyException failure) {
            // A proxy may not pass this route on. The binding then reports only once.
            if (failure.isUnavailable()
                    || Thread.currentThread().isInterrupted()
                    || failure.type().equals("compacted")) {
                throw failure;
            }
        }
        return rollouts;
    }

    /** Reads the current values, and returns the store's revision at which they were read. */
    private long openWatch(String query, Duration timeout) {
        isFollowing = false;
        nextChange = null;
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
            current.put(item.path("path").asString(""), item.path("value"));
            newest = Math.max(newest, item.path("mod_revision").asLong(0));
        }
        // The items do not show the revision of a deletion, so an unchanged state keeps the revision that is already
        // known.
        revision = current.equals(values) ? Math.max(revision, newest) : newest;
        values = current;
        return opened.revision();
    }

    private Optional<JsonNode> awaitChange(Duration hold) {
        FutureTask<Optional<JsonNode>> read = nextChange;
        if (read == null) {
            ChangeFeed open = feed.orElseThrow();
            read = new FutureTask<>(() -> nodes.nextChange(open));
            nextChange = read;
            Thread reader = new Thread(read, "parley-watch-" + path);
            reader.setDaemon(true);
            reader.start();
        }
        try {
            Optional<JsonNode> change = read.get(hold.toNanos(), TimeUnit.NANOSECONDS);
            nextChange = null;
            isFollowing = false;
            return change;
        } catch (TimeoutException quiet) {
            return Optional.empty();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new ParleyException(Outcome.NOT_APPLIED, "the thread was interrupted");
        } catch (ExecutionException failed) {
            isFollowing = false;
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        }
    }

    /** @return the revision of the change */
    private long apply(JsonNode change) {
        revision = change.path("revision").asLong(0);
        for (JsonNode event : change.path("events")) {
            if (event.path("type").asString("").equals("delete")) {
                values.remove(event.path("path").asString(""));
            } else {
                values.put(event.path("path").asString(""), event.path("value"));
            }
        }
        return revision;
    }

    /** Every write counts, even one that repeats the value. */
    @Override
    public boolean isUpdate(BoundState previous, BoundState next) {
        return next.revision() > previous.revision() || !next.fragments().equals(previous.fragments());
    }

    private BoundState state() {
        boolean isObject = isPrefix() && (!values.isEmpty() || isEmptyInLiveService);
        List<JsonNode> fragments = isObject ? List.of(tree()) : List.copyOf(values.values());
        return new BoundState(revision, fragments, Map.of(scope, Long.toString(revision)), Set.of());
    }

    private JsonNode tree() {
        ObjectNode root = NodeReply.JSON.createObjectNode();
        values.forEach((at, value) -> {
            String[] names = at.substring(scope.length()).split("/", -1);
            ObjectNode object = root;
            for (int i = 0; i < names.length - 1; i++) {
                object = object.withObjectProperty(names[i]);
            }
            object.set(names[names.length - 1], value);
        });
        return root;
    }

    private boolean isPrefix() {
        return scope.endsWith("/");
    }

    @Override
    public void close() {
        closed = true;
        feed.ifPresent(ChangeFeed::close);
    }
}
