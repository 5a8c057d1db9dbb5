package dev.parley.consistency.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Combines two ordinary actions into one. The manual allows only one voter to be away, so no pair stops two nodes. */
final class PairActions {
    /** One neighbour reads through Parley's API, and one writes through etcd's. */
    private static final Set<String> NEIGHBOURS = Set.of("lists", "etcd-loads");

    private static final String UPGRADE = "upgrade";
    private static final Duration BETWEEN_REPETITIONS = Duration.ofMillis(500);

    private PairActions() {}

    static List<MaintenanceAction> all() {
        List<MaintenanceAction> earlier = new ArrayList<>(List.of(
                action(UPGRADE, NodeActions::finishUpgrade),
                action("restart", NodeActions::restart),
                action("drain", NodeActions::drain),
                action("replacement", NodeActions::replace)));
        List<MaintenanceAction> pairs = new ArrayList<>();
        for (MaintenanceAction second : repeatable()) {
            earlier.forEach(first -> pairs.add(pair(first, second)));
            earlier.add(second);
        }
        return pairs;
    }

    static boolean isUpgrade(MaintenanceAction pair) {
        return pair.name().startsWith(UPGRADE + "+");
    }

    /**
     * Shuffles the pairs. A cluster's format level rises only once, so only the first round has an upgrade, with one of its partners. That
     * pair comes first, so that today's rules apply to all others.
     */
    static List<MaintenanceAction> drawRound(List<MaintenanceAction> pairs, boolean isFirst, Random random) {
        List<MaintenanceAction> shuffled = new ArrayList<>(pairs);
        Collections.shuffle(shuffled, random);
        return Stream.concat(
                        shuffled.stream().filter(PairActions::isUpgrade).limit(isFirst ? 1 : 0),
                        shuffled.stream().filter(pair -> !isUpgrade(pair)))
                .toList();
    }

    private static List<MaintenanceAction> repeatable() {
        return Stream.concat(
                        NeighbourActions.all().stream().filter(action -> NEIGHBOURS.contains(action.name())),
                        Stream.of(
                                action("good-rollout", RolloutActions::rollOutGoodValue),
                                action("bad-rollout", RolloutActions::rollOutBadValue),
                                action("deployment", site -> site.service().deploy()),
                                action("new-certificates", OperatorActions::renewCertificates),
                                action("job-update", site -> site.jobs().update()),
                                action("backup", OperatorActions::backUp),
                                action("compaction", OperatorActions::compact),
                                action("new-token", OperatorActions::issueAndRevokeToken)))
                .toList();
    }

    private static MaintenanceAction action(String name, Function<MaintenanceSite, String> perform) {
        return new MaintenanceAction(name, MaintenanceAction.Group.PAIRS, site -> {}, perform);
    }

    private static MaintenanceAction pair(MaintenanceAction first, MaintenanceAction second) {
        return new MaintenanceAction(
                first.name() + "+" + second.name(),
                MaintenanceAction.Group.PAIRS,
                site -> List.of(first, second).forEach(site::prepareOnce),
                site -> overlap(() -> first.perform().apply(site), () -> second.perform()
                        .apply(site)));
    }

    /** Repeats the second action for as long as the first one lasts. Returns or throws only when both have ended. */
    static String overlap(Supplier<String> first, Supplier<String> second) {
        var firstHasEnded = new AtomicBoolean();
        CompletableFuture<String> repetitions =
                CompletableFuture.supplyAsync(() -> repeat(second, firstHasEnded), Thread::startVirtualThread);
        String evidence;
        try {
            evidence = first.get();
        } finally {
            firstHasEnded.set(true);
            repetitions.exceptionally(failure -> "").join();
        }
        try {
            return evidence + "; " + repetitions.join();
        } catch (CompletionException wrapped) {
            throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
        }
    }

    private static String repeat(Supplier<String> action, AtomicBoolean enough) {
        String evidence;
        do {
            evidence = action.get();
            MaintenanceSite.sleep(BETWEEN_REPETITIONS);
        } while (!enough.get());
        return evidence;
    }
}
