package dev.parley.store.backup.continuous;

import java.time.Instant;

/** The moment whose state is to be restored. */
public sealed interface RecoveryPoint {
    /** Whether a state with this revision and time lies after the point. */
    boolean isBefore(long revision, long atMillis);

    /** Whether a history that ends at this revision, and is complete until this time, contains the point. */
    boolean isReachedBy(long revision, long completeUntilMillis);

    /** The newest state that the backup holds. */
    record Latest() implements RecoveryPoint {
        @Override
        public boolean isBefore(long revision, long atMillis) {
            return false;
        }

        @Override
        public boolean isReachedBy(long revision, long completeUntilMillis) {
            return true;
        }

        @Override
        public String toString() {
            return "the latest state";
        }
    }

    record ByRevision(long wanted) implements RecoveryPoint {
        @Override
        public boolean isBefore(long revision, long atMillis) {
            return wanted < revision;
        }

        @Override
        public boolean isReachedBy(long revision, long completeUntilMillis) {
            return wanted <= revision;
        }

        @Override
        public String toString() {
            return "revision " + wanted;
        }
    }

    record ByTime(long wantedMillis) implements RecoveryPoint {
        @Override
        public boolean isBefore(long revision, long atMillis) {
            return wantedMillis < atMillis;
        }

        @Override
        public boolean isReachedBy(long revision, long completeUntilMillis) {
            return wantedMillis <= completeUntilMillis;
        }

        @Override
        public String toString() {
            return Instant.ofEpochMilli(wantedMillis).toString();
        }
    }
}
