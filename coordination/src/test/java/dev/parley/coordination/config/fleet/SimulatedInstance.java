package dev.parley.coordination.config.fleet;

import dev.parley.coordination.config.fleet.InstancePoll.Verdict;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A program with its client. It has no timer, so it polls again only if the node ends its poll or its verdict changes. */
final class SimulatedInstance {
    /** What a client says about its endings. */
    enum Library {
        /** Knows when an ending is orderly, and says nothing about the others. */
        CURRENT,
        /** Never says how it ends, like the libraries of version 1.1. */
        RELEASED,
        /** Calls every ending orderly, as when a failed liveness probe sends SIGTERM. */
        MISLED
    }

    /**
     * @param workerSeconds after which the forked worker is recycled; 0 for a program that does not fork
     */
    record Program(ProgramScope scope, int startSeconds, Library library, int workerSeconds) {
        static Program draw(RandomGenerator random, boolean mayBindPart) {
            List<String> overrides = random.nextInt(8) == 0 ? List.of("DB_POOL", "MAIL_POOL") : List.of();
            String uses = mayBindPart ? List.of("", "db", "mail").get(random.nextInt(3)) : "";
            Library library = Library.values()[random.nextInt(3)];
            boolean forks = library == Library.CURRENT && random.nextInt(3) == 0;
            return new Program(
                    new ProgramScope(overrides, uses), random.nextInt(3), library, forks ? random.nextInt(3, 9) : 0);
        }
    }

    final ConfigClient client;
    final Target target;
    private final int arrivedAt;

    /** Whether the instance is connected to the node that sometimes cannot be asked. */
    final boolean isOnSecondNode;

    private final ProgramScope scope;
    private final Program program;
    private final String id;
    /** The process that forks the workers. It confirms every value, and uses none. */
    private @Nullable SimulatedInstance parent;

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
    private boolean owesGoodbye;
    private final Map<SimulatedChange, Integer> secondsSinceStart = new HashMap<>();

    SimulatedInstance(ConfigClient client, Target target, Program program, boolean isOnSecondNode, int now) {
        this.client = client;
        this.target = target;
        this.program = program;
        this.arrivedAt = now;
        this.isOnSecondNode = isOnSecondNode;
        this.scope = program.scope();
        this.id = target.application() + "-" + client.name() + (program.workerSeconds() > 0 ? "-worker" : "");
        if (program.workerSeconds() > 0) {
            parent = new SimulatedInstance(
                    client, target, new Program(scope, 0, program.library(), 0), isOnSecondNode, now);
        }
    }

    /** The instance that a deployment or a scheduler starts in place of this one. */
    SimulatedInstance replacement(String name, int now) {
        return new SimulatedInstance(new ConfigClient(name, client.labels()), target, program, isOnSecondNode, now);
    }

    boolean uses(String section) {
        return scope.uses().isEmpty() || scope.uses().equals(section);
    }

    /** Whether the program has just crashed, and will say {@code leaving}. */
    boolean isCrashing() {
        return owesGoodbye;
    }

    boolean hidesItsEndings() {
        return program.library() == Library.RELEASED;
    }

    private InstanceIdentity identity() {
        return new InstanceIdentity(client, id + "-" + starts, target, SimulatedChange.layersOf(target), scope);
    }

    private InstancePoll poll() {
        boolean isOrderly =
                verdict == Verdict.LEAVING && (owesGoodbye ? program.library() == Library.MISLED : !hidesItsEndings());
        return new InstancePoll(
                verdict,
                received,
                running,
                "it failed",
                parent == null ? "" : parent.identity().session(),
                isOrderly,
                RestartNames.NONE);
    }

    boolean isConnected(int now) {
        return !hasLeft && now >= downUntil;
    }

    /** Whether a census at that second could have seen the instance as it is now. */
    boolean wasConnectedBefore(int second) {
        return Math.max(arrivedAt, downUntil) < second;
    }

    boolean isRestarting(int now) {
        return !hasLeft && now < downUntil;
    }

    boolean isListed(int now) {
        return parent == null ? isConnected(now) : !hasLeft;
    }

    boolean isAlive(int now) {
        return isConnected(now) && !hangs;
    }

    boolean isReachedBy(SimulatedChange change) {
        return change.alters(target) && !scope.overrides().contains("DB_" + change.key.toUpperCase(Locale.ROOT));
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
        if (parent != null) {
            parent.live(now, List.of());
        }
        if (!isAlive(now) || values.isEmpty()) {
            return;
        }
        for (SimulatedChange change : changes) {
            if (runs(change)) {
                change.seconds.computeIfAbsent(target, absent -> new BitSet()).set(now);
                change.secondsByInstance.merge(this, secondsSinceStart.merge(change, 1, Integer::sum), Math::max);
                int limit =
                        change.failure == SimulatedChange.Failure.AT_START ? program.startSeconds() : change.failsAfter;
                if (change.harms(this) && now - startedAt >= limit && !change.isJudged) {
                    change.firstFailureAt = Math.min(change.firstFailureAt, now);
                    change.hasFailed = true;
                    change.firstFailureByTarget.putIfAbsent(target, now);
                    changes.forEach(other -> other.wasNewAtFailure |= runs(other)
                            && (running.isEmpty() || !SimulatedChange.VALUE.equals(working.get(other.key))));
                    fail(change.failure, now);
                    return;
                }
            }
        }
        if (verdict == Verdict.TRYING && now - startedAt >= program.startSeconds()) {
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
            case KILLED -> restart(now);
            case SAYS_LEAVING -> owesGoodbye = true;
            case HANGS -> {
                hangs = true;
                // A parent that kept polling could not be told from an idle service, which may pass a stage.
                if (parent != null) {
                    parent.fail(how, now);
                }
            }
            default -> verdict = Verdict.REJECTED;
        }
        mustPoll = true;
    }

    private void restart(int now) {
        downUntil = now + 2;
        starts++;
        verdict = Verdict.TRYING;
        received = Optional.empty();
        running = Optional.empty();
        secondsSinceStart.clear();
    }

    private void sayGoodbye(SimulatedCluster cluster) {
        if (verdict == Verdict.REJECTED) {
            cluster.poll(identity(), poll());
        }
        verdict = Verdict.LEAVING;
        cluster.poll(identity(), poll());
        owesGoodbye = false;
    }

    void leave(SimulatedCluster cluster) {
        sayGoodbye(cluster);
        values = Map.of();
        hasLeft = true;
        if (parent != null) {
            parent.leave(cluster);
        }
    }

    void talk(SimulatedCluster cluster, Confirmations confirmations, int now) {
        if (owesGoodbye) {
            sayGoodbye(cluster);
            restart(now);
        }
        if (parent != null) {
            parent.talk(cluster, confirmations, now);
            if (isAlive(now) && verdict == Verdict.HEALTHY && now % program.workerSeconds() == 0) {
                sayGoodbye(cluster);
                starts++;
                accept();
            }
        }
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
        Map<String, String> next = new TreeMap<>();
        configured.forEach((name, value) -> next.put(name.substring(name.indexOf('.') + 1), value));
        if (!scope.overrides().isEmpty()) {
            next.remove("pool");
        }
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
        return client + " of " + target.name() + " " + program + " since " + arrivedAt + (hasLeft ? ", left" : "")
                + (hangs ? ", hangs" : "") + ", " + verdict;
    }
}
