package dev.parley.http.cli.config.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notices where a change is dated before its predecessor. A time then no longer divides the history into an earlier and a later part. */
final class FallingDates {
    /** The first changes of a cluster have the dates of their nodes' clocks, which always differ a little. */
    private static final Duration SKEW_MAX = Duration.ofSeconds(1);

    private record Change(long revision, Instant date) {}

    private record Fall(Change older, Change newer) {}

    private @Nullable Change oldest;

    /** The fall that begins at the latest date. */
    private @Nullable Fall highest;

    void addOlder(long revision, Instant date) {
        var change = new Change(revision, date);
        if (oldest != null
                && date.isAfter(oldest.date.plus(SKEW_MAX))
                && (highest == null || date.isAfter(highest.older.date))) {
            highest = new Fall(change, oldest);
        }
        oldest = change;
    }

    /** Returns a warning unless all falls lie before the time, where they cannot affect what the time selects. */
    Optional<String> doubtAbout(Instant time) {
        return Optional.ofNullable(highest)
                .filter(fall -> fall.older.date.isAfter(time))
                .map(fall -> "a clock was wrong: revision " + fall.newer.revision + " is dated " + fall.newer.date
                        + ", but the earlier revision " + fall.older.revision + " is dated " + fall.older.date
                        + ", so a time may select the wrong changes");
    }
}
