package dev.parley.coordination.event;

import dev.parley.coordination.event.Event.Scope;
import dev.parley.store.view.ClusterEvents.ClusterEvent;
import dev.parley.store.view.ClusterEvents.Field;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The newest events as this node came to know of them, its own and the cluster's, in one order. Any thread. */
public final class EventLog {
    static final int EVENTS_MAX = 2_000;

    private static final String CURSOR = "at-";

    private final String node;
    private final String incarnation;
    private final String prefix;
    private final LongSupplier epochMillis;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();

    // Guarded by lock.
    private final Deque<Event> events = new ArrayDeque<>();
    private final Deque<Positioned> unlisted = new ArrayDeque<>();
    private final EventQueue queue = new EventQueue();
    private long dropped;
    private long own;
    private long stamp;
    private long nextSequence = 1;
    private long newsStamp = Long.MAX_VALUE; // of the first cluster event that is news

    /** @param incarnation of the process; makes the ids of its events its own, and tells when it joined */
    public EventLog(String node, String incarnation, LongSupplier epochMillis) {
        this.node = node;
        this.incarnation = incarnation;
        this.prefix = "n-" + incarnation.substring(0, Math.min(8, incarnation.length())) + "-";
        this.epochMillis = epochMillis;
    }

    /** Something happened on this node. */
    public Event add(String category, String name, String correlation, Field... data) {
        lock.lock();
        try {
            var event = new Event(
                    prefix + ++own,
                    Scope.NODE,
                    category,
                    name,
                    node,
                    epochMillis.getAsLong(),
                    ++stamp,
                    OptionalLong.empty(),
                    correlation,
                    List.of(data));
            append(event);
            return event;
        } finally {
            lock.unlock();
        }
    }

    /** The first cluster event that is not here yet. */
    public long nextSequence() {
        lock.lock();
        try {
            return nextSequence;
        } finally {
            lock.unlock();
        }
    }

    /** The next cluster events, oldest first; those that are here already are passed over. @return the new ones */
    public List<Event> addAgreed(List<ClusterEvent> agreed) {
        List<Event> fresh = new ArrayList<>();
        lock.lock();
        try {
            for (ClusterEvent each : agreed) {
                if (each.sequence() >= nextSequence) {
                    nextSequence = each.sequence() + 1;
                    stamp = Math.max(stamp, each.stamp());
                    Event event = Event.of(each);
                    if (event.name().equals("node_joined")
                            && event.field("incarnation").equals(incarnation)) {
                        newsStamp = Math.min(newsStamp, event.stamp());
                    }
                    append(event);
                    fresh.add(event);
                }
            }
        } finally {
            lock.unlock();
        }
        return fresh;
    }

    /** Whether it happened in the time of this node: of the cluster's events the first is that this process joined. */
    public boolean isNews(Event event) {
        lock.lock();
        try {
            return event.scope() == Scope.NODE || event.stamp() >= newsStamp;
        } finally {
            lock.unlock();
        }
    }

    private void append(Event event) {
        EventQueue.Passed passed = queue.offer(event);
        passed.events().forEach(this::list);
        if (passed.raisesEnded() > 0) {
            tellLevel("queue_lowered", "full");
        }
    }

    private void list(Event event) {
        events.addLast(event);
        if (events.size() > EVENTS_MAX) {
            Event oldest = events.removeFirst();
            dropped++;
            if (oldest.scope() == Scope.NODE) {
                unlisted.addLast(new Positioned(oldest, dropped));
            }
            if (unlisted.size() > EVENTS_MAX) {
                unlisted.removeFirst();
            }
        }
        added.signalAll();
    }

    // -- holding events back ----------------------------------------------------------------------------------------

