package dev.parley.coordination.hook;

import dev.parley.coordination.event.Event;
import dev.parley.store.view.Hooks.Hook;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * What one hook is told of one scope, one event after the other: an event is told again until it was taken, and only then the
 * next one. One thread.
 */
final class RetryQueue {
    static final Duration AGAIN_FIRST = Duration.ofSeconds(1);
    static final Duration AGAIN_LAST = Duration.ofMinutes(1);
    private static final int DOUBLINGS_MAX = 10;

    /** The events of a node are small, and the hooks share them. All backlogs together refer to 13,000 at most. */
    static final int BACKLOG_MAX = 100;

    /** @param position of the event in its feed */
    record Waiting(Event event, long position) {}

    private final Event.Scope scope;

    /** The events of this node that left its list before their turn came. The state machine keeps those of the cluster. */
    private final Deque<Waiting> backlog = new ArrayDeque<>();

    /** How many events of this node were dropped since {@link #countedSinceNanos}. */
    private int missed;

    private long countedSinceNanos;

    private Hook hook;
    private long position;
    private Optional<Waiting> waiting = Optional.empty();
    private int failures;
    private long notBeforeNanos;
    private boolean underWay;
    private long sentNanos;

    /** Whether the hook's last result already says that its host cannot be reached. */
    private boolean showsOutage;

    /** @param position the hook is told of what comes behind it */
    RetryQueue(Hook hook, Event.Scope scope, long position, long nowNanos) {
        this.hook = hook;
        this.scope = scope;
        this.position = position;
        this.notBeforeNanos = nowNanos;
        this.countedSinceNanos = nowNanos;
    }

    Hook hook() {
        return hook;
    }

    Event.Scope scope() {
        return scope;
    }

    long position() {
        return position;
    }

    Optional<Waiting> waiting() {
        return waiting;
    }

    Optional<HookTarget> target() {
        return HookTarget.of(hook.url());
    }

    boolean isUnderWay() {
        return underWay;
    }

    /** What waited for the former address goes to the new one, unless it is not wanted any more. */
    void changed(Hook now, long nowNanos) {
        if (!now.equals(hook)) {
            // An event that is dropped here is read from its feed again, and checked against the new scope.
            boolean keepsScope = now.scope().equals(hook.scope());
            hook = now;
            waiting =
                    waiting.filter(next -> keepsScope && now.wants(next.event().name()));
            backlog.removeIf(kept -> !now.wants(kept.event().name()));
            missed = 0;
            countedSinceNanos = nowNanos;
            failures = 0;
            showsOutage = false;
            notBeforeNanos = nowNanos;
        }
    }

    /** This one is next. */
    void offer(Event event, long at) {
        waiting = Optional.of(new Waiting(event, at));
    }

    /** An event that the hook wants has left the node's list. */
    void unlisted(Waiting event) {
        if (event.position() <= position || waiting.equals(Optional.of(event))) {
            return;
        }
        backlog.addLast(event);
        if (backlog.size() > BACKLOG_MAX) {
            backlog.removeFirst();
            missed = Math.clamp(missed + 1L, 0, Integer.MAX_VALUE);
        }
    }

    /** Makes the oldest event of the backlog the next one, and returns false if there is none. */
    boolean offerFromBacklog() {
        waiting = Optional.ofNullable(backlog.pollFirst());
        return waiting.isPresent();
    }

    /** How many events of this node were dropped since the hook last changed. */
    int missed() {
        return missed;
    }

    /** Tells the present count of {@link #missed} from earlier ones. */
    long countedSinceNanos() {
        return countedSinceNanos;
    }

    /** There is nothing for it up to here. */
    void passed(long upTo) {
        position = Math.max(position, upTo);
    }

    boolean isDue(long nowNanos) {
        return waiting.isPresent() && !underWay && nowNanos - notBeforeNanos >= 0;
    }

    boolean isFailing() {
        return failures > 0;
    }

    /** Whether the first attempt at an event has been under way for less than this long. */
    boolean isStarting(long nowNanos, Duration period) {
        return underWay && !isFailing() && nowNanos - sentNanos < period.toNanos();
    }

    /** Returns false if the outage has been noted since the last call. */
    boolean noteOutage() {
        boolean isNew = !showsOutage;
        showsOutage = true;
        return isNew;
    }

    void sent(long nowNanos) {
        underWay = true;
        showsOutage = false;
        sentNanos = nowNanos;
    }

    /** Ends a failed call of an earlier version of the hook, which says nothing about the current one. */
    void abandoned() {
        underWay = false;
    }

    /** Never shortens a delay. */
    void postpone(long untilNanos) {
        if (untilNanos - notBeforeNanos > 0) {
            notBeforeNanos = untilNanos;
        }
    }

    void taken(Waiting told) {
        underWay = false;
        failures = 0;
        passed(told.position());
        waiting = waiting.filter(next -> !next.equals(told));
    }

    void failed(long nowNanos) {
        underWay = false;
        long wait = Math.min(AGAIN_LAST.toMillis(), AGAIN_FIRST.toMillis() << Math.min(failures, DOUBLINGS_MAX));
        failures++;
        postpone(nowNanos + Duration.ofMillis(wait).toNanos());
    }
}
