package dev.parley.coordination.process.cron;

import dev.parley.store.data.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides over ticks. Pure; the time is handed in.
 *
 * @param catchUp how late a tick may still be run
 * @param unfinished what becomes of a claim whose run did not end
 * @param history how many ticks that are over are remembered
 */
record TickPlan(Schedule schedule, Duration catchUp, Unfinished unfinished, int history) {
    /** The clocks of two nodes may differ so much. A tick that is further ahead was run by a clock that was wrong. */
    static final Duration CLOCKS_DIFFER_MAX = Duration.ofSeconds(5);

    /** What is counted of missed ticks at a time, so that counting them takes no time after a year. */
    static final int MISSED_COUNTED_MAX = 10_000;

    /** A run that takes its node along each time must not go round the cluster for ever. */
    static final int ATTEMPTS_MAX = 5;

    private static final int DUE_MAX = 100;

    /** The clock may be changed while an instance waits for it. */
    private static final Duration WAIT_MAX = Duration.ofMillis(250);

    enum Unfinished {
        SKIP,
        RETRY
    }

    /** What an instance does next. */
    sealed interface Step {
        record Run(Instant tick) implements Step {}

        /** These ticks are not run, as it is too late for them. @param upTo where to go on */
        record Miss(int count, Instant upTo) implements Step {}

        /** The last tick is in the future: the clock was ahead when it was run. */
        record ClockWentBack(Duration by) implements Step {}

        record Wait(Duration time) implements Step {}
    }

    /**
     * To be asked again after each step, because a run takes time.
     *
     * @param last the newest tick that was looked at, or when looking began
     */
    Step next(Instant last, Instant now) {
        if (isAhead(last, now)) {
            return new Step.ClockWentBack(Duration.between(now, last));
        }
        Optional<Instant> next = schedule.after(last);
        if (next.isEmpty() || next.get().isAfter(now)) {
            Duration time = next.map(tick -> Duration.between(now, tick)).orElse(WAIT_MAX);
            return new Step.Wait(time.compareTo(WAIT_MAX) < 0 ? time : WAIT_MAX);
        }
        Instant tooLate = now.minus(catchUp);
        List<Instant> due = schedule.between(last.isBefore(tooLate) ? tooLate : last, now, DUE_MAX);
        Instant first = due.isEmpty() ? now.plusNanos(1) : due.getFirst();
        int missed = 0;
        for (Optional<Instant> tick = next;
                missed < MISSED_COUNTED_MAX && tick.filter(first::isAfter).isPresent();
                tick = schedule.after(tick.get())) {
            missed++;
        }
        return missed == 0 ? new Step.Run(first) : new Step.Miss(missed, first.minusNanos(1));
    }

    boolean isTooLate(Instant tick, Instant now) {
        return !tick.isAfter(now.minus(catchUp));
    }

    private static boolean isAhead(Instant tick, Instant now) {
        return tick.isAfter(now.plus(CLOCKS_DIFFER_MAX));
    }

    /**
     * The time after which a new instance looks for due ticks.
     *
     * @param ticks oldest first
     * @param changedAt when the job's arguments last changed; ticks before that time are neither run nor counted as missed
     */
    static Instant resumeAfter(List<Tick> ticks, Instant changedAt, Instant now) {
        Instant last = newestScheduled(ticks).map(Tick::at).orElse(now);
        Instant changed = changedAt.isAfter(now) ? now : changedAt;
        return changed.isAfter(last) ? changed : last;
    }

    private static Optional<Tick> newestScheduled(List<Tick> ticks) {
        return ticks.reversed().stream().filter(tick -> !tick.isManual()).findFirst();
    }

    /** The tick to go on after: the newest that is recorded, unless a clock that was ahead has run it. */
    static Instant last(List<Tick> ticks, Instant now) {
        return ticks.stream()
                .filter(tick -> !tick.isManual())
                .map(Tick::at)
                .filter(at -> !isAhead(at, now))
                .max(Comparator.naturalOrder())
                .orElse(now);
    }

    /** What becomes of a tick that another life of this process has claimed, and nobody has ended. */
    boolean isRunAgain(Tick claimed) {
        return unfinished == Unfinished.RETRY && claimed.attempt() < ATTEMPTS_MAX;
    }

    /**
     * The ticks to forget, so that there is room for one more. Those that a clock has run too early are counted by themselves,
     * because they must be known when their time comes.
     *
     * @param ticks oldest first
     */
    List<Tick> tooOld(List<Tick> ticks, Instant now) {
        Predicate<Tick> open = tick -> tick.state() == Tick.State.CLAIMED;
        List<Tick> over = ticks.stream().filter(open.negate()).toList();
        List<Tick> early = over.stream().filter(tick -> isAhead(tick.at(), now)).toList();
        List<Tick> past = over.subList(0, over.size() - early.size());
        // Manual runs must not push out the newest scheduled tick, whose record keeps it from running twice.
        List<Tick> pinned = newestScheduled(past).filter(tick -> past.getLast().isManual()).stream()
                .toList();
        int room = Limits.RECORDS_PER_PROCESS_MAX - 1 - (ticks.size() - over.size()) - pinned.size();
        int pastKept = Math.clamp(room, 0, Math.min(history, past.size()));
        int earlyKept = Math.clamp(room - pastKept, 0, Math.min(history, early.size()));
        return Stream.concat(
                        past.subList(0, past.size() - pastKept).stream(),
                        early.subList(0, early.size() - earlyKept).stream())
                .filter(tick -> !pinned.contains(tick))
                .toList();
    }
}
