package dev.parley.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The due times of {@link ParleyClient#onSchedule}. A time counts only if it is no earlier than the one that the job's record announces. So a
 * new or changed schedule never runs at once, and of the times that an outage has missed, only the latest runs.
 */
record CronTimetable(Nodes nodes, JobCalendar calendar, JobCalendar.Schedule schedule)
        implements RecurringJob.Timetable {
    private static final String TOO_OLD =
            "the nodes are too old for a job with a schedule, which needs a version after 1.5";

    @Override
    public void check() {
        try {
            calendar.ask(nodes.briefly(), schedule, Optional.empty());
        } catch (ParleyException failure) {
            throw failure.isNotFound() ? failure.withMessage(TOO_OLD) : failure;
        }
    }

    @Override
    public RecurringJob.Turn turn(RunClaims claims, RunClaims.Reading reading, HeldLock term) {
        if (reading.revision() == 0) {
            RecurringJob.Turn first = ask(Optional.empty());
            claims.announceFirst(first.now(), first.next(), term);
            return first;
        }
        RecurringJob.Turn turn = ask(Optional.of(reading.firstOpenTime()));
        if (turn.due().isPresent()) {
            return turn;
        }
        if (claims.isOwed(reading)) {
            return new RecurringJob.Turn(
                    turn.now(), Optional.of(Instant.ofEpochSecond(reading.startSeconds())), turn.next());
        }
        if (reading.nextSeconds() != turn.next().getEpochSecond()) {
            claims.announce(reading, turn.next(), term);
        }
        return turn;
    }

    private RecurringJob.Turn ask(Optional<Instant> from) {
        try {
            return calendar.ask(nodes, schedule, from);
        } catch (ParleyException failure) {
            // In a rolling upgrade, the only upgraded node may be restarting.
            throw failure.isNotFound() ? ParleyException.unavailable(TOO_OLD) : failure;
        }
    }
}
