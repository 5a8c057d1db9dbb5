package dev.parley.http.message;

import java.time.Duration;

/** Tells whether the client of a request keeps sending or receiving, and cuts the client off if it does not. Thread-safe. */
public interface ClientProgress {
    /** For memory that no single client holds up. */
    ClientProgress NEVER_STALLS = new ClientProgress() {
        @Override
        public Duration stalledFor() {
            return Duration.ZERO;
        }

        @Override
        public void restartClock() {}

        @Override
        public void disconnect() {}
    };

    /** How long the client has made no progress worth mentioning. Zero unless the node is waiting for the client right now. */
    Duration stalledFor();

    /** Forgets the time that has passed so far, for example because the client was waiting for the node. */
    void restartClock();

    /** Aborts the request. Does not block. */
    void disconnect();
}
