package dev.parley.coordination.process.cron;

import dev.parley.store.data.Limits;
import dev.parley.store.view.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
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

    static final Duration WAIT_MAX = Duration.ofHours(1);

    enum Unfinished {
        SKIP,
        RETRY
    }

    /** What an instance does next. */
    sealed interface Step {
        record Run(Instant tick) implements Step {}

        /**
         * These ticks are not run, as it is too late for them.
         *
         * @param newest the last of them
         * @param runFollows whether a later tick can run right away
         */
        record Miss(int count, Instant newest, boolean runFollows) implements Step {}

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
        return missed == 0
                ? new Step.Run(first)
                : new Step.Miss(missed, schedule.lastBefore(first, next.get()), !due.isEmpty());
    }

    boolean isTooLate(Instant tick, Instant now) {
        return !tick.isAfter(now.minus(catchUp));
    }

    static boolean isAhead(Instant tick, Instant now) {
        return tick.isAfter(now.plus(CLOCKS_DIFFER_MAX));
    }

    /**
     * How far the log has settled the schedule: up to the newest recorded tick, or the job's activation if it has none, and at least up to
     * the last change of its arguments.
     *
     * @param ticks oldest first
     * @param fallback replaces a time that the log lacks, or that a clock recorded while it was ahead
     */
    Instant settledUpTo(List<Tick> ticks, JobStatus status, Instant fallback, Instant now) {
        Instant active = Instant.ofEpochMilli(status.activeSinceMillis());
        // Runs under a clock that was ahead may have evicted the records of earlier runs, which must not be repeated.
        // A history that was full may have shrunk since, because it drops the ticks that this clock has missed.
        boolean mayHaveEvicted = ticks.size() >= history / 2 && ticks.stream().anyMatch(TickPlan::isScheduledRun);
        boolean isKnown = status.activeSinceMillis() > 0 && !isAhead(active, now) && !mayHaveEvicted;
        Instant recorded = newest(ticks, tick -> !tick.isManual() && !isAhead(tick.at(), now))
                .map(Tick::at)
                .orElse(isKnown ? active : fallback);
        Instant changed = Instant.ofEpochMilli(status.changedAtMillis());
        return Collections.max(List.of(recorded, isAhead(changed, now) ? fallback : changed));
    }

    private static boolean isScheduledRun(Tick tick) {
        return !tick.isManual() && !tick.isMissed();
    }

    private static Optional<Tick> newest(List<Tick> ticks, Predicate<Tick> condition) {
        return ticks.reversed().stream().filter(condition).findFirst();
    }

    /** What becomes of a tick that another life of this process has claimed, and nobody has ended. */
    boolean isRunAgain(Tick claimed) {
        return unfinished == Unfinished.RETRY && claimed.attempt() < ATTEMPTS_MAX;
    }

    /**
     * The ticks to forget, so that there is room for one more. Those that a clock has run too early are counted by themselves,
     * because they must be known when their time comes. Those that such a clock has missed are forgotten, so that they can still run.
     *
     * @param ticks oldest first
     */
    List<Tick> tooOld(List<Tick> ticks, Instant now) {
        Predicate<Tick> open = tick -> tick.state() == Tick.State.CLAIMED;
        List<Tick> over = ticks.stream().filter(open.negate()).toList();
        List<Tick> early = over.stream().filter(tick -> isAhead(tick.at(), now)).toList();
        List<Tick> past = over.subList(0, over.size() - early.size());
        // The newest scheduled tick settles the schedule. If it was missed under a wrong clock, the newest run takes
        // its place again.
        List<Tick> pinned = Stream.of(newest(past, tick -> !tick.isManual()), newest(past, TickPlan::isScheduledRun))
                .flatMap(Optional::stream)
                .filter(tick -> !tick.equals(past.getLast()))
                .distinct()
                .toList();
        int room = Limits.RECORDS_PER_PROCESS_MAX - 1 - (ticks.size() - over.size()) - pinned.size();
        int pastKept = Math.clamp(room, 0, Math.min(history, past.size()));
        int earlyKept = Math.clamp(room - pastKept, 0, Math.min(history, early.size()));
        return Stream.of(
                        past.subList(0, past.size() - pastKept),
                        early.subList(0, early.size() - earlyKept),
                        early.stream().filter(Tick::isMissed).toList())
                .flatMap(List::stream)
                .distinct()
                .filter(tick -> !pinned.contains(tick))
                .toList();
    }
}
