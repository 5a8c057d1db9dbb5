package dev.parley.consistency.service;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.LocalMachine;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A process of this machine that runs the {@link WorkerProgram}. It reaches the nodes through links that can be cut. */
public final class Worker implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final List<Link> links = new ArrayList<>();
    private final Machine process;
    private final NodeClient client;

    /** Describes a worker, and does not start it. */
    Worker(String name, int port, List<Machine> nodes, Path directory) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), WorkerProgram.class.getName()));
        command.addAll(List.of(name, Integer.toString(port)));
        for (Machine node : nodes) {
            links.add(new Link(node.url().getPort(), Link.Delay.NONE));
            command.add(
                    node.url().getScheme() + "://127.0.0.1:" + links.getLast().port());
        }
        Map<String, String> environment =
                new HashMap<>(nodes.getFirst().credentials().environment());
        environment.put("PARLEY_DATA_DIRECTORY", directory.toString());
        URI url = URI.create("http://127.0.0.1:" + port);
        process = new LocalMachine(name, url, command, environment, directory.resolve(name + ".out"), 0);
        client = new NodeClient(process, TIMEOUT);
    }

    public Machine process() {
        return process;
    }

    /** Drops everything that the worker sends to the nodes. Their calls still reach the worker. */
    public void isolate() {
        links.forEach(link -> link.cut(Link.Side.SILENT, Link.Side.SILENT));
    }

    public void reconnect() {
        links.forEach(Link::mend);
    }

    Reply call(Json request) {
        return client.send("POST", "/", Map.of(), request.text());
    }

    Reply listJobs(String name) {
        return call(new Json.Obj(Map.of("action", Json.of("list"), "name", Json.of(name))));
    }

    /** Returns the events of one type that the worker has printed in all of its lives. */
    List<Json> events(String type) {
        return process.searchLog("{\"" + type + "\":{").stream()
                .filter(line -> line.endsWith("}}")) // The last line may be incomplete.
                .map(line -> JsonParser.parse(line).get(type))
                .toList();
    }

    /** Returns the revision of the worker's last accepted write, or 0 if there is none. */
    public long lastRevision() {
        return events("write").stream()
                .mapToLong(write -> write.get("revision").asLong(0))
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        if (process.state() != Machine.State.DOWN) {
            process.kill();
        }
        client.close();
        links.forEach(Link::close);
    }
}
