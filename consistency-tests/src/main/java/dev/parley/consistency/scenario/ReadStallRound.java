package dev.parley.consistency.scenario;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.DiskDelays;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeBuild;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.ZooKeeperRole;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Stalls the reads of one node's tables while many clients ask it for data that it has not cached. The node must keep responding to probes
 * and step aside, the other nodes must accept writes, and {@code parley doctor} must name the disk.
 */
final class ReadStallRound implements Round {
    private static final Duration REACTS_WITHIN = Duration.ofSeconds(30);

    private final NodeBuild build;
    private Optional<Ballast> ballast = Optional.empty();

    private ReadStallRound(NodeBuild build) {
        this.build = build;
    }

    static Soak.Start start(TestBed bed) {
        return new Soak.Start(bed.nodesWithDiskDelays(3, Map.of(), false), new ReadStallRound(bed.build()));
    }

    @Override
    public String perform(TestContext context, int number) {
        Ballast written = ballast.orElseGet(() -> Ballast.write(context.anyMachine()));
        ballast = Optional.of(written);
        ZooKeeperRole role = number % 2 == 1 ? ZooKeeperRole.LEADER : ZooKeeperRole.FOLLOWER;
        Machine victim = role.choose(context.cluster(), context.random());
        NodeClient client = context.client(victim);
        var reading = new AtomicBoolean(true);
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            // Requests must be under way when the stall begins. Later ones wait for the replica, and never reach the
            // disk.
            IntStream.range(0, Ballast.PARTS)
                    .forEach(part -> readers.execute(() -> {
                        while (reading.get()) {
                            written.read(client, part);
                        }
                    }));
            try {
                context.pause(Duration.ofSeconds(2), Duration.ofSeconds(3));
                context.step("stall the reads of " + victim.name(), () -> victim.diskDelays()
                        .stall(NodeFiles.TABLES, DiskDelays.Calls.READS));
                context.await(
                        () -> !victim.diskDelays().delayedCalls().isEmpty(), REACTS_WITHIN, "no read was blocked");
            } finally {
                reading.set(false);
            }
            return observe(context, victim);
        } finally {
            context.healed();
            context.step("heal " + victim.name(), () -> victim.diskDelays().heal());
        }
    }

    private String observe(TestContext context, Machine victim) {
        long blocked = Prober.nowMillis();
        expect(
                context,
                () -> MachineProbe.status(victim, "GET", "/readyz") == 503,
                "still-ready",
                "its /readyz did not respond with 503");
        long unready = Prober.nowMillis() - blocked;
        expect(
                context,
                () -> context.survivorOf(victim)
                        .send("PUT", "/v1/kv/beside-stalled-reads")
                        .success(),
                "stalled",
                "the other nodes accepted no write");
        for (Machine asked : context.cluster().machines()) {
            expect(
                    context,
                    () -> build.doctor(asked)
                            .lines()
                            .anyMatch(line -> line.contains("the disk of " + victim.name() + " has stalled (tables")
                                    && line.contains("stepped aside")),
                    "unnoticed",
                    "doctor did not name the disk when it asked " + asked.name());
        }
        expect(
                context,
                () -> MachineProbe.status(victim, "GET", "/livez") == 200,
                "not-alive",
                "its /livez did not respond");
        return victim.diskDelays().delayedCalls().size() + " reads of " + victim.name()
                + " blocked; it was not ready after " + unready + " ms";
    }

    private static void expect(TestContext context, BooleanSupplier condition, String kind, String complaint) {
        if (!Polling.await(condition, REACTS_WITHIN)) {
            context.reportViolation(kind, "While the reads of a node were stalled, " + complaint + ".");
        }
    }
}
