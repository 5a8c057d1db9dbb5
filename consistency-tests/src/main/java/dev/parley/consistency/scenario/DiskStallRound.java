package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.ProgramInstance;
import dev.parley.consistency.checker.StallChecker;
import dev.parley.consistency.checker.StallChecker.Observation;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Stalls one kind of file on a node that runs a singleton. If the files are {@linkplain NodeFiles#isEssential essential}, the node must step
 * aside, and return by itself afterwards. Otherwise it must keep working. In both cases, writes through the other nodes must resume within five
 * seconds, and the singleton must never run twice.
 *
 * <p>A stall lasts until the cluster has reacted, not for a fixed time, so a round is short unless it fails.
 */
final class DiskStallRound implements Round {
    /** The product's defaults. Other scenarios change them, but the bound of five seconds is a promise about the defaults. */
    static final Map<String, String> DEFAULT_TIMEOUTS =
            Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "6s", "PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT", "700ms");

    private static final Duration REACTS_WITHIN = Duration.ofSeconds(30);
    private static final Duration RETURNS_WITHIN = Duration.ofSeconds(60);

    /** A node steps aside after about two seconds, so this shows that it will not do so. */
    private static final Duration UNDISTURBED_FOR = Duration.ofSeconds(4);

    /** An old instance that has outlived its placement ticks several times during this period. */
    private static final Duration OVERLAP_VISIBLE_AFTER = Duration.ofMillis(500);

    private final ClockSingleton singleton;
    private final List<Stall> upcoming = new ArrayList<>();
    private final List<Long> gapMillis = new ArrayList<>();

    private DiskStallRound(ClockSingleton singleton) {
        this.singleton = singleton;
    }

    /** @param secure whether the nodes are containers that require TLS, and log to standard error as the image does */
    static Soak.Start start(TestBed bed, boolean secure) {
        Map<String, String> settings = new HashMap<>(DEFAULT_TIMEOUTS);
        settings.put("PARLEY_PROCESSES_COMMANDS", ClockSingleton.definition(bed, secure || bed.containers()));
        // A node notices a stall only when it uses the files, so the clients' writes must reach these files often.
        settings.put("PARLEY_STORAGE_FLUSH_INTERVAL", "1s");
        settings.put("PARLEY_AUDIT_LEVEL", "writes");
        if (secure) {
            settings.put("PARLEY_LOGGING_FILE", "-");
        }
        Cluster cluster = bed.nodesWithDiskDelays(3, settings, secure);
        return new Soak.Start(cluster, new DiskStallRound(ClockSingleton.in(bed, cluster, "clock")));
    }

    @Override
    public String perform(TestContext context, int number) throws InterruptedException {
        if (upcoming.isEmpty()) {
            upcoming.addAll(Stall.cycle(context.random()));
        }
        Stall stall = upcoming.removeFirst();
        Machine victim = stall.role().choose(context.cluster(), context.random());
        if (!singleton.moveTo(victim, context.survivorOf(victim), SingletonGroup.SETTLED_WITHIN)) {
            throw new ClusterException("the singleton did not start on " + victim.name());
        }
        return new Trial(context, stall, victim).run();
    }

    @Override
    public void verify(TestContext context) {
        if (!Polling.await(() -> !singleton.tickingOn().isEmpty(), REACTS_WITHIN)) {
            context.reportViolation("not-running", "The singleton did not run after the stall had ended.");
        }
        reportOverlaps(context);
    }

    private void reportOverlaps(TestContext context) {
        ProgramInstance.overlaps(singleton.name(), singleton.instances())
                .forEach(finding -> context.reportViolation(finding.kind(), finding.sentence()));
    }

    @Override
    public String summary() {
        return gapMillis.stream()
                .sorted()
                .map(String::valueOf)
                .collect(Collectors.joining(" ", "longest gap between writes in each round, sorted: ", " ms"));
    }

    /** One stall, from its beginning until the victim is ready again. */
    private final class Trial {
        private final TestContext context;
        private final Stall stall;
        private final Machine victim;
        private final List<Machine> healthy;
        private final String description;
        private final List<String> unmet = new ArrayList<>();

        Trial(TestContext context, Stall stall, Machine victim) {
            this.context = context;
            this.stall = stall;
            this.victim = victim;
            this.healthy = context.cluster().machines().stream()
                    .filter(machine -> !machine.equals(victim))
                    .toList();
            this.description = stall.describe(victim.name());
        }

        String run() throws InterruptedException {
            StallProbes probes = new StallProbes(
                    context.client(victim),
                    healthy.stream().map(context::client).toList());
            String reaction;
            try {
                reaction = stallAndHeal(probes);
                expect(() -> context.isReady(victim), RETURNS_WITHIN, "not-returned", "the node did not become ready");
            } finally {
                judge(probes.stop(description));
            }
            if (!unmet.isEmpty()) {
                reportOverlaps(context);
                throw new ClusterException("during or after the stall of " + description + ", " + unmet.getFirst());
            }
            return "stalled " + description + "; " + reaction + "; writes paused for at most " + gapMillis.getLast()
                    + " ms";
        }

        private String stallAndHeal(StallProbes probes) throws InterruptedException {
            context.step("stall " + description, () -> victim.diskDelays().stall(stall.files(), stall.calls()));
            try {
                String file = awaitBlockedCall();
                String reaction = stall.files().isEssential() ? expectToStepAside() : expectToKeepWorking();
                long reacted = Prober.nowMillis();
                context.pause(OVERLAP_VISIBLE_AFTER, OVERLAP_VISIBLE_AFTER);
                expect(() -> probes.haveAllWrittenSince(reacted), "stalled", "writes did not resume");
                probes.stopProbingVictim();
                return file + " blocked first; " + reaction;
            } finally {
                context.healed();
                context.step("heal " + victim.name(), () -> victim.diskDelays().heal());
            }
        }

        /** Returns the file of the first call that was blocked. */
        private String awaitBlockedCall() {
            NodeClient other = context.survivorOf(victim);
            if (stall.files() == NodeFiles.LOG) {
                // A healthy node logs little, but every node logs a change of Parley's leader.
                other.send("POST", "/v1/leader:resign");
            } else if (stall.files() == NodeFiles.CHAT) {
                other.send(
                        "POST",
                        "/v1/chat/rooms/stalls/messages",
                        Map.of("Content-Type", "application/json"),
                        "{\"text\":\"hello\"}");
            }
            return Polling.find(
                            () -> victim.diskDelays().delayedCalls().stream().findFirst(), REACTS_WITHIN)
                    .orElseThrow(() -> new ClusterException("the stall of " + description + " blocked no call"));
        }

        private String expectToStepAside() {
            long blocked = Prober.nowMillis();
            expect(
                    () -> singleton.tickingOn().stream().anyMatch(node -> !node.equals(victim.name())),
                    "not-running",
                    "the singleton did not start on another node");
            long moved = Prober.nowMillis() - blocked;
            expect(() -> readiness() == 503, "still-ready", "the node's /readyz did not respond with 503");
            expect(
                    () -> healthy.stream().anyMatch(Machine::leadsZooKeeper),
                    "still-leading",
                    "no other node became ZooKeeper's leader");
            return "the singleton moved after " + moved + " ms";
        }

        private String expectToKeepWorking() {
            int instances = singleton.instances().size();
            if (Polling.await(() -> readiness() != 200, UNDISTURBED_FOR)) {
                fail("disturbed", "the node stopped being ready");
            } else if (singleton.instances().size() != instances
                    || !Polling.await(() -> singleton.tickingOn().contains(victim.name()), REACTS_WITHIN)) {
                fail("disturbed", "the node's singleton was interrupted");
            } else if (!singleton.moveTo(healthy.getFirst(), context.survivorOf(victim), REACTS_WITHIN)) {
                fail("not-running", "the node did not hand its singleton over");
            }
            return "the node kept working";
        }

        private int readiness() {
            return context.client(victim).send("GET", "/readyz").status();
        }

        private void expect(BooleanSupplier condition, String kind, String complaint) {
            expect(condition, REACTS_WITHIN, kind, complaint);
        }

        /** After one timeout the round has failed, so it does not wait for the other conditions. */
        private void expect(BooleanSupplier condition, Duration timeout, String kind, String complaint) {
            if (unmet.isEmpty() && !Polling.await(condition, timeout)) {
                fail(kind, complaint + " within " + timeout.toSeconds() + " s");
            }
        }

        private void fail(String kind, String complaint) {
            unmet.add(complaint);
            context.reportViolation(kind, "After the stall of " + description + ", " + complaint + ".");
        }

        private void judge(Observation seen) {
            StallChecker.check(seen).forEach(finding -> context.reportViolation(finding.kind(), finding.sentence()));
            gapMillis.add(StallChecker.longestGapMillis(seen));
            context.addFact(
                    "longest_write_gap_ms",
                    new Json.Array(gapMillis.stream().map(Json::of).toList()));
        }
    }
}
