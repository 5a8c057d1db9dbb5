package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.scenario.ClusterEventLists.ClusterEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A node is killed and started again, every other time before ZooKeeper has ended its session. When the old session has certainly ended, every node must list
 * exactly the members there are, each ready, and the one that came back as a new process; and every event of the cluster exactly once.
 */
final class RestartRound implements Round {
    private static final Duration SESSION = Duration.ofSeconds(4);
    /** ZooKeeper ends sessions at its ticks, so that they last longer than their timeout. */
    private static final Duration ENDED_AFTER = SESSION.multipliedBy(3);
    /** Nodes learn the state of others over links, and list events a little after they happened. */
    private static final Duration LISTED_WITHIN = Duration.ofSeconds(20);

    private static final int NODES = 3;

    /** Kept across rounds, because a machine shows only the end of its log. */
    private final Set<String> stalled = new HashSet<>();

    private int restarts;
    private String restarted = "";
    private long killedNanos;
    private Map<String, String> before = Map.of();

    static Soak.Start start(TestBed bed) {
        Map<String, String> settings = Map.of("PARLEY_ZOOKEEPER_SESSION_TIMEOUT", SESSION.toSeconds() + "s");
        return new Soak.Start(bed.nodes(NODES, settings), new RestartRound());
    }

    @Override
    public String perform(TestContext context, int number) {
        context.pause(Duration.ZERO, Duration.ofMillis(500));
        Machine target = context.anyMachine();
        restarted = target.name();
        NodeClient other = context.survivorOf(target);
        before = members(other, "incarnation");
        target.kill();
        killedNanos = System.nanoTime();
        boolean early = number % 2 == 0;
        if (!early) {
            context.await(
                    () -> isAway(other),
                    ENDED_AFTER.multipliedBy(2),
                    other.name() + " did not report " + restarted + " as away");
        } else if (isAway(other)) {
            throw new ClusterException(restarted + " lost its session before it could be restarted");
        }
        context.healed();
        target.start();
        restarts++;
        return restarted
                + (early ? " restarted before its session expired" : " restarted after its session had expired");
    }

    @Override
    public void verify(TestContext context) {
        LockSupport.parkNanos(Math.max(0, ENDED_AFTER.toNanos() - (System.nanoTime() - killedNanos)));
        Map<String, String> expected = new TreeMap<>();
        context.nodes().forEach(node -> expected.put(node.name(), "ready"));
        for (NodeClient node : context.nodes()) {
            if (!Polling.await(() -> members(node, "state").equals(expected), LISTED_WITHIN)) {
                context.reportViolation(
                        "wrong-members",
                        node.name() + " still lists the members " + members(node, "state") + ", "
                                + LISTED_WITHIN.toSeconds() + " s after the old session of " + restarted + " expired.");
            }
            String now = members(node, "incarnation").getOrDefault(restarted, "");
            if (now.isEmpty() || now.equals(before.get(restarted))) {
                context.reportViolation(
                        "wrong-members",
                        node.name() + " still lists the killed process of " + restarted + " as a member.");
            }
        }
        if (!Polling.await(() -> violations(context).isEmpty(), LISTED_WITHIN)) {
            violations(context).forEach(sentence -> context.reportViolation("wrong-events", sentence));
        }
    }

    private List<String> violations(TestContext context) {
        Map<String, List<ClusterEvent>> lists = new TreeMap<>();
        context.nodes().forEach(node -> lists.put(node.name(), ClusterEventLists.listedBy(node)));
        stalled.addAll(nodesThatLostASession(context));
        lists.replaceAll((node, events) -> ClusterEventLists.withoutRejoins(events, stalled));
        List<String> alive = members(context.nodes().getFirst(), "incarnation").entrySet().stream()
                .map(member -> member.getKey() + " " + member.getValue())
                .toList();
        return ClusterEventLists.violations(lists, alive, NODES + restarts);
    }

    /** On a busy machine, a running node can stall for longer than its session. It then rightly leaves the cluster and joins again. */
    private static Set<String> nodesThatLostASession(TestContext context) {
        return context.cluster().machines().stream()
                .filter(machine -> machine.log().contains("Session expired event received"))
                .map(Machine::name)
                .collect(Collectors.toSet());
    }

    /** A node that was killed before it had registered is not listed at all. */
    private boolean isAway(NodeClient through) {
        Map<String, String> seen = members(through, "state");
        return seen.containsKey(through.name())
                && seen.getOrDefault(restarted, "away").equals("away");
    }

    /** Returns one field of every member, by id; both values when a member is listed twice. */
    private static Map<String, String> members(NodeClient through, String field) {
        Map<String, String> found = new TreeMap<>();
        Reply reply = through.send("GET", "/v1/members?all=true&consistency=stale");
        for (Json member : reply.member("members").items()) {
            found.merge(member.get("id").asText(), member.get(field).asText(), (a, b) -> a + " and " + b);
        }
        return found;
    }
}
