package dev.parley.coordination.config.fleet;

import dev.parley.store.canary.PauseCause;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws services, layers, instances and one or two roll-outs from a seed, and lets them run second by second under random faults. */
final class RandomFleet {
    static final List<List<String>> PROFILES = List.of(List.of("staging"), List.of("prod"), List.of("prod", "eu"));

    /** No fault begins after this second, so that every roll-out can come to rest. */
    private static final int CALM_FROM = 90;

    private static final int LAST_SECOND = 1_800;

    final SimulatedCluster cluster;
    final List<String> services;
    final List<SimulatedInstance> instances = new ArrayList<>();
    final List<SimulatedChange> changes = new ArrayList<>();
    final boolean isProtected;
    final boolean hasPartialBindings;
    int now;

    /** The last second at which an instance came or went. */
    int churnedAt = -1;

    private final RandomGenerator random;
    private final Map<String, String> stored = new TreeMap<>();
    private final boolean sharesHostNames;
    private final boolean hasFaults;

    /** Whether an operator continues without looking, which must not let a protected value pass. */
    private final boolean hasCarelessOperator;

    /** Whether a crashed instance comes back under a new name. */
    private final boolean renamesInstances;

    private final Deque<SimulatedInstance> toDeploy = new ArrayDeque<>();
    private int frozenUntil;
    private int secondNodeSilentUntil;
    private int queryDownUntil;

    RandomFleet(long seed) {
        cluster = new SimulatedCluster();
        random = new SplittableRandom(seed);
        services = List.of("orders", "billing", "mail").subList(0, random.nextInt(1, 4));
        isProtected = random.nextInt(3) == 0;
        sharesHostNames = random.nextInt(4) == 0;
        hasFaults = random.nextInt(3) > 0;
        hasCarelessOperator = random.nextBoolean();
        hasPartialBindings = random.nextInt(3) == 0;
        renamesInstances = random.nextBoolean();
        drawLayers();
        secondNodeSilentUntil = hasFaults && random.nextInt(5) == 0 ? random.nextInt(5, 30) : 0;
        cluster.must(SimulatedCluster.release(SimulatedChange.inSections(stored)));
        if (isProtected) {
            cluster.protect("prod");
        }
        IntStream.range(0, random.nextInt(21)).forEach(i -> addInstance());
        changes.add(new SimulatedChange(random, "pool", 4, services, stored));
        if (random.nextInt(3) == 0) {
            changes.add(new SimulatedChange(random, "size", random.nextInt(4, 30), services, stored));
        }
    }

    private void drawLayers() {
        services.forEach(service -> stored.put(service + "/_base/name", "1"));
        for (String key : List.of("pool", "size")) {
            stored.put(Target.SHARED + "/_base/" + key, "1");
            Stream.concat(services.stream(), Stream.of(Target.SHARED))
                    .flatMap(owner -> Stream.of("_base", "staging", "prod", "eu")
                            .map(profile -> owner + "/" + profile + "/" + key))
                    .filter(path -> random.nextInt(6) == 0)
                    .forEach(path -> stored.put(path, "2"));
        }
    }

    private void addInstance() {
        String service = services.get(random.nextInt(services.size()));
        long number = instances.stream()
                .filter(other -> !sharesHostNames || other.target.application().equals(service))
                .count();
        var target = new Target(service, PROFILES.get(List.of(0, 1, 1, 1, 2).get(random.nextInt(5))));
        var client = new ConfigClient("host-" + number, List.of("zone=" + random.nextInt(3)));
        instances.add(new SimulatedInstance(
                client, target, SimulatedInstance.Program.draw(random, hasPartialBindings), random.nextBoolean(), now));
    }

    private void remove(SimulatedInstance instance) {
        for (SimulatedChange change : changes) {
            if (change.id > 0 && hasSelected(cluster.rollout(change.id), instance)) {
                change.departures++;
                change.hasUnclearEnding |= instance.hidesItsEndings();
            }
        }
        instance.leave(cluster);
        churnedAt = now;
    }

    boolean hasSelected(Rollout rollout, SimulatedInstance instance) {
        return rollout.passage()
                .since(cluster.map, instance.client, cluster.revision())
                .isPresent();
    }

    private void replace(SimulatedInstance instance) {
        remove(instance);
        instances.add(instance.replacement("pod-" + instances.size(), now));
    }

    boolean sharesHostNames() {
        return sharesHostNames;
    }

    /** Runs until the judge has seen the end of every roll-out. */
    void run(FleetJudge judge) {
        while (changes.stream().anyMatch(change -> !change.isJudged)) {
            judge.require(now < LAST_SECOND, "a roll-out neither ended nor paused");
            int seconds = hasFaults && now < CALM_FROM ? disturb() : 1;
            for (int i = 0; i < seconds; i++) {
                now++;
                instances.forEach(instance -> instance.live(now, changes));
            }
            cluster.tick(seconds);
            if (seconds > 1) {
                // During an outage a crash looks like an orderly stop, so the stage is repeated instead.
                changes.stream()
                        .filter(change -> change.failure == SimulatedChange.Failure.KILLED)
                        .forEach(change -> change.firstFailureAt = Integer.MAX_VALUE);
            }
            if (renamesInstances) {
                instances.stream()
                        .filter(SimulatedInstance::isCrashing)
                        .toList()
                        .forEach(this::replace);
            }
            Optional.ofNullable(toDeploy.poll())
                    .filter(next -> next.isAlive(now))
                    .ifPresent(this::replace);
            changes.stream().filter(change -> !change.isJudged).forEach(change -> lead(change, judge));
            Confirmations confirmations = Confirmations.of(cluster.map);
            instances.forEach(instance -> instance.talk(cluster, confirmations, now));
        }
    }

