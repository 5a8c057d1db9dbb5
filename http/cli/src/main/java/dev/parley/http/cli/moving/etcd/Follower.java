package dev.parley.http.cli.moving.etcd;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Watches a range of an etcd from a revision on. A watch that ends is begun again behind the last change that came, so none is missed;
 * one may come twice. Any thread may ask.
 */
final class Follower implements AutoCloseable {
    private static final int CHANGES_WAITING_MAX = 10_000;
    private static final long AGAIN_MILLIS = 500;

    private final Gateway source;
    private final Range range;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>(CHANGES_WAITING_MAX);
    private final Thread reader =
            Thread.ofPlatform().daemon().name("follow-etcd").unstarted(this::read);
    private volatile Optional<String> lost = Optional.empty();
    private volatile boolean closed;
    private long next;

    record Event(long revision, Change change) {}

    /** @param from the first revision that is wanted */
    Follower(Gateway source, Range range, long from) {
        this.source = source;
        this.range = range;
        this.next = from;
    }

    Follower start() {
        reader.start();
        return this;
    }

    private void read() {
        while (!closed && lost.isEmpty()) {
            ObjectNode create = JsonNodeFactory.instance.objectNode();
            create.putObject("create_request")
                    .put("key", range.start())
                    .put("range_end", range.end())
                    .put("start_revision", next);
            try {
                source.ask("/v3/watch", create.toString(), this::take);
            } catch (MovingFailure failure) {
                if (!failure.mayPass()) {
                    lost = Optional.of(String.valueOf(failure.getMessage()));
                }
            }
            pause();
        }
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
        } catch (InterruptedException interrupted) {
            closed = true;
        }
    }

    private boolean take(Iterator<JsonNode> messages) {
        while (!closed && messages.hasNext()) {
            JsonNode result = messages.next().path("result");
            if (result.path("canceled").asBoolean(false)) {
                lost = Optional.of("etcd has compacted the changes after revision " + (next - 1));
                return false;
            }
            for (JsonNode event : result.path("events")) {
                boolean isDeletion = event.path("type").asString("").equals("DELETE");
                long revision = event.at("/kv/mod_revision").asLong(0);
                try {
                    events.put(new Event(revision, new Change(Item.of(event.path("kv")), isDeletion)));
                } catch (InterruptedException interrupted) {
                    closed = true;
                    return false;
                }
                // Not the one behind it: more changes of this revision may be in the next message.
                next = revision;
            }
        }
        return true;
    }

    /** The next changes, in their order; none when there are none for a moment. */
    List<Event> next(int most) throws InterruptedException {
        List<Event> some = new ArrayList<>();
        Event first = events.poll(AGAIN_MILLIS, TimeUnit.MILLISECONDS);
        if (first != null) {
            some.add(first);
            events.drainTo(some, most - 1);
        }
        return some;
    }

    /** Why nothing more comes. */
    Optional<String> lost() {
        return events.isEmpty() ? lost : Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        reader.interrupt();
    }
}
