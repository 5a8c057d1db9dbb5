package dev.parley.client;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;

/** Computes the due times of cron schedules, which the client cannot parse. */
interface JobCalendar {
    /** The schedule of one job. */
    record Schedule(String job, String expression, ZoneId zone) {
        public Schedule {
            Objects.requireNonNull(expression, "the schedule is null");
            Objects.requireNonNull(zone, "the zone is null");
        }
    }

    /**
     * Returns the latest due time from {@code from} up to now, and the first one after now. Without {@code from}, nothing is due.
     *
     * @throws ParleyException for a malformed schedule, and with the status 404 if no node has a calendar
     */
    RecurringJob.Turn ask(Nodes nodes, Schedule schedule, Optional<Instant> from);
}
