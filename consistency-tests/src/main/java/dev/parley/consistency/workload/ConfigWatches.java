package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Watches one prefix of the configuration with streams and long polls. Any thread may call the methods. */
final class ConfigWatches implements AutoCloseable {
    private static final Duration SESSION = Duration.ofMillis(300);

    /** How a watch names its beginning and receives its events. */
    enum Form {
        STREAM,
        RESUMED_STREAM,
        LONG_POLL
    }

    private final String path;
    private final EventStream streams;

    ConfigWatches(String prefix, ClusterCredentials credentials) {
        this.path = "/v1/config-watch?prefix=" + NodeClient.encode(prefix);
        this.streams = new EventStream(credentials);
    }

    /** Watches for a moment. */
    Completion watch(NodeClient node, Form form, long from) {
        if (form == Form.LONG_POLL) {
            Reply reply = node.send("GET", path + "&wait=" + SESSION.toMillis() + "ms&from=" + from);
            return reply.status() == 200
                    ? Completion.ok(
                            Store.object(result(from, reply.member("next").asLong(from) - 1, List.of(reply.json()))))
                    : Completion.readFailed(reply);
        }
        EventStream.Session session = form == Form.STREAM
                ? stream(streams, node, from, SESSION, Long.MAX_VALUE)
                : streams.read(
                        URI.create(node.base() + path),
                        Map.of("Last-Event-ID", Long.toString(from - 1)),
                        SESSION,
                        message -> false);
        return completion(session, result(from, session));
    }

    /** Watches until the stream has reached a revision that the node has applied. */
    Completion watchThrough(NodeClient node, long from, long due) {
        long begun = System.nanoTime();
        EventStream.Session session = stream(streams, node, from, Rule.DEADLINE, due);
        Map<String, Json> result = result(from, session);
        boolean hasReached = session.messages().stream().anyMatch(message -> confirmed(message) >= due);
        boolean hasWaited = System.nanoTime() - begun >= Rule.DEADLINE.toNanos();
        // A node that hangs is no evidence against its watches.
        if (hasReached || hasWaited && MachineProbe.isReady(node)) {
            result.put("due", Json.of(due));
        }
        return completion(session, result);
    }

    /** Waits for a node to end a watch, for as long as the node refuses linearizable reads. */
    Map<String, Json> awaitEnd(NodeClient node, long from) {
        try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
                var own = new EventStream(node.credentials())) {
            Future<?> watch =
                    thread.submit(() -> stream(own, node, from, Rule.DEADLINE.multipliedBy(10), Long.MAX_VALUE));
            Map<String, Json> wait = HealthyTime.await(() -> {
                int status = node.send("GET", path.replace("-watch", "") + "&timeout=200ms")
                        .status();
                if (status != 503 && status != 504) {
                    return new Observation.Moot();
                }
                return watch.isDone() ? Observation.HAPPENED : HealthyTime.ofNode();
            });
            watch.cancel(true);
            return wait;
        }
    }

    private EventStream.Session stream(EventStream through, NodeClient node, long from, Duration time, long until) {
        return through.read(
                URI.create(node.base() + path + "&from=" + from),
                Map.of(),
                time,
                message -> confirmed(message) >= until);
    }

    /** Only changes and bookmarks say how far a stream has come. */
    private static long confirmed(EventStream.Message message) {
        return message.name().equals("bookmark") || message.data().has("events")
                ? message.data().get("revision").asLong(0)
                : 0;
    }

    private static Completion completion(EventStream.Session session, Map<String, Json> result) {
        return session.status() == 200
                ? Completion.ok(Store.object(result))
                : Completion.fail(Json.NULL, "the watch got status " + session.status());
    }

    private static Map<String, Json> result(long from, EventStream.Session session) {
        long through = session.messages().stream()
                .mapToLong(ConfigWatches::confirmed)
                .max()
                .orElse(0);
        List<Json> messages =
                session.messages().stream().<Json>map(EventStream.Message::data).toList();
        return result(from, through, messages);
    }

    private static Map<String, Json> result(long from, long through, List<Json> messages) {
        List<Json> changes = new ArrayList<>();
        for (Json message : messages) {
            Map<String, Json> values = new TreeMap<>();
            message.get("events")
                    .items()
                    .forEach(event -> values.put(event.get("path").asText(), event.get("value")));
            if (!values.isEmpty()) {
                changes.add(Json.array(message.get("revision"), Store.object(values)));
            }
        }
        Map<String, Json> result = new LinkedHashMap<>();
        result.put("from", Json.of(from));
        result.put("through", Json.of(through));
        result.put("changes", new Json.Array(changes));
        return result;
    }

    @Override
    public void close() {
        streams.close();
    }
}
