package dev.parley.consistency.workload;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * A simulated instance, whose every poll carries the verdict of its program. It moves to the next node when a request fails, and records
 * what its program did with the new value.
 */
final class FleetInstance implements Runnable {
    /** Instances that get a value together all have it long before the first of them is healthy. */
    private static final Duration PROGRAM_START = Duration.ofMillis(800);

    private static final Duration BETWEEN_POLLS = Duration.ofMillis(100);

    private final FleetPlan plan;
    private final FleetPlan.Member member;
    private final String name;
    private final List<NodeClient> nodes;
    private final long fleetBegunNanos;
    private final Map<String, Json> facts = new LinkedHashMap<>();
    private int node;
    private String version = "";
    private String runningVersion = "";
    private long value;
    private long startedMillis;
    private long respondedMillis;
    private long longestGapMillis;
    private volatile boolean hasWaited;
    private volatile boolean stopping;

    FleetInstance(FleetPlan plan, int number, List<NodeClient> nodes, long fleetBegunNanos) {
        this.plan = plan;
        this.member = FleetPlan.MEMBERS.get(number);
        this.name = plan.name() + "-" + number;
        this.nodes = nodes;
        this.node = number % nodes.size();
        this.fleetBegunNanos = fleetBegunNanos;
    }

    /** Whether a node has held a poll of this instance, and so knows it as a live one. */
    boolean hasWaited() {
        return hasWaited;
    }

    void stop() {
        stopping = true;
    }

    @Override
    public void run() {
        while (!stopping) {
            poll(verdict());
            LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
        }
        measureGap();
        if (!version.isEmpty()) {
            send("leaving");
        }
    }

    private String verdict() {
        if (version.isEmpty() || millis() - startedMillis < PROGRAM_START.toMillis()) {
            return "trying";
        }
        return plan.works(member, value) ? "healthy" : "rejected";
    }

    private void poll(String verdict) {
        if (value == FleetPlan.NEW_VALUE && !verdict.equals("trying")) {
            facts.putIfAbsent(verdict + "_ms", Json.of(millis()));
        }
        if (verdict.equals("healthy")) {
            runningVersion = version;
        }
        Reply reply = send(verdict);
        if (reply.header("parley-stable").isEmpty() || (reply.status() != 200 && reply.status() != 304)) {
            node = (node + 1) % nodes.size();
            return;
        }
        measureGap();
        hasWaited = !version.isEmpty();
        version = reply.header("etag").orElseThrow();
        if (reply.status() == 200 && member.hiding() != FleetPlan.Hiding.VARIABLE) {
            receive(
                    reply.member(FleetPlan.SETTING).asLong(0),
                    reply.header("parley-stable").orElseThrow().equals("true"));
        }
    }

    private void receive(long received, boolean isStable) {
        if (received != value) {
            value = received;
            startedMillis = millis();
        }
        if (received == FleetPlan.NEW_VALUE) {
            facts.putIfAbsent("started_ms", Json.of(startedMillis));
            facts.put(isStable ? "as_stable" : "as_canary", Json.of(true));
        }
    }

    private Reply send(String verdict) {
        Map<String, String> headers = new HashMap<>();
        headers.put("Parley-Client", name + "," + member.label());
        headers.put("Parley-Session", name);
        headers.put("Parley-Verdict", verdict);
        if (!version.isEmpty()) {
            headers.put("If-None-Match", version);
            headers.put("Prefer", "wait=1");
        }
        if (!runningVersion.isEmpty()) {
            headers.put("Parley-Running", runningVersion);
        }
        if (verdict.equals("rejected")) {
            headers.put("Parley-Reason", NodeClient.encode("the simulated program failed"));
        }
        if (member.hiding() == FleetPlan.Hiding.VARIABLE) {
            headers.put("Parley-Overrides", FleetPlan.VARIABLE);
        }
        return nodes.get(node).send("GET", plan.url(member), headers, "");
    }

    private void measureGap() {
        long now = millis();
        if (!version.isEmpty()) {
            longestGapMillis = Math.max(longestGapMillis, now - respondedMillis);
        }
        respondedMillis = now;
    }

    private long millis() {
        return (System.nanoTime() - fleetBegunNanos) / 1_000_000;
    }

    /** Returns what {@code FleetChecker} judges. Call it only after {@link #run} has returned. */
    Json record() {
        Map<String, Json> record = new LinkedHashMap<>();
        record.put("name", Json.of(name));
        record.put("target", Json.of(member.target()));
        record.put("bystander", Json.of(member.isBystander()));
        record.put("longest_gap_ms", Json.of(longestGapMillis));
        record.putAll(facts);
        return new Json.Obj(record);
    }
}