    /** @return how many seconds pass before the leader's next tick */
    private int disturb() {
        List<SimulatedInstance> alive =
                instances.stream().filter(instance -> instance.isAlive(now)).toList();
        Optional<SimulatedInstance> any =
                alive.isEmpty() ? Optional.empty() : Optional.of(alive.get(random.nextInt(alive.size())));
        switch (random.nextInt(100)) {
            case 0, 1, 2 -> {
                addInstance();
                churnedAt = now;
            }
            case 3, 4, 5 -> any.ifPresent(this::remove);
            case 6, 7, 8, 9, 10, 11, 12, 13 ->
                any.filter(instance -> changes.stream().noneMatch(instance::isReachedBy))
                        .ifPresent(bystander ->
                                bystander.fail(SimulatedChange.Failure.values()[random.nextInt(2, 5)], now));
            case 14 -> {
                cluster.elect();
                return random.nextBoolean() ? 1 : random.nextInt(6, 15);
            }
            case 15 -> {
                cluster.must(new ProtectionCommand.Freeze(SimulatedCluster.scope("prod"), ""));
                frozenUntil = now + random.nextInt(2, 15);
            }
            case 16, 17 -> secondNodeSilentUntil = now + random.nextInt(5, 30);
            case 18, 19, 20 -> queryDownUntil = now + random.nextInt(5, 40);
            case 21 -> toDeploy.addAll(alive);
            default -> {}
        }
        return 1;
    }

    private LiveInstances visibleInstances() {
        boolean isComplete = now >= secondNodeSilentUntil;
        return new LiveInstances(
                instances.stream()
                        .filter(instance -> instance.isListed(now) && (isComplete || !instance.isOnSecondNode))
                        .collect(Collectors.groupingBy(
                                instance -> instance.target.application(),
                                Collectors.mapping(SimulatedInstance::sighting, Collectors.toList()))),
                isComplete);
    }

    /** Does what the leader and the operator do in one second. */
    private void lead(SimulatedChange change, FleetJudge judge) {
        if (frozenUntil > 0 && now >= frozenUntil) {
            cluster.must(new ProtectionCommand.Unfreeze(SimulatedCluster.scope("prod")));
            frozenUntil = 0;
        }
        if (change.id == 0) {
            if (now >= change.startsAt && frozenUntil == 0) {
                LiveInstances visible = visibleInstances();
                change.id = ((Outcome.Proposed) cluster.start(change.values(), change.plan, visible)).proposal();
                change.evaluations.put(now, true);
                judge.inFirstStage(change, visible.isComplete());
            }
            return;
        }
        Rollout rollout = cluster.rollout(change.id);
        if (!rollout.isUnderWay()) {
            judge.ended(change, rollout);
            return;
        }
        if (rollout.begun().size() == 1 && churnedAt < change.startsAt - 1 && now % 5 == 0) {
            judge.inFirstStage(change, false);
        }
        boolean isDue = rollout.isDue(cluster.age());
        boolean hasBecomeDue = isDue && (!change.wasDue || rollout.due() > Rollouts.censusAge(cluster.map, change.id));
        change.dueAt = hasBecomeDue ? now - (int) ((cluster.age() - rollout.due()) / 1_000) : change.dueAt;
        change.wasDue = isDue;
        if (hasBecomeDue || now % (isDue ? 2 : 10) == 0) {
            cluster.takeCensus(rollout, visibleInstances());
        }
        if (change.plan.healthQuery().isPresent()) {
            if (hasBecomeDue || now % 10 == 0) {
                change.evaluations.put(now, now >= queryDownUntil);
                boolean isQueryDown = now < queryDownUntil;
                cluster.recordQuery(change.id, isQueryDown ? QueryResult.inconclusive("timeout") : QueryResult.PASSING);
            }
        }
        PauseCause.of(cluster.map, rollout).ifPresent(cause -> resume(change, rollout, cause, judge));
    }

    private void resume(SimulatedChange change, Rollout rollout, PauseCause cause, FleetJudge judge) {
        if (rollout.revision() > change.judgedPause) {
            change.judgedPause = rollout.revision();
            judge.paused(change, rollout, cause);
        }
        boolean isPassing = cause == PauseCause.FREEZE || cause == PauseCause.HEALTH_QUERY;
        if (!isPassing && (cause == PauseCause.VANISHED || !hasCarelessOperator || change.continued >= 3)) {
            judge.ended(change, rollout);
            cluster.must(new RolloutCommand.SteerRollout(change.id, RolloutCommand.Wish.ABORT, ""));
        } else if (frozenUntil == 0 && (cause != PauseCause.HEALTH_QUERY || now >= queryDownUntil)) {
            change.continued += isPassing ? 0 : 1;
            cluster.must(new RolloutCommand.SteerRollout(change.id, RolloutCommand.Wish.CONTINUE, ""));
        }
    }

    @Override
    public String toString() {
        return "second " + now + (isProtected ? ", protected" : "") + ", " + stored + "\n"
                + Stream.concat(changes.stream(), instances.stream())
                        .map(Object::toString)
                        .collect(Collectors.joining("\n"));
    }
}
