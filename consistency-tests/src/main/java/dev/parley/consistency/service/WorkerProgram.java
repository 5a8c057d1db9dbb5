package dev.parley.consistency.service;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Endpoints;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.JsonServer.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The program of a worker. It prints a line of JSON for each tick that it receives, and for each fenced write that the cluster accepts or refuses.
 *
 * <p>A job ends only when it is told to stop or its lease has ended. It carries on after a refused write, as a service whose real work is
 * outside Parley would, so a job that the cluster forgets stays visible.
 */
public final class WorkerProgram {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(300);

    /** Most of the second between two ticks, so that a fault usually interrupts a run. */
    private static final Duration TICK_DURATION = Duration.ofMillis(700);

    private record Instance(String name, long token) {
        Map<String, String> fence() {
            return Map.of("Parley-Fence", "process/" + name + ":" + token);
        }
    }

    private final String worker;
    private final List<NodeClient> nodes;
    private final Map<String, Instance> jobsByLease = new ConcurrentHashMap<>();
    private volatile int preferredNode;

    private WorkerProgram(String worker, List<NodeClient> nodes) {
        this.worker = worker;
        this.nodes = nodes;
    }

    /** Takes the worker's name, its port, and the URLs of the nodes. */
    public static void main(String[] arguments) throws IOException {
        ClusterCredentials credentials = ClusterCredentials.fromEnvironment(System.getenv());
        List<URI> urls = Stream.of(arguments).skip(2).map(URI::create).toList();
        List<Machine> machines = new Endpoints(urls).machines();
        var program = new WorkerProgram(
                arguments[0],
                machines.stream()
                        .map(node -> new NodeClient(node, credentials, REQUEST_TIMEOUT))
                        .toList());
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]));
        var server = new JsonServer(address, program::handle);
        try (server) {
            // The input ends when the suite exits, even if the suite is killed.
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private Response handle(Json request) {
        var instance =
                new Instance(request.get("name").asText(), request.get("token").asLong(0));
        return switch (request.get("action").asText()) {
            case "start" -> start(instance);
            case "stop" -> Response.of(jobsByLease.values().removeIf(instance::equals) ? 200 : 410);
            case "tick" -> tick(instance, request);
            case "list" -> list(instance.name());
            default -> Response.of(400);
        };
    }

    private Response start(Instance instance) {
        // The grant is fenced, because a paused worker reads a start long after the cluster has given up on it.
        String terms = "{\"ttl\":\"" + WorkerPool.LEASE_TTL.toSeconds() + "s\"}";
        Reply granted = send("POST", "/v1/leases", instance.fence(), terms);
        if (!granted.success()) {
            return new Response(503, Json.of(granted.describe()));
        }
        String lease = granted.member("id").asText();
        jobsByLease.put(lease, instance);
        Thread.startVirtualThread(() -> work(instance, lease));
        return new Response(200, new Json.Obj(Map.of("lease", Json.of(lease))));
    }

    private void work(Instance instance, String lease) {
        while (jobsByLease.containsKey(lease)) {
            // Writing comes first, so that a job which wakes from a pause writes before it learns that it was replaced.
            write(instance, worker + " (lease " + lease + ")");
            if (send("POST", "/v1/leases/" + lease + ":keepalive", Map.of(), "").status() == 404) {
                jobsByLease.remove(lease);
            }
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }

    private Response tick(Instance instance, Json request) {
        print("tick", instance, Map.of("tick", request.get("tick"), "attempt", request.get("attempt")));
        LockSupport.parkNanos(TICK_DURATION.toNanos());
        String holder = request.get("node").asText();
        // A process usually moves between two runs, so only work that outlasts its run tests the fence.
        Thread.startVirtualThread(() -> {
            LockSupport.parkNanos(TICK_DURATION.toNanos());
            write(instance, holder);
        });
        return Response.of(write(instance, holder) ? 200 : 503);
    }

    private Response list(String name) {
        List<Json> jobs = jobsByLease.values().stream()
                .filter(instance -> instance.name().equals(name))
                .map(instance -> describe(instance, Map.of()))
                .toList();
        return new Response(200, new Json.Array(jobs));
    }

    /** Makes a fenced write on behalf of the holder of the token, and returns whether it is known to have been accepted. */
    private boolean write(Instance instance, String holder) {
        Reply reply = send("PUT", NodeClient.key("work/" + instance.name()), instance.fence(), holder);
        if (reply.success()) {
            print("write", instance, Map.of("revision", reply.member("revision"), "holder", Json.of(holder)));
        } else if (reply.status() / 100 == 4) {
            print("refusal", instance, Map.of());
        }
        return reply.success();
    }

    /** Sends a request once. If the node is unavailable, the following requests go to the next one. */
    private Reply send(String method, String path, Map<String, String> headers, String body) {
        int node = preferredNode;
        Reply reply = nodes.get(node).send(method, path, headers, body);
        if (reply.status() == 0 || reply.status() >= 500) {
            preferredNode = (node + 1) % nodes.size();
        }
        return reply;
    }

    private void print(String event, Instance instance, Map<String, Json> details) {
        System.out.println(new Json.Obj(Map.of(event, describe(instance, details))).text());
    }

    private Json describe(Instance instance, Map<String, Json> details) {
        Map<String, Json> members = new TreeMap<>(details);
        members.put("worker", Json.of(worker));
        members.put("name", Json.of(instance.name()));
        members.put("token", Json.of(instance.token()));
        return new Json.Obj(members);
    }
}
