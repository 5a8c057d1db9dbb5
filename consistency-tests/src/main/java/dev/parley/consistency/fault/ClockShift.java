package dev.parley.consistency.fault;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.Ability;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.Random;

/**
 * Moves the wall clock of one node. libfaketime does it and rereads its file every second. The monotonic clock goes on as before, as on a real machine whose
 * time is corrected.
 */
final class ClockShift implements Fault {
    private static final int[] SHIFTS_SECONDS = {-288, -60, -5, 5, 60, 288, 86_400};
    private static final int TOLERANCE_SECONDS = 3;
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(15);

    private Optional<Machine> shifted = Optional.empty();
    private int seconds;

    @Override
    public Ability needs() {
        return Ability.CLOCK;
    }

    @Override
    public String begin(Cluster cluster, Random random) {
        Machine machine =
                cluster.machines().get(random.nextInt(cluster.machines().size()));
        shifted = Optional.of(machine);
        seconds = SHIFTS_SECONDS[random.nextInt(SHIFTS_SECONDS.length)];
        machine.shell("printf '%+d' " + seconds + " > /faketime/offset");
        return machine.name() + " by " + seconds + " s";
    }

    /** Waits for the shift, because a short fault could otherwise end before libfaketime has reread its file. */
    @Override
    public String evidence(Cluster cluster) {
        return Polling.find(this::observedShift, SEEN_WITHIN).orElse("");
    }

    /** Every answer of a node carries its own time. */
    private Optional<String> observedShift() {
        Instant now = Instant.now();
        return shifted.flatMap(
                        machine -> MachineProbe.ask(machine, "GET", "/livez").header("date"))
                .map(date -> Duration.between(now, Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date)))
                        .toSeconds())
                .filter(shift -> shift != 0 && Math.abs(shift - seconds) <= TOLERANCE_SECONDS)
                .map(shift -> "the node's clock is off by " + shift + " s");
    }

    @Override
    public void end(Cluster cluster) {
        shifted.ifPresent(machine -> machine.shell("printf '+0' > /faketime/offset"));
        shifted = Optional.empty();
    }
}
