package dev.parley.client.failover;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes of a range, each revision once and in order, whatever happens to nodes and connections. The feed fixes its first revision
 * while it opens, and any node can resume after the last revision that was delivered. One thread reads, and any thread may close the feed.
 */
public final class ChangeFeed implements AutoCloseable {
    private static final int OPEN_ATTEMPTS = 10;

    private final Failover failover;
    private final String target;
    private long delivered;

    /** The log that the revisions belong to. Empty until a node has named it. */
    private Optional<String> log = Optional.empty();

    /** The number of streams in a row that ended without an event. */
    private int failures;

    private volatile boolean closed;
    private volatile @Nullable SseConnection stream;

    /** @param target the path and query of a watch */
    public ChangeFeed(Failover failover, String target) {
        this.failover = failover;
        this.target = target;
    }

    /** @param from the first revision, past or future; with 0, the feed delivers every change after this call */
    public void open(long from, RequestTimeouts timeouts) {
        if (from == 0) {
            openNow("", timeouts);
        } else {
            delivered = from - 1;
            connect("&from=" + from, timeouts);
        }
    }

    /** Begins now, and returns the current items of the range. */
    public List<JsonNode> openWithState(RequestTimeouts timeouts) {
        return openNow("&initial", timeouts);
    }

    /** The revision up to which the feed has delivered everything. */
    public long revision() {
        return delivered;
    }

    /** Reads up to the first bookmark, which has the revision at which the stream begins. */
    private List<JsonNode> openNow(String parameter, RequestTimeouts timeouts) {
        long began = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            log = Optional.empty();
            connect(parameter, timeouts);
            List<JsonNode> items = new ArrayList<>();
            for (SseConnection.Event event = read(); event != null; event = read()) {
                if (event.name().equals("bookmark")) {
                    delivered = Long.parseLong(event.id());
                    return items;
                }
                data(event).path("items").forEach(items::add);
            }
            if (timeouts.isOnePass()
                    ? attempt == OPEN_ATTEMPTS
                    : System.nanoTime() - began > timeouts.total().toNanos()) {
                throw new RequestFailure(
                        RequestFailure.Reason.UNAVAILABLE, "no node accepted the watch in time", false, null);
            }
        }
    }

    /**
     * Waits for the next revision with changes.
     *
     * @param timeouts for each reconnection
     * @return {@code {"revision", "events"}}, or empty once the feed is closed
     * @throws RequestFailure if no node resumes the watch, for example with {@code compacted}; the caller may try again
     */
    public Optional<JsonNode> next(RequestTimeouts timeouts) {
        while (!closed) {
            SseConnection.Event event = read();
            if (event == null) {
                connect("&from=" + (delivered + 1), timeouts);
            } else if (event.name().equals("bookmark")) {
                delivered = Math.max(delivered, Long.parseLong(event.id()));
            } else if (event.name().equals("lagged")) {
                close();
                long first = data(event).path("compacted_revision").asLong(0);
                throw compacted(first, "The history before revision " + first + " was compacted");
            } else if (event.name().isEmpty() && Long.parseLong(event.id()) > delivered) {
                delivered = Long.parseLong(event.id());
                return Optional.of(data(event));
            }
        }
        return Optional.empty();
    }

    /** Like {@link #next}, but waits through any outage, and returns {@code {"compacted_revision"}} if the history is gone. */
    public Optional<JsonNode> nextOrCompaction(Duration attemptTimeout) {
        while (true) {
            try {
                return next(RequestTimeouts.onePass(attemptTimeout));
            } catch (RequestFailure failure) {
                if (failure.is("compacted")) {
                    return failure.rejection().map(RequestFailure.Rejection::problem);
                }
                if (!failure.isTemporary()) {
                    throw failure;
                }
                Failover.pause(Failover.backoffMillis(++failures), false);
            }
        }
    }

    /** The refusal that a node would give to a watch that begins before this revision. */
    private static RequestFailure compacted(long revision, String title) {
        ObjectNode problem = JsonNodeFactory.instance
                .objectNode()
                .put("type", "urn:parley:problem:compacted")
                .put("title", title)
                .put("status", 410)
                .put("compacted_revision", revision);
        var rejection = new RequestFailure.Rejection(410, ClientRequest.json(problem), problem);
        return new RequestFailure(RequestFailure.Reason.REFUSED, title, false, rejection);
    }

    /** Returns null if there is no stream any more. */
    private SseConnection.@Nullable Event read() {
        SseConnection open = stream;
        if (open == null) {
            return null;
        }
        try {
            SseConnection.Event event = open.next();
            failures = 0;
            return event;
        } catch (IOException ended) {
            open.close();
            stream = null;
            Failover.pause(Failover.backoffMillis(failures++), false);
            return null;
        }
    }

    private JsonNode data(SseConnection.Event event) {
        return failover.transport().parse(event.data().getBytes(StandardCharsets.UTF_8));
    }

    private void connect(String parameter, RequestTimeouts timeouts) {
        if (!closed) {
            var opened = new SseConnection(failover, target + parameter, timeouts);
            requireSameLog(opened);
            stream = opened;
        }
        if (closed) {
            close();
        }
    }

    private void requireSameLog(SseConnection opened) {
        Optional<String> named = opened.headers().firstValue("Parley-Log");
        if (log.isEmpty()) {
            log = named;
        } else if (named.isPresent() && !named.equals(log)) {
            opened.close();
            throw compacted(
                    opened.headers().firstValueAsLong("Parley-Revision").orElse(0),
                    "The watch cannot resume, because the cluster's data has been replaced");
        }
    }

    /** Ends a call of {@link #next} that is waiting. */
    @Override
    public void close() {
        closed = true;
        SseConnection open = stream;
        if (open != null) {
            open.close();
        }
    }
}
