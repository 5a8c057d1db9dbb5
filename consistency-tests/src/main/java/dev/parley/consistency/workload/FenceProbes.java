package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;

import dev.parley.consistency.checker.Rule;
import java.util.ArrayList;
import java.util.List;

/** Probes of fences and guards, with every kind of write. */
final class FenceProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.always("fences", FenceProbes::fences), PromiseProbe.always("guards", FenceProbes::guards));

    private static final String FENCE = "Parley-Fence";

    private FenceProbes() {}

    /** Returns each kind of write to the key {@code a}, which belongs to the lease. */
    private static List<ProbeRequest> keyWrites(ProbeSession probe, String lease) {
        String operation = KeyProbes.putOperation(probe, "a", 2);
        return List.of(
                put(probe.key("a"), "2"),
                delete(probe.key("a")),
                delete(KeyProbes.range(probe)),
                post("/v1/txn", "{'success':[" + operation + "]}"),
                post("/v1/txn", "{'success':[{'delete':{'key':'" + probe.name() + "/a'}}]}"),
                post("/v1/bulk", operation),
                delete("/v1/leases/" + lease));
    }

    private static void fences(ProbeSession probe) {
        String lease = probe.lease();
        probe.write(put(probe.key("a") + "?lease=" + lease, "1"));
        probe.write(put(probe.entry("a"), "1"));
        List<ProbeRequest> writes = new ArrayList<>(keyWrites(probe, lease));
        writes.add(put(probe.entry("a"), "2"));
        writes.add(delete(probe.entry("a")));
        writes.add(ConfigProbes.release(probe, "a", 2));
        String valid =
                Contest.LOCK.fence(probe.name() + "-held", Contest.LOCK.acquire(probe, probe.name() + "-held", lease));
        for (Contest contest : Contest.values()) {
            // A successor keeps its name, so each kind needs another one.
            String name = probe.name() + "-" + contest.ordinal();
            long token = contest.acquire(probe, name, lease);
            probe.write(contest.release(name, token));
            if (probe.random().nextBoolean()) {
                contest.acquire(probe, name, lease);
            }
            String former = contest.fence(name, token);
            for (ProbeRequest write : writes) {
                String fences = List.of(former, valid + "," + former, former + "," + valid)
                        .get(probe.random().nextInt(3));
                probe.expectRefusal(Rule.OVERTAKEN, write.with(FENCE, fences));
            }
        }
        probe.expect(Rule.OVERTAKEN, "The key after refused writes", "1", probe.value(probe.key("a")));
        probe.expect(Rule.OVERTAKEN, "The entry after refused changes", "1", probe.value(probe.entry("a")));
    }

    private static void guards(ProbeSession probe) {
        String lease = probe.lease();
        probe.write(put(probe.key("a") + "?lease=" + lease, "1"));
        String first = guard(probe, probe.name() + "-first", probe.name() + "/a", lease);
        keyWrites(probe, lease).forEach(write -> probe.expectRefusal(Rule.UNGUARDED_WRITE, write));
        String second = guard(probe, probe.name() + "-second", probe.name() + "/", lease);
        for (String one : List.of(first, second)) {
            probe.expectRefusal(Rule.UNGUARDED_WRITE, put(probe.key("a"), "2").with(FENCE, one));
        }
        probe.expect(Rule.UNGUARDED_WRITE, "The key after refused writes", "1", probe.value(probe.key("a")));
        probe.write(put(probe.key("a"), "3").with(FENCE, first + "," + second));
    }

    /** Acquires a lock, lets it guard a prefix, and returns its fence. */
    private static String guard(ProbeSession probe, String lock, String prefix, String lease) {
        String guard = Contest.LOCK.path(lock) + "/guards/probe";
        probe.removeAtEnd(guard);
        probe.write(put(guard, "{'prefix':'" + prefix + "'}"));
        return Contest.LOCK.fence(lock, Contest.LOCK.acquire(probe, lock, lease));
    }
}
