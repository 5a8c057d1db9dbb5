package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Runs the {@link PromiseProbe probes} in {@link ProbeRounds rounds}. The other workloads send a few kinds of requests under contention; the probes try each promise
 * with every kind of request and every parameter that it covers.
 */
public final class ProbeWorkload implements Workload {
    static final String GUARANTEE =
            "conditions, fences, retries, waits and streams work in every request that has them";

    static final List<PromiseProbe> ALL = Stream.of(
                    DeadlineProbes.ALL,
                    KeyProbes.ALL,
                    WatchProbes.ALL,
                    FenceProbes.ALL,
                    LockProbes.ALL,
                    ContentionProbes.ALL,
                    ConfigProbes.ALL,
                    ProcessProbes.ALL,
                    GossipProbes.ALL)
            .flatMap(List::stream)
            .toList();

    private final String prefix;
    private final List<PromiseProbe> probes;
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong executions = new AtomicLong();
    private final Set<PromiseProbe> completed = ConcurrentHashMap.newKeySet();

    /** The items that may still exist, by the targets of their deletions. */
    private final Set<String> leftovers = ConcurrentHashMap.newKeySet();

    private volatile List<NodeClient> nodes = List.of();
    private volatile ProbeRounds rounds;

    ProbeWorkload(String prefix) {
        this(prefix, ALL);
    }

    private ProbeWorkload(String prefix, List<PromiseProbe> probes) {
        this.prefix = prefix;
        this.probes = probes;
        this.rounds = ProbeRounds.of(probes, true);
    }

    /** Returns the names of all probes. */
    public static List<String> names() {
        return ALL.stream().map(PromiseProbe::name).toList();
    }

    /** Returns a workload that repeats one probe, in a run without faults. */
    public static Workload only(String name, String prefix) {
        PromiseProbe probe = ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return new ProbeWorkload(prefix, List.of(PromiseProbe.always(name, probe.script())));
    }

    @Override
    public void attach(Cluster cluster) {
        rounds = ProbeRounds.of(probes, cluster.isBorrowed());
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        return call(rounds.at(turns.getAndIncrement()), random.nextLong());
    }

    /** A run also completes the probes for which it was too short, so that it judges every promise. */
    @Override
    public List<Call> lastReads() {
        return rounds.all().stream()
                .filter(probe -> !completed.contains(probe))
                .map(probe -> call(probe, turns.getAndIncrement()))
                .toList();
    }

    private Call call(PromiseProbe probe, long seed) {
        return new Call(probe.name(), "", Json.NULL, own -> {
            var random = new Random(seed);
            List<NodeClient> others = nodes.stream()
                    .filter(node -> !node.name().equals(own.name()))
                    .toList();
            NodeClient other = others.isEmpty() ? own : others.get(random.nextInt(others.size()));
            String name = prefix + "-" + executions.incrementAndGet();
            try (var session = new ProbeSession(name, own, other, random)) {
                return session.explain(execute(probe, session));
            }
        });
    }

    private Completion execute(PromiseProbe probe, ProbeSession session) {
        try {
            probe.script().accept(session);
            completed.add(probe);
            session.removals().stream()
                    .filter(target -> !remove(session.own(), target))
                    .forEach(leftovers::add);
            return Completion.ok(session.observations());
        } catch (InconclusiveProbe ended) {
            // An unanswered request may still create its item, so the removal is repeated at the end of the run.
            leftovers.addAll(session.removals());
            boolean unused = session.removals().stream().allMatch(target -> remove(session.own(), target));
            if (session.hasMissedDeadline()) {
                // The probe has its result, and each repetition would wait as long.
                completed.add(probe);
                return Completion.ok(session.observations());
            }
            return Completion.fail(Json.NULL, String.valueOf(ended.getMessage()))
                    .with("observations", session.observations());
        }
    }

    private static boolean remove(NodeClient node, String target) {
        Reply reply = node.send("DELETE", target);
        return reply.success() || reply.status() == 404;
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public Checker checker() {
        return Checkers.named("probes").orElseThrow();
    }

    /** Guards come first, because a guard would refuse the revocation of a lease. */
    @Override
    public void close() {
        leftovers.stream()
                .sorted(Comparator.comparing(target -> !target.contains("/guards/")))
                .filter(target -> nodes.stream().noneMatch(node -> remove(node, target)))
                .forEach(target -> System.err.println("No node confirmed a removal. Repeat it: DELETE " + target));
    }
}
