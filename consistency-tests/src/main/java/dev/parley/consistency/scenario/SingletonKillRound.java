package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.scenario.SingletonGroup.Place;
import java.time.Duration;
import java.util.Map;

/**
 * SIGKILL to a node that runs its share of many singletons. All must run elsewhere in time, no two instances of one may be listened to at any revision, and
 * everything must run where it ran before when the node is back.
 *
 * @param elsewhereWithin how long after the kill the singletons of the node may take
 */
record SingletonKillRound(SingletonGroup group, Duration elsewhereWithin) implements Round {

    @Override
    public String perform(TestContext context, int number) {
        group.register(context);
        context.pause(Duration.ZERO, Duration.ofSeconds(2));
        Machine target = context.anyMachine();
        boolean ledZooKeeper = target.leadsZooKeeper();
        NodeClient survivor = context.survivorOf(target);
        Map<String, Place> before = group.running(survivor);
        long killed = System.nanoTime();
        target.kill();
        context.await(
                () -> group.runsWithout(target.name(), survivor),
                SingletonGroup.SETTLED_WITHIN,
                "not all singletons of " + target.name() + " moved to other nodes");
        Duration took = Duration.ofNanos(System.nanoTime() - killed);
        Map<String, Place> after = group.running(survivor);
        long moved = before.entrySet().stream()
                .filter(singleton -> !singleton.getValue().node().equals(target.name()))
                .filter(singleton -> !singleton.getValue().equals(after.get(singleton.getKey())))
                .count();
        if (took.compareTo(elsewhereWithin) > 0) {
            context.reportViolation(
                    "late",
                    "After " + target.name() + " was killed, it took " + took.toMillis() + " ms until all "
                            + group.size() + " singletons were running again.");
        }
        context.healed();
        target.start();
        return target.name() + (ledZooKeeper ? ", the ZooKeeper leader," : "") + " killed with "
                + SingletonGroup.countOn(target.name(), before) + " singletons; all " + group.size()
                + " were running after " + took.toMillis() + " ms, and " + moved + " others were reassigned";
    }

    @Override
    public void verify(TestContext context) {
        group.verify(context);
    }
}
