package dev.parley.consistency.workload;

import dev.parley.consistency.checker.Checker;
import dev.parley.consistency.checker.Checkers;
import dev.parley.consistency.client.ChatConnection;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.HealthyTime.Observation;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Members join a group, renew once, some as their TTL ends, and fall silent. Users open a chat room at two nodes, as with two tabs behind a load balancer, and close
 * one connection after the other. Finds members and users that leave too early, or never.
 */
final class PresenceWorkload implements Workload {
    static final String GUARANTEE = "members of groups and users of rooms leave when they are gone, and not before";

    private static final Duration TTL = Duration.ofSeconds(1);
    private static final int PAUSE_MILLIS_MAX = 500;

    /** A false departure needs time to reach the other node. */
    private static final Duration OBSERVED = Duration.ofMillis(500);

    private final String prefix;
    private final AtomicLong names = new AtomicLong();
    private volatile List<NodeClient> nodes = List.of();
    private volatile boolean hasResidents;
    private volatile Optional<HttpClient> sockets = Optional.empty();
    private volatile Optional<EventStream> streams = Optional.empty();

    PresenceWorkload(String prefix) {
        this.prefix = prefix;
    }

    @Override
    public boolean prepare(List<NodeClient> all) {
        nodes = all;
        sockets = Optional.of(nodes.getFirst().credentials().httpClient().build());
        streams = Optional.of(new EventStream(nodes.getFirst().credentials()));
        return true;
    }

