package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.Grow;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.scenario.SingletonGroup.Place;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** A fourth node joins three that run many singletons, and is killed. It must get its share, and no other singleton may be moved for it. */
record SingletonJoinRound(SingletonGroup group) implements Round {
    private static final Duration STILL = Duration.ofSeconds(3);

    @Override
    public String perform(TestContext context, int number) {
        group.register(context);
        NodeClient node = context.nodes().getFirst();
        Map<String, Place> before = group.running(node);
        Fault joining = new Grow();
        Map<String, Place> moved;
        try {
            joining.begin(context.cluster(), context.random());
            moved = awaitStill(context, node, before);
            moved.entrySet().removeIf(singleton -> singleton.getValue().equals(before.get(singleton.getKey())));
        } finally {
            context.healed();
            joining.end(context.cluster());
        }
        long disturbed = context.nodes().stream()
                .mapToLong(old -> SingletonGroup.countOn(old.name(), moved))
                .sum();
        long joined = moved.size() - disturbed;
        String result = joined + " of " + group.size() + " singletons moved to the fourth node, and " + disturbed
                + " others were reassigned";
        if (Math.abs(joined - group.size() / 4) > group.size() * 15 / 200 || disturbed > 0) {
            context.reportViolation("unfair", "After a node had joined, " + result + ".");
        }
        return result;
    }

    /** Returns where the singletons run when some have moved, and none has for 3 s. */
    private Map<String, Place> awaitStill(TestContext context, NodeClient node, Map<String, Place> before) {
        Map<String, Place> seen = new HashMap<>(before);
        AtomicLong since = new AtomicLong(System.nanoTime());
        context.await(
                () -> {
                    Map<String, Place> now = group.running(node);
                    if (!now.equals(seen) || now.equals(before) || now.size() != group.size()) {
                        seen.clear();
                        seen.putAll(now);
                        since.set(System.nanoTime());
                    }
                    return System.nanoTime() - since.get() > STILL.toNanos();
                },
                SingletonGroup.SETTLED_WITHIN,
                "the placement of singletons did not stabilize");
        return seen;
    }

    @Override
    public void verify(TestContext context) {
        group.verify(context);
    }
}
