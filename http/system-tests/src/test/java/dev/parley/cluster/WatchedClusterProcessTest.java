package dev.parley.cluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.cluster.FleetWatcher.Kind;
import dev.parley.fixture.KvClient;
import dev.parley.fixture.ParleyProcess;
import dev.parley.http.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The largest release and the largest deletion, on three small nodes that each have thousands of watchers of all kinds. */
@Tag("extended")
@Tag("exhaustive")
final class WatchedClusterProcessTest {
    private static final int NODES = 3;
    private static final int WATCHERS_PER_NODE = 3_000;
    private static final int HEAP_MB = 512;

    // Together, these reach all three limits of a release.
    private static final int CHANGES = 10_000;
    private static final int NAME_BYTES = 102;
    private static final String VALUE = '"' + "v".repeat(98) + '"';

    private static final Pattern LIVE_MB = Pattern.compile("Pause Full.*->(\\d+)M");

    private interface Round {
        void run(int node) throws Exception;
    }

    private final int port = TestPorts.free(NODES);
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<FleetWatcher> watchers = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Map<String, Long> slowestMillis = new ConcurrentHashMap<>();
    private final List<Thread> loops = new ArrayList<>();
    private volatile boolean isOver;

    @AutoClose
    private final KvClient client = new KvClient();

    @AutoClose
    private final HttpClient operator = HttpClient.newHttpClient();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theLargestChangesReachAllWatchersAndHarmNobody() throws Exception {
        // The collections that measure the live heap must not cause elections.
        Map<String, String> environment = Map.of(
                "_JAVA_OPTIONS", "-Xmx%dm -Xlog:gc:file=%s/%%p.gc".formatted(HEAP_MB, directory),
                "PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT", "7s",
                "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "30s");
        try (var cluster = ParleyProcess.start(directory, environment, "cluster", "--port", Integer.toString(port))) {
            cluster.awaitLine("ready"::equals);
            List<Long> pids = IntStream.rangeClosed(1, NODES)
                    .mapToObj(n -> cluster.node("n" + n).pid())
                    .toList();
            long from = populate() + 1;
            repeat(Duration.ofSeconds(5), node -> {
                for (FleetWatcher watcher : watchers) {
                    watcher.keepAlive();
                }
            });
            openWatchers(from);
            startBystander();
            String jcmd =
                    Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
            repeat(Duration.ofSeconds(8), node -> ParleyProcess.startOther(
                            directory, jcmd, pids.get(node).toString(), "GC.run")
                    .output());

            String release = names(FleetWatcher.LAYER)
                    .map(path -> "{\"path\":\"" + path + "\",\"value\":" + VALUE + "}")
                    .collect(joining(",", "{\"changes\":[", "]}"));
            deliver(true, () -> require("POST", "/v1/config-releases?timeout=60s", release));
            deliver(false, () -> require("DELETE", "/v1/kv?timeout=60s&prefix=" + FleetWatcher.KEYS, ""));

            isOver = true;
            for (Thread loop : loops) {
                loop.join();
            }
            for (long pid : pids) {
                checkLiveHeap(pid);
            }
            assertEquals(List.of(), List.copyOf(failures));
        } finally {
            isOver = true;
            threads.shutdownNow();
            for (FleetWatcher watcher : watchers) {
                watcher.close();
            }
        }
    }

    private static Stream<String> names(String prefix) {
        return IntStream.rangeClosed(1, CHANGES).mapToObj(i -> {
            String start = "%sn%05d".formatted(prefix, i);
            return start + (i == CHANGES ? FleetWatcher.LAST : "a").repeat(NAME_BYTES - start.length());
        });
    }

    /** Returns the newest revision. */
    private long populate() {
        ParleyProcess.await(
                "votes of all nodes",
                () -> client.send(port, "PUT", "/v1/config/" + FleetWatcher.LAYER + "a?quorum=" + NODES, "1")
                                        .status()
                                / 100
                        == 2);
        require("PUT", "/v1/config-schemas/billing/", "{\"type\":\"integer\"}");
        String lines = names(FleetWatcher.KEYS)
                .map(key -> "{\"put\":{\"key\":\"" + key + "\",\"value\":\"v\"}}\n")
                .collect(joining());
        require("POST", "/v1/bulk?timeout=60s", lines);
        KvClient.Answer count = require("GET", "/v1/kv?count_only=true&prefix=" + FleetWatcher.KEYS, "");
        assertEquals(CHANGES, Integer.parseInt(count.field("count")));
        return Long.parseLong(count.field("revision"));
    }

    private void openWatchers(long from) throws Exception {
        List<Future<?>> opening = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            IntStream.range(0, NODES)
                    .forEach(node -> opening.add(threads.submit(() -> {
                        for (int i = 0; i < WATCHERS_PER_NODE / Kind.values().length; i++) {
                            watchers.add(new FleetWatcher(kind, port + node, i * NODES + node, from));
                        }
                        return null;
                    })));
        }
        for (Future<?> opened : opening) {
            opened.get();
        }
    }