    @Override
    public Call next(int client, Random random) {
        String name = prefix + "-" + names.incrementAndGet();
        Duration pause = Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX));
        NodeClient other = nodes.get(random.nextInt(nodes.size()));
        boolean keepsOlder = random.nextBoolean();
        Duration renewAfter = random.nextInt(3) == 0
                ? TTL.plus(Deadline.offsetsAroundExpiry(1, random).getFirst())
                : pause;
        return random.nextBoolean()
                ? new Call("member", name, Json.NULL, node -> member(node, "/v1/groups/" + name, renewAfter))
                : new Call("tabs", prefix, Json.of(name), node -> tabs(node, other, name, keepsOlder, pause));
    }

    private Completion member(NodeClient node, String group, Duration renewAfter) {
        String member = group + "/members/m?ttl=" + TTL.toSeconds() + "s";
        try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
            var left = CompletableFuture.supplyAsync(() -> timeOfLeft(node, group), thread);
            long joined = System.nanoTime();
            Reply reply = node.send("PUT", member, Map.of(), "{}");
            if (!reply.success()) {
                return Completion.fail(Json.NULL, reply.describe());
            }
            LockSupport.parkNanos(renewAfter.toNanos());
            long sent = System.nanoTime();
            // Status 201 means that the member had expired, and has joined again.
            long renewed = node.send("PUT", member, Map.of(), "{}").status() == 200 ? sent : joined;
            Optional<Long> leftNanos = left.join();
            Map<String, Json> result = HealthyTime.await(
                    () -> Observation.of(read(node, group, "members").map(List::isEmpty), HealthyTime::ofNode));
            result.put("ttl_ms", Json.of(TTL.toMillis()));
            leftNanos.ifPresent(
                    nanos -> result.put("left_after_ms", Json.of(TimeUnit.NANOSECONDS.toMillis(nanos - renewed))));
            return Completion.ok(Store.object(result));
        }
    }

    /** A node that restarts forgets its members, but also ends this stream. */
    private Optional<Long> timeOfLeft(NodeClient node, String group) {
        Predicate<EventStream.Message> isLeft = message -> message.name().equals("left");
        EventStream.Session session = streams.orElseThrow()
                .read(URI.create(node.base() + group + "/events"), Map.of(), TTL.multipliedBy(3), isLeft);
        return session.messages().stream().anyMatch(isLeft) ? Optional.of(System.nanoTime()) : Optional.empty();
    }

    /** The connection at the client's own node is the one that stays. */
    private Completion tabs(NodeClient own, NodeClient other, String user, boolean keepsOlder, Duration pause) {
        List<ChatConnection> tabs = new ArrayList<>();
        try {
            for (NodeClient node : keepsOlder ? List.of(own, other) : List.of(other, own)) {
                Optional<ChatConnection> tab = ChatConnection.open(sockets.orElseThrow(), node, prefix, user);
                if (tab.isEmpty()) {
                    return Completion.fail(Json.NULL, node.name() + " did not open a WebSocket");
                }
                tabs.add(tab.get());
                LockSupport.parkNanos(pause.toNanos());
            }
            List<ChatConnection> keptFirst = keepsOlder ? tabs : tabs.reversed();
            return closeInTurn(own, user, keptFirst.getLast(), keptFirst.getFirst())
                    .with("other", Json.of(other.name()));
        } finally {
            tabs.forEach(ChatConnection::close);
        }
    }

    private Completion closeInTurn(NodeClient node, String user, ChatConnection first, ChatConnection kept) {
        boolean hasLeft = first.leave();
        LockSupport.parkNanos(OBSERVED.toNanos());
        boolean isAbsent = isAbsent(node, user).orElse(false) || kept.hasReportedLeft();
        if (!hasLeft || !kept.isOpen() || !kept.leave()) {
            return Completion.fail(Json.NULL, "a connection broke");
        }
        Map<String, Json> result = HealthyTime.await(() -> Observation.of(isAbsent(node, user), HealthyTime::ofNode));
        result.put("absent", Json.of(isAbsent));
        return Completion.ok(Store.object(result));
    }

    private Optional<Boolean> isAbsent(NodeClient node, String user) {
        return read(node, "/v1/chat/rooms/" + prefix + "/presence", "users").map(users -> users.stream()
                .noneMatch(each -> each.get("user").asText().equals(user)));
    }

    private static Optional<List<Json>> read(NodeClient node, String path, String list) {
        Reply reply = node.send("GET", path);
        return reply.status() == 200 ? Optional.of(reply.member(list).items()) : Optional.empty();
    }

    private String residents() {
        return "/v1/groups/" + prefix + "-residents";
    }

    /** Each node gets a member whose TTL outlasts the fault. */
    @Override
    public void beforeOutage() {
        hasResidents = true;
        nodes.forEach(
                node -> node.send("PUT", residents() + "/members/" + nodes.indexOf(node) + "?ttl=10m", Map.of(), "{}"));
    }

    /** A victim that still responds may reach its peers too, and then keeps its members. */
    @Override
    public List<OutageCheck> duringOutage(NodeClient victim, NodeClient survivor) {
        NodeClient impatient = victim.withTimeout(Duration.ofMillis(300));
        Json member = Json.of(
                Integer.toString(nodes.stream().map(NodeClient::name).toList().indexOf(victim.name())));
        Call orphan = new Call(
                "orphan",
                prefix,
                Json.of(victim.name()),
                node -> Completion.ok(Store.object(HealthyTime.await(() -> {
                    Optional<Boolean> isGone = read(node, residents(), "members")
                            .map(members -> members.stream()
                                    .noneMatch(each -> each.get("member").equals(member)));
                    return impatient.send("GET", "/livez").status() > 0
                            ? new Observation.Moot()
                            : Observation.of(isGone, HealthyTime::ofNode);
                }))));
        return List.of(new OutageCheck(orphan, survivor));
    }

    @Override
    public List<Call> lastReads() {
        return List.of();
    }

    @Override
    public String guarantee() {
        return GUARANTEE;
    }

    @Override
    public List<RequiredOperation> requiredOperations() {
        return List.of(RequiredOperation.named("member"), RequiredOperation.named("tabs"));
    }

    @Override
    public Checker checker() {
        return Checkers.named("presence").orElseThrow();
    }

    @Override
    public void close() {
        if (hasResidents) {
            nodes.forEach(node -> node.send("DELETE", residents() + "/members/" + nodes.indexOf(node)));
        }
        sockets.ifPresent(HttpClient::shutdownNow);
        streams.ifPresent(EventStream::close);
    }
}
