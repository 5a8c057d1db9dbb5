package dev.parley.store.turns;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Records who has used the turns and how long requests have waited, for operators. Thread-safe. */
public final class TurnUsage {
    private static final long PERIOD_NANOS = Duration.ofSeconds(30).toNanos();
    private static final int ORIGINS_MAX = 256;

    /**
     * The last 30 to 60 seconds.
     *
     * @param heaviest the user or address that has held turns for the longest time
     */
    public record Recent(Duration waited, long refused, Duration worked, Party heaviest, Duration workedByHeaviest) {}

    private static final class Period {
        final Map<Party, Long> nanosByOrigin = new HashMap<>();
        long workedNanos;
        long waitedNanos;
        long refused;
    }

    private final LongSupplier nanos;
    private Period previous = new Period();
    private Period current = new Period();
    private long currentNumber;
    private long waitedNanos;
    private long refusals;

    TurnUsage(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private Period period() {
        long number = Math.floorDiv(nanos.getAsLong(), PERIOD_NANOS);
        if (number != currentNumber) {
            previous = number == currentNumber + 1 ? current : new Period();
            current = new Period();
            currentNumber = number;
        }
        return current;
    }

    synchronized void worked(Party party, long duration) {
        Period period = period();
        Map<Party, Long> origins = period.nanosByOrigin;
        if (origins.size() >= ORIGINS_MAX && !origins.containsKey(party.origin())) {
            origins.remove(Collections.min(origins.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
        origins.merge(party.origin(), duration, Long::sum);
        period.workedNanos += duration;
    }

    synchronized void waited(long duration) {
        period().waitedNanos += duration;
        waitedNanos += duration;
    }

    synchronized void refused() {
        period().refused++;
        refusals++;
    }

    /** The sum of all finished waits since the start. */
    public synchronized double waitedSeconds() {
        return waitedNanos / 1e9;
    }

    public synchronized long refusals() {
        return refusals;
    }

    /** Empty if nobody has had a turn recently. */
    public synchronized Optional<Recent> recent() {
        Map<Party, Long> origins = new HashMap<>(period().nanosByOrigin);
        previous.nanosByOrigin.forEach((origin, duration) -> origins.merge(origin, duration, Long::sum));
        return origins.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(heaviest -> new Recent(
                        Duration.ofNanos(previous.waitedNanos + current.waitedNanos),
                        previous.refused + current.refused,
                        Duration.ofNanos(previous.workedNanos + current.workedNanos),
                        heaviest.getKey(),
                        Duration.ofNanos(heaviest.getValue())));
    }
}
