package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Clients add unique elements to sets, list and watch the sets, and acquire locks. Every response is recorded with its revision, so that the
 * checker can tell on which side of a disaster an operation belongs.
 */
final class DisasterWorkload implements Workload {
    static final String GUARANTEE = "sets, watches and locks keep their guarantees when acknowledged writes are lost";

    private static final int SETS = 12;
    private static final Duration SESSION = Duration.ofMillis(200);
    private static final int RESTART_ONE_IN = 10;

    private final String prefix;
    private final List<String> sets;
    private final AtomicLong ids = new AtomicLong();
    private final Map<ClusterCredentials, EventStream> streams = new ConcurrentHashMap<>();

    /** The watchers that no client is using, by set. */
    private final Map<String, Watcher> idleWatchers = new ConcurrentHashMap<>();

    /** A cache of one set, which is filled by a list and then kept current by watches. */
    private record Watcher(long id, long revision, List<Json> elements) {}

    DisasterWorkload(String prefix) {
        this.prefix = prefix;
        this.sets =
                IntStream.range(0, SETS).mapToObj(set -> prefix + "/set" + set).toList();
    }

    @Override
    public Call next(int client, Random random) {
        String set = sets.get(random.nextInt(SETS));
        Json id = Json.of(ids.incrementAndGet());
        // Watchers that an old copy has misled are no longer checked, so new watchers must replace them.
        boolean restart = random.nextInt(RESTART_ONE_IN) == 0;
        return switch (random.nextInt(5)) {
            case 0 -> SetWorkload.read(set);
            case 1 -> new Call("watch", set, Json.NULL, node -> watch(node, set, restart));
            case 2 -> new Call("lock", "", id, node -> lock(node, id));
            default ->
                new Call("add", set, id, node -> Store.of(node)
                        .put(set + "/" + id.text(), id)
                        .numbered(id));
        };
    }

    private Completion lock(NodeClient node, Json id) {
        Reply reply = node.send(
                "POST",
                "/v1/locks/" + prefix + "-" + id.text(),
                Map.of("Content-Type", "application/json"),
                "{\"owner\":\"suite\",\"ttl\":\"1s\"}");
        Completion completion = Completion.ofWrite(reply, id, "lease");
        return reply.success() ? completion.with("revision", reply.member("token")) : completion;
    }

    private Completion watch(NodeClient node, String set, boolean restart) {
        Watcher idle = restart ? null : idleWatchers.remove(set);
        if (idle != null) {
            return resume(node, set, idle);
        }
        return Store.of(node)
                .list(set + "/")
                .then(listing -> advanced(
                        set,
                        new Watcher(
                                ids.incrementAndGet(),
                                listing.revision(),
                                SetWorkload.elements(listing).items())));
    }

    private Completion resume(NodeClient node, String set, Watcher watcher) {
        EventStream stream = streams.computeIfAbsent(node.credentials(), EventStream::new);
        EventStream.Session session =
                Store.of(node).watch(stream, set + "/", watcher.revision() + 1, false, SESSION, Long.MAX_VALUE);
        if (session.status() == 410
                || session.messages().stream()
                        .anyMatch(message -> message.name().equals("lagged"))) {
            return Completion.fail(Json.NULL, "revision " + watcher.revision() + " is gone");
        }
        long revision = watcher.revision();
        List<Json> elements = new ArrayList<>(watcher.elements());
        for (EventStream.Message message : session.messages()) {
            revision = Math.max(revision, message.data().get("revision").asLong(0));
            message.data()
                    .get("events")
                    .items()
                    .forEach(
                            event -> elements.add(Store.value(event.get("value").asText())));
        }
        var resumed = new Watcher(watcher.id(), revision, elements);
        if (resumed.equals(watcher)) {
            idleWatchers.put(set, watcher);
            return Completion.fail(Json.NULL, "no changes, status " + session.status());
        }
        return advanced(set, resumed);
    }

    private Completion advanced(String set, Watcher watcher) {
        idleWatchers.put(set, watcher);
        return Completion.ok(new Json.Array(watcher.elements()))
                .with("revision", Json.of(watcher.revision()))
                .with("watcher", Json.of(watcher.id()));
    }

    @Override
    public List<Call> lastReads() {
        return sets.stream().map(SetWorkload::read).toList();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("add"), RequiredOperation.named("read"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("disaster").orElseThrow();
    }

    @Override
    public void close() {
        streams.values().forEach(EventStream::close);
    }
}