    /** Ends with {@link #close}, which may be called twice, or by itself when its time runs out. Any thread. */
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }

    /** @param fallsAtNanos when the level falls by itself at the latest; empty when it is 0 */
    public record Level(int level, int depth, OptionalLong fallsAtNanos) {}

    /**
     * Holds every event of a lower priority back until the hold ends: it gets its id and its stamp at once, but is listed, and
     * told to others, only then, after what came before it. When the time runs out the level falls to what it was before, so
     * that somebody who died does not hold everything up.
     *
     * @param by what for, for people
     * @param level 1 to {@link Event#PRIORITY_MAX}
     * @param nowNanos by the clock of {@link #expire}
     */
    public Hold raise(String by, int level, Duration timeout, long nowNanos) {
        if (level < 1 || level > Event.PRIORITY_MAX) {
            throw new IllegalArgumentException("level must be 1 to " + Event.PRIORITY_MAX + ", was " + level);
        }
        lock.lock();
        try {
            long id = queue.raise(level, timeout, nowNanos);
            tellLevel("queue_raised", by);
            return () -> end(id, by);
        } finally {
            lock.unlock();
        }
    }

    private void end(long id, String by) {
        lock.lock();
        try {
            int before = queue.level();
            queue.end(id).forEach(this::list);
            if (queue.level() != before) {
                tellLevel("queue_lowered", by);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends the holds whose time ran out. To be called now and then. @param nowNanos monotonic */
    public void expire(long nowNanos) {
        lock.lock();
        try {
            EventQueue.Passed passed = queue.expire(nowNanos);
            passed.events().forEach(this::list);
            if (passed.raisesEnded() > 0) {
                tellLevel("queue_lowered", "timeout");
            }
        } finally {
            lock.unlock();
        }
    }

    public Level level() {
        lock.lock();
        try {
            return new Level(queue.level(), queue.depth(), queue.fallsAtNanos());
        } finally {
            lock.unlock();
        }
    }

    private void tellLevel(String name, String by) {
        add(Event.QUEUE, name, "", new Field("level", Integer.toString(queue.level())), new Field("by", by));
    }

    /** The stamp of the newest event; what is caused by it gets a larger one. */
    public long stamp() {
        lock.lock();
        try {
            return stamp;
        } finally {
            lock.unlock();
        }
    }

    /** Behind the newest event: {@link #after} it comes what happens from now on. */
    public long newest() {
        lock.lock();
        try {
            return dropped + events.size();
        } finally {
            lock.unlock();
        }
    }

    /** @param position goes back to {@link #after}, for what comes next */
    public record Page(List<Event> events, long position) {}

    /** As text, for {@link #positionOf} of the same process. */
    public String cursor(long position) {
        return CURSOR + prefix + position;
    }

    /** Where an event or a cursor stands; 0, before the oldest, when it is not here (any more). */
    public long positionOf(String id) {
        if (id.startsWith(CURSOR + prefix)) {
            String position = id.substring(CURSOR.length() + prefix.length());
            return position.matches("\\d{1,18}") ? Long.parseLong(position) : 0;
        }
        lock.lock();
        try {
            long position = dropped;
            for (Event event : events) {
                position++;
                if (event.id().equals(id)) {
                    return position;
                }
            }
            return 0;
        } finally {
            lock.unlock();
        }
    }

    /** Oldest first, at most {@code limit}. @param category empty for all */
    public Page after(long position, String category, int limit) {
        lock.lock();
        try {
            List<Event> found = new ArrayList<>();
            long at = dropped;
            long last = Math.max(position, dropped);
            for (Event event : events) {
                at++;
                if (at > position) {
                    if (found.size() == limit) {
                        break;
                    }
                    last = at;
                    if (category.isEmpty() || event.category().equals(category)) {
                        found.add(event);
                    }
                }
            }
            return new Page(List.copyOf(found), last);
        } finally {
            lock.unlock();
        }
    }

    /** An event with its position in this list. */
    public record Positioned(Event event, long position) {}

    /** This node's own events that have left the list since the last call, oldest first. Only the delivery of hooks calls this. */
    public List<Positioned> takeUnlisted() {
        lock.lock();
        try {
            List<Positioned> taken = List.copyOf(unlisted);
            unlisted.clear();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** The first matching event of this node after a position, including those that {@link #takeUnlisted} has yet to return. */
    public Optional<Positioned> nextOwn(long position, Predicate<Event> isWanted) {
        lock.lock();
        try {
            for (Positioned own : unlisted) {
                if (own.position() > position && isWanted.test(own.event())) {
                    return Optional.of(own);
                }
            }
            long at = dropped;
            for (Event event : events) {
                if (++at > position && event.scope() == Scope.NODE && isWanted.test(event)) {
                    return Optional.of(new Positioned(event, at));
                }
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there is an event behind {@code position}. @return false when the time ran out */
    public boolean await(long position, Duration patience) {
        lock.lock();
        try {
            long left = patience.toNanos();
            while (dropped + events.size() <= position && left > 0) {
                left = added.awaitNanos(left);
            }
            return dropped + events.size() > position;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }
}
