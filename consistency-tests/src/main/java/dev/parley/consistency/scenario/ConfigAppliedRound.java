package dev.parley.consistency.scenario;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The configuration is changed with {@code applied=all}. After the acknowledgement a stale read of any member must show the change at once, and again when the
 * member was killed and is ready.
 */
final class ConfigAppliedRound implements Round {
    private static final String PREFIX = "soak/applied/";
    private static final int PATHS = 10;
    private static final int CHANGES = 100;
    /** Changes that not all members apply in time are refused, and repeated with another value. */
    private static final int ATTEMPTS_MAX = 10 * CHANGES;

    /** The newest acknowledged value of each path. Values only rise. */
    private final Map<String, Long> acknowledged = new TreeMap<>();

    private long values;

    @Override
    public String perform(TestContext context, int number) {
        List<NodeClient> nodes = context.nodes();
        long last = values + ATTEMPTS_MAX;
        for (int applied = 0; applied < CHANGES; ) {
            if (values++ == last) {
                throw new ClusterException(
                        "only " + applied + " of " + ATTEMPTS_MAX + " changes were applied by all members in time");
            }
            String path = PREFIX + values % PATHS;
            NodeClient node = nodes.get((int) (values % nodes.size()));
            Reply reply = node.send("PUT", "/v1/config/" + path + "?applied=all", Map.of(), Long.toString(values));
            if (reply.success()) {
                acknowledged.put(path, values);
                applied++;
                if (!(reply.member("applied") instanceof Json.Obj(Map<String, Json> members))
                        || members.size() < nodes.size()) {
                    context.reportViolation(
                            "not-applied", "Not all members had acknowledged " + path + ": " + reply.text());
                }
                nodes.forEach(member -> verify(context, member, path, "immediately after the change"));
            }
        }
        Machine target = context.anyMachine();
        target.kill();
        if (MachineProbe.isAlive(target)) {
            throw new ClusterException(target.name() + " still responds although it was killed");
        }
        context.healed();
        target.start();
        context.awaitReady(target);
        acknowledged.keySet().forEach(path -> verify(context, context.client(target), path, "after its restart"));
        return CHANGES + " changes applied by all members, " + target.name() + " killed";
    }

    private void verify(TestContext context, NodeClient node, String path, String when) {
        Reply reply = node.send("GET", "/v1/config/" + path + "?consistency=stale");
        if (reply.status() != 200 && reply.status() != 404) {
            throw new ClusterException(node.name() + " did not respond to a stale read " + when);
        }
        long expected = acknowledged.getOrDefault(path, 0L);
        long value = reply.status() == 200 ? reply.json().asLong(0) : 0;
        if (value < expected) {
            context.reportViolation(
                    "stale",
                    node.name() + " returned " + value + " for " + path + " " + when
                            + ", although all members had applied " + expected + ".");
        }
    }
}
