package dev.parley.http.fleet;

import dev.parley.http.fleet.InstancePoll.Verdict;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A program with its client. It has no timer, so it polls again only if the node ends its poll or its verdict changes. */
final class SimulatedInstance {
    final ConfigClient client;
    final Target target;
    private final int arrivedAt;

    /** Whether the instance is connected to the node that sometimes cannot be asked. */
    final boolean isOnSecondNode;

    private final ProgramScope scope;
    private final int startSeconds;
    private final String id;
    private int starts;

    private Verdict verdict = Verdict.TRYING;
    private Optional<VersionTag> received = Optional.empty();
    private Optional<VersionTag> running = Optional.empty();
    private Map<String, String> working = Map.of();

    /** What the program has been started with; empty while no program runs. */
    private Map<String, String> values = Map.of();

    private int startedAt;
    private long seenRevision;
    private long reportAge;
    private boolean mustPoll = true;
    private int downUntil;
    private boolean hangs;
    private boolean hasLeft;

    SimulatedInstance(RandomGenerator random, String name, Target target, int now) {
        this.client = new ConfigClient(name, List.of("zone=" + random.nextInt(3)));
        this.target = target;
        this.arrivedAt = now;
        this.isOnSecondNode = random.nextBoolean();
        this.scope = random.nextInt(8) == 0 ? new ProgramScope(List.of("POOL"), "") : ProgramScope.ALL;
        this.startSeconds = random.nextInt(3);
        this.id = target.application() + "-" + name;
    }

    private InstanceIdentity identity() {
        return new InstanceIdentity(client, id + "-" + starts, target, SimulatedChange.layersOf(target), scope);
    }

    private InstancePoll poll() {
        return new InstancePoll(verdict, received, running, "it failed");
    }

    boolean isConnected(int now) {
        return !hasLeft && now >= downUntil;
    }

    /** Whether a census at that second could have seen the instance as it is now. */
    boolean wasConnectedBefore(int second) {
        return Math.max(arrivedAt, downUntil) < second;
    }

    boolean isAlive(int now) {
        return isConnected(now) && !hangs;
    }

    boolean isReachedBy(SimulatedChange change) {
        return change.alters(target) && !scope.overrides().contains(change.key.toUpperCase(Locale.ROOT));
    }

    boolean runs(SimulatedChange change) {
        return SimulatedChange.VALUE.equals(values.get(change.key));
    }

    Sighting sighting() {
        var details = new Sighting.Details(true, scope, "", false, Sighting.Report.NONE);
        return new Sighting(client.name(), client.labels(), target.profiles(), "n1", 0, details);
    }

    /** Lets the program run for one second. */
    void live(int now, List<SimulatedChange> changes) {
        if (!isAlive(now) || values.isEmpty()) {
            return;
        }
        for (SimulatedChange change : changes) {
            if (runs(change)) {
                change.seconds.computeIfAbsent(target, absent -> new BitSet()).set(now);
                change.secondsByInstance.merge(this, 1, Integer::sum);
                int limit = change.failure == SimulatedChange.Failure.AT_START ? startSeconds : change.failsAfter;
                if (change.harms(target) && now - startedAt >= limit && !change.isJudged) {
                    change.firstFailureAt = Math.min(change.firstFailureAt, now);
                    change.hasFailed = true;
                    changes.forEach(other -> other.wasNewAtFailure |= runs(other)
                            && (running.isEmpty() || !SimulatedChange.VALUE.equals(working.get(other.key))));
                    fail(change.failure, now);
                    return;
                }
            }
        }
        if (verdict == Verdict.TRYING && now - startedAt >= startSeconds) {
            accept();
        }
    }

    private void accept() {
        verdict = Verdict.HEALTHY;
        running = received;
        working = values;
        mustPoll = true;
    }

    void fail(SimulatedChange.Failure how, int now) {
        values = Map.of();
        switch (how) {
            case KILLED -> {
                downUntil = now + 2;
                starts++;
                verdict = Verdict.TRYING;
                received = Optional.empty();
                running = Optional.empty();
            }
            case HANGS -> hangs = true;
            default -> verdict = Verdict.REJECTED;
        }
        mustPoll = true;
    }

    void leave(SimulatedCluster cluster) {
        if (verdict == Verdict.REJECTED) {
            cluster.poll(identity(), poll());
        }
        verdict = Verdict.LEAVING;
        cluster.poll(identity(), poll());
        values = Map.of();
        hasLeft = true;
    }

    void talk(SimulatedCluster cluster, Confirmations confirmations, int now) {
        boolean isWoken = seenRevision < cluster.configRevision();
        if (!isAlive(now) || !(mustPoll || isWoken || confirmations.isDue(poll(), id + "-" + starts, reportAge))) {
            return;
        }
        SimulatedCluster.Response response = cluster.poll(identity(), poll());
        mustPoll = false;
        seenRevision = cluster.configRevision();
        reportAge = response.reportAge();
        received = Optional.of(response.tag());
        response.values().ifPresent(next -> receive(next, now));
    }

    private void receive(Map<String, String> configured, int now) {
        Map<String, String> next = new TreeMap<>(configured);
        scope.overrides().forEach(variable -> next.remove(variable.toLowerCase(Locale.ROOT)));
        mustPoll = true;
        if (!next.equals(values)) {
            values = next;
            startedAt = now;
            verdict = Verdict.TRYING;
        } else if (next.equals(working) && verdict == Verdict.HEALTHY) {
            accept();
        }
    }

    @Override
    public String toString() {
        return client + " of " + target.name() + " " + scope.overrides() + " since " + arrivedAt
                + (hasLeft ? ", left" : "") + (hangs ? ", hangs" : "") + ", " + verdict;
    }
}
