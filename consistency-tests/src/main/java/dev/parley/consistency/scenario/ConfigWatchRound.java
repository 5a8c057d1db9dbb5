package dev.parley.consistency.scenario;

import dev.parley.consistency.client.ConfigHistory;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * A client watches a prefix of the configuration through one node, which is killed and started again while other clients change the configuration through the
 * other nodes. The watcher continues after the last id it got, as a browser does, and must see every change of the history once and in order.
 */
final class ConfigWatchRound implements Round {
    private static final String PREFIX = "soak/watched/";
    private static final String END = PREFIX + "end";
    private static final int PATHS = 8;
    private static final Duration SESSION = Duration.ofSeconds(30);
    private static final Duration SEEN_WITHIN = Duration.ofMinutes(4);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A change, as the watcher and the history both show it. */
    private record Change(Json revision, Json path, Json value) {
        static Change of(Json change, Json revision) {
            return new Change(revision, change.get("path"), change.get("value"));
        }
    }

    private final List<Change> seen = new ArrayList<>();
    private String lastId = "0";
    private long values;

    @Override
    public String perform(TestContext context, int number) {
        Machine watched = context.cluster().machines().getFirst();
        List<NodeClient> others = context.nodes().subList(1, context.nodes().size());
        AtomicBoolean over = new AtomicBoolean();
        int before = seen.size();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture<Integer> sessions = CompletableFuture.supplyAsync(() -> watch(watched, number), threads);
            CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> change(others, number, over), threads);
            try {
                restart(context, watched);
            } finally {
                over.set(true);
            }
            changes.join();
            int needed = sessions.join();
            compare(context, others.getFirst());
            return watched.name() + " killed, " + (seen.size() - before) + " changes received in " + needed
                    + " watch sessions";
        }
    }

    private static void restart(TestContext context, Machine watched) {
        context.pause(Duration.ofMillis(500), Duration.ofSeconds(2));
        watched.kill();
        if (MachineProbe.isAlive(watched)) {
            throw new ClusterException(watched.name() + " still responds although it was killed");
        }
        context.pause(Duration.ofMillis(200), Duration.ofSeconds(3));
        context.healed();
        watched.start();
        context.awaitReady();
    }

    /** Changes paths in turn until the round is over, and then the path that marks the end for the watcher. */
    private void change(List<NodeClient> nodes, int round, AtomicBoolean over) {
        while (!over.get()) {
            values++;
            set(nodes.get((int) (values % nodes.size())), PREFIX + values % PATHS, values);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        Polling.await(() -> set(nodes.getFirst(), END, round), SEEN_WITHIN);
    }

    private static boolean set(NodeClient node, String path, long value) {
        Reply reply = node.send("PUT", "/v1/config/" + path + "?timeout=3s", Map.of(), Long.toString(value));
        return reply.effect() == Reply.Effect.DONE;
    }

    /** Watches until the last change of the round was seen, and returns in how many sessions. */
    private int watch(Machine node, int round) {
        URI url = URI.create(node.url() + "/v1/config-watch?prefix=" + NodeClient.encode(PREFIX));
        long end = System.nanoTime() + SEEN_WITHIN.toNanos();
        boolean ended = false;
        int sessions = 0;
        try (EventStream streams = new EventStream(node.credentials())) {
            while (!ended && System.nanoTime() - end < 0) {
                Map<String, String> headers = Map.of("Accept", "text/event-stream", "Last-Event-ID", lastId);
                EventStream.Session session = streams.read(url, headers, SESSION, message -> isEnd(message, round));
                for (EventStream.Message message : session.messages()) {
                    lastId = message.id().isEmpty() ? lastId : message.id();
                    seen.addAll(changes(message));
                    ended |= isEnd(message, round);
                }
                sessions += session.status() == 200 ? 1 : 0;
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
        return sessions;
    }

    private static boolean isEnd(EventStream.Message message, int round) {
        return changes(message).stream()
                .anyMatch(change ->
                        change.path().equals(Json.of(END)) && change.value().equals(Json.of(round)));
    }

    private static List<Change> changes(EventStream.Message message) {
        return message.data().get("events").items().stream()
                .map(event -> Change.of(event, message.data().get("revision")))
                .toList();
    }

    private void compare(TestContext context, NodeClient node) {
        List<Change> history = ConfigHistory.read(node, PREFIX)
                .orElseThrow(() -> new ClusterException(node.name() + " did not return the history"))
                .stream()
                .map(item -> Change.of(item, item.get("revision")))
                .toList();
        for (int i = 0; i < Math.max(seen.size(), history.size()); i++) {
            if (i == seen.size() && history.get(i).path().equals(Json.of(END))) {
                return; // The last change was repeated in doubt, and the watcher left at the first one.
            }
            String shown = i < seen.size() ? seen.get(i).toString() : "missing";
            String expected = i < history.size() ? history.get(i).toString() : "missing";
            if (!shown.equals(expected)) {
                context.reportViolation(
                        "wrong-change",
                        "The watcher received " + shown + " as change " + (i + 1) + ", but the history has " + expected
                                + ".");
                return;
            }
        }
    }
}
