package dev.parley.http.cli.bench.load;

import java.util.BitSet;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/** Which clients of a fleet have received the expected version of the configuration, and when. */
final class FleetProgress {
    private final LongSupplier nanos;
    private final BitSet clients = new BitSet();
    private final Histogram delayMicros = new Histogram(3);
    private String version = "";
    private int count;
    private long beganAt;
    private long lastArrivalAt;

    FleetProgress(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Starts the clock. */
    void expect(String newVersion) {
        version = newVersion;
        clients.clear();
        delayMicros.reset();
        count = 0;
        beganAt = nanos.getAsLong();
        lastArrivalAt = beganAt;
    }

    /** A client counts once, and only if the text that it received has the expected version. */
    void received(int client, String text) {
        if (text.contains(version) && !clients.get(client)) {
            clients.set(client);
            count++;
            lastArrivalAt = nanos.getAsLong();
            delayMicros.recordValue((lastArrivalAt - beganAt) / 1000);
        }
    }

    int count() {
        return count;
    }

    Histogram delayMicros() {
        return delayMicros;
    }

    long nanosUntilLast() {
        return lastArrivalAt - beganAt;
    }

    long nanosSinceLast() {
        return nanos.getAsLong() - lastArrivalAt;
    }
}
