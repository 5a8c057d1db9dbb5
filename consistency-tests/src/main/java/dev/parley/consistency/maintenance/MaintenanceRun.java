package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.SearchLimits;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.run.Plan;
import dev.parley.consistency.run.Recorder;
import dev.parley.consistency.run.RoundsOutcome;
import dev.parley.consistency.run.RunFiles;
import dev.parley.consistency.run.RunOutcome;
import dev.parley.consistency.run.TestBed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Performs each chosen action once per round while the bystanders work. A violation ends the run after its round. */
public final class MaintenanceRun {
    public static final String NAME = "maintenance";

    /** The heap of a pod of the Helm chart, both compilers, and Parley's default session timeout. */
    private static final Map<String, String> SETTINGS =
            Map.of("PARLEY_JAVA_OPTIONS", "-Xmx512m", "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "6s");

    private static final Duration SETTLING = Duration.ofSeconds(5);
    private static final Duration SAMPLE = Duration.ofSeconds(2);

    private final List<MaintenanceAction> actions;
    private final Consumer<String> progress;
    private final Recorder recorder = new Recorder();
    private int completed;

    /** @param chosen some of {@link #choices}; none for all single actions */
    public MaintenanceRun(List<String> chosen, Consumer<String> progress) {
        this.actions = allActions()
                .filter(action -> (chosen.isEmpty() && !isPair(action))
                        || chosen.contains(action.name())
                        || chosen.contains(action.group().toString()))
                .toList();
        this.progress = progress;
        if (actions.stream().map(MaintenanceRun::isPair).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "pairs cannot be combined with single actions, because a compaction would delete their data");
        }
    }

    private static boolean isPair(MaintenanceAction action) {
        return action.group() == MaintenanceAction.Group.PAIRS;
    }

    private static Stream<MaintenanceAction> allActions() {
        return Stream.of(RestartActions.all(), NeighbourActions.all(), PairActions.all())
                .flatMap(List::stream);
    }

    /** Returns the names of the actions and of their groups. */
    public static List<String> choices() {
        return allActions()
                .flatMap(action -> Stream.of(action.group().toString(), action.name()))
                .distinct()
                .toList();
    }

    /**
     * @param directory gets the nodes' logs
     * @param seed decides the order of the pairs and of the nodes, and so the node that the neighbours load
     */
    public RoundsOutcome run(TestBed bed, Path directory, int rounds, long seed) throws InterruptedException {
        long begun = System.nanoTime();
        List<String> order = new ArrayList<>(List.of("n1", "n2", "n3"));
        Collections.rotate(order, Math.floorMod(seed, order.size()));
        try (Cluster cluster = startCluster(bed, order)) {
            List<Machine> nodes = cluster.machines().stream()
                    .sorted(Comparator.comparingInt(node -> order.indexOf(node.name())))
                    .toList();
            try (var site =
                    new MaintenanceSite(cluster, nodes, recorder, bed.build().jar())) {
                progress.accept("is storing the data for its actions");
                actions.forEach(site::prepareOnce);
                try (var bystanders = new Bystanders(site)) {
                    Verdict verdict = performRounds(site, bystanders, rounds, new Random(seed));
                    List<String> groups = actions.stream()
                            .map(action -> action.group().toString())
                            .distinct()
                            .toList();
                    var plan = new Plan(
                            NAME,
                            groups,
                            Duration.ZERO,
                            bystanders.count(),
                            bystanders.rate(),
                            seed,
                            BystanderClient.TIMEOUT);
                    Duration took = Duration.ofNanos(System.nanoTime() - begun);
                    var outcome = new RunOutcome(
                            plan,
                            cluster.describe(),
                            Checkers.guarantee("bystanders"),
                            recorder.history(),
                            verdict,
                            took);
                    return new RoundsOutcome(outcome, completed, site.readyAfterMillis());
                }
            } catch (FailedCall failure) {
                throw new ClusterException("the soak could not be set up: " + failure.error(), failure);
            } finally {
                RunFiles.logs(directory, cluster);
            }
        }
    }

    private Cluster startCluster(TestBed bed, List<String> nodes) {
        Map<String, String> settings = new HashMap<>(SETTINGS);
        if (hasPairs()) {
            // The loads of many pairs would otherwise add up to gigabytes.
            settings.put("PARLEY_COMPACTION_AGE", "2m");
        }
        boolean upgrades = actions.stream().anyMatch(PairActions::isUpgrade);
        return bed.secureContainers(
                nodes.size(), settings, upgrades ? Map.of(nodes.getLast(), NodeActions.HELD_LEVEL) : Map.of());
    }

    private boolean hasPairs() {
        return actions.stream().anyMatch(MaintenanceRun::isPair);
    }

    private Verdict performRounds(MaintenanceSite site, Bystanders bystanders, int rounds, Random random)
            throws InterruptedException {
        Verdict evidence = Verdict.valid();
        var inspection = new NodeInspection(site);
        Runnable afterAction = hasPairs() ? startApplications(site, inspection) : () -> {};
        bystanders.start();
        sampleLatency(site, BystanderChecker.BASELINE);
        try {
            do {
                for (MaintenanceAction action : drawRound(random)) {
                    bystanders.returnToTarget();
                    progress.accept((completed + 1) + "/" + rounds + ": " + action.name() + ": "
                            + perform(site, action, afterAction));
                    if (action.group() == MaintenanceAction.Group.NEIGHBOURS) {
                        bystanders.returnToTarget();
                        sampleLatency(site, BystanderChecker.SETTLED);
                    }
                }
                completed++;
            } while (completed < rounds
                    && !actions.stream().allMatch(PairActions::isUpgrade)
                    && judge().answer() != Validity.INVALID);
        } catch (ClusterException stuck) {
            evidence = Verdict.unknown(new Finding("not-recovered", "", stuck.getMessage() + "."));
        }
        bystanders.finish();
        return judge().and(evidence).and(inspection.verdict());
    }

    /** Returns the checks that follow each pair. */
    private static Runnable startApplications(MaintenanceSite site, NodeInspection inspection) {
        var applications = new Applications(site);
        return () -> {
            inspection.sampleResources();
            applications.verify();
        };
    }

    private List<MaintenanceAction> drawRound(Random random) {
        return hasPairs() ? PairActions.drawRound(actions, completed == 0, random) : actions;
    }

    private static String perform(MaintenanceSite site, MaintenanceAction action, Runnable check) {
        // A restart names its nodes in periods of their own.
        String node = action.group() == MaintenanceAction.Group.NEIGHBOURS
                ? site.target().name()
                : "";
        return site.period(action.name(), node, () -> {
            try {
                String evidence = action.perform().apply(site);
                check.run();
                return evidence;
            } catch (FailedCall failure) {
                site.note(action.name(), BystanderChecker.FAILURE, failure.error());
                return "failed: " + failure.error();
            }
        });
    }

    private static void sampleLatency(MaintenanceSite site, String period) throws InterruptedException {
        Thread.sleep(SETTLING);
        site.note(period, "begin", "");
        Thread.sleep(SAMPLE);
        site.note(period, "end", "");
    }

    private Verdict judge() {
        return new BystanderChecker().check(recorder.history(), SearchLimits.standard());
    }
}
