package dev.parley.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Divides time into periods of equal length, which are aligned to the Unix epoch. */
record JobPeriod(Duration length) implements RecurringJob.Timetable {
    private static final Duration LENGTH_MAX = Duration.ofDays(366);

    JobPeriod {
        if (length.getNano() != 0 || length.getSeconds() < 1 || length.compareTo(LENGTH_MAX) > 0) {
            throw new IllegalArgumentException("a period must be whole seconds, from 1 s to 366 days, was " + length);
        }
    }

    Instant startAt(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond() - Math.floorMod(time.getEpochSecond(), length.getSeconds()));
    }

    @Override
    public RecurringJob.Turn turn(RunClaims claims, RunClaims.Reading reading, HeldLock term) {
        Instant start = startAt(reading.now());
        Instant next = start.plus(length);
        if (reading.isUnclaimed(start)
                || (reading.startSeconds() == start.getEpochSecond() && claims.isOwed(reading))) {
            return new RecurringJob.Turn(reading.now(), Optional.of(start), next);
        }
        // A job whose period has been made longer would otherwise count as overdue.
        if (reading.state().equals("done")
                && reading.last().has("next")
                && reading.nextSeconds() < next.getEpochSecond()) {
            claims.announce(reading, next, term);
        }
        return new RecurringJob.Turn(reading.now(), Optional.empty(), next);
    }
}