    /** The bystander has the default timeout, and repeats no call. */
    private void startBystander() {
        String lease = require("POST", "/v1/leases", "{\"ttl\":\"15s\"}").field("id");
        repeat(Duration.ofSeconds(1), node -> call("renewal", node, "POST", "/v1/leases/" + lease + ":keepalive", ""));
        repeat(Duration.ofMillis(300), node -> {
            call("write", node, "PUT", "/v1/kv/bystander?lease=" + lease, "here");
            call("read", node, "GET", "/v1/kv/bystander", "");
            call("watch", node, "GET", "/v1/watch?key=bystander&wait=0s", "");
            call("checked change", node, "PUT", "/v1/config/billing/prod/pool", Integer.toString(node));
        });
    }

    private void call(String name, int node, String method, String path, String body) {
        long began = System.nanoTime();
        KvClient.Answer answer = client.send(port + node, method, path, body);
        slowestMillis.merge(name, millisSince(began), Math::max);
        if (answer.status() / 100 != 2) {
            failures.add(name + ": " + answer);
        }
    }

    private void deliver(boolean isConfig, Runnable change) throws Exception {
        long began = System.nanoTime();
        Map<Kind, Integer> served = new ConcurrentHashMap<>();
        List<Future<Integer>> waiting = watchers.stream()
                .filter(watcher -> watcher.kind.watchesConfig() == isConfig)
                .map(watcher -> threads.submit(() -> {
                    int refused = watcher.awaitChange((long) CHANGES * NAME_BYTES);
                    int count = served.merge(watcher.kind, 1, Integer::sum);
                    if (count % 300 == 0) {
                        System.out.printf("%s: %d after %d ms%n", watcher.kind, count, millisSince(began));
                    }
                    return refused;
                }))
                .toList();
        change.run();
        int refusals = 0;
        for (Future<Integer> watcher : waiting) {
            refusals += watcher.get();
        }
        System.out.printf(
                "The %s reached %d watchers in %d ms, after %d refused polls. The bystander's slowest calls in ms: %s%n",
                isConfig ? "release" : "deletion", waiting.size(), millisSince(began), refusals, slowestMillis);
        slowestMillis.clear();
    }

    private void checkLiveHeap(long pid) throws IOException {
        var live = LIVE_MB.matcher(Files.readString(directory.resolve(pid + ".gc")))
                .results()
                .mapToInt(collection -> Integer.parseInt(collection.group(1)))
                .summaryStatistics();
        String figure =
                "A node had up to %d MB alive in %d full collections.".formatted(live.getMax(), live.getCount());
        System.out.println(figure);
        if (live.getCount() == 0 || live.getMax() > HEAP_MB * 0.7) {
            failures.add(figure);
        }
    }

    /** Visits the nodes in turn, on a platform thread, which does not queue behind the watchers. */
    private void repeat(Duration pause, Round round) {
        loops.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                for (int i = 0; !isOver; i++) {
                    round.run(i % NODES);
                    Thread.sleep(pause);
                }
            } catch (Exception | AssertionError failure) {
                failures.add(failure.toString());
            }
        }));
    }

    private KvClient.Answer require(String method, String path, String body) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, BodyPublishers.ofString(body))
                .header("Parley-Half-Duplex", "true"); // for the bulk load
        var response =
                operator.sendAsync(request.build(), BodyHandlers.ofString()).join();
        var answer = new KvClient.Answer(response.statusCode(), response.body());
        assertTrue(answer.status() / 100 == 2, () -> path + ": " + answer);
        return answer;
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }
}
