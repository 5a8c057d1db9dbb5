package dev.parley.http.api.cluster.metrics;

import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** What was measured of a node during the last hour, every five seconds. Any thread. */
final class LastHour {
    static final int INTERVAL_SECONDS = 5;
    static final int SAMPLES_MAX = 3_600 / INTERVAL_SECONDS;

    /**
     * What was counted since the start, or holds at the moment.
     *
     * @param requests that were answered
     * @param requestMicros that they took together
     * @param logBytes of the log that are not trimmed
     */
    record Reading(long atMillis, long requests, long requestMicros, long revision, long logBytes, long heapBytes) {}

    /**
     * What happened between two readings.
     *
     * @param latencyMicros the mean time until a request was answered; 0 when there was none
     */
    private record Sample(long requests, long latencyMicros, long revisions, long logBytes, long heapBytes) {
        static Sample between(Reading before, Reading now) {
            long requests = now.requests() - before.requests();
            long latency = requests > 0 ? (now.requestMicros() - before.requestMicros()) / requests : 0;
            // A node that has just opened its tables did not write what they hold.
            long revisions = before.revision() == 0 ? 0 : Math.max(0, now.revision() - before.revision());
            return new Sample(requests, latency, revisions, now.logBytes(), now.heapBytes());
        }
    }

    private final Deque<Sample> samples = new ArrayDeque<>();
    private Reading last;

    /** @param first where counting begins */
    LastHour(Reading first) {
        last = first;
    }

    /** Measures until the end. */
    void keep(Supplier<Reading> measure, CountDownLatch end) {
        try {
            while (!end.await(INTERVAL_SECONDS, TimeUnit.SECONDS)) {
                add(measure.get());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void add(Reading now) {
        if (samples.size() == SAMPLES_MAX) {
            samples.removeFirst();
        }
        samples.addLast(Sample.between(last, now));
        last = now;
    }

    /** Writes an array for each measure, oldest first, into an object that has begun. */
    synchronized void writeTo(JsonWriter json) {
        json.name("until").text(Times.format(last.atMillis()));
        json.name("interval_seconds").number(INTERVAL_SECONDS);
        write(json, "requests", Sample::requests);
        write(json, "latency_micros", Sample::latencyMicros);
        write(json, "revisions", Sample::revisions);
        write(json, "log_bytes", Sample::logBytes);
        write(json, "heap_bytes", Sample::heapBytes);
    }

    private void write(JsonWriter json, String name, ToLongFunction<Sample> measure) {
        json.name(name).array();
        samples.forEach(sample -> json.number(measure.applyAsLong(sample)));
        json.endArray();
    }
}
