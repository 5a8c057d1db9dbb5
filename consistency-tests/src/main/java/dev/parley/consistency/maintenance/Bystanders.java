package dev.parley.consistency.maintenance;

import dev.parley.consistency.checker.BystanderChecker;
import dev.parley.consistency.client.Api;
import dev.parley.consistency.client.ChatRoom;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Completion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The ordinary clients whose calls the soak judges. Each has a platform thread, so that the neighbours' virtual threads in the same JVM cannot
 * keep it waiting.
 */
final class Bystanders implements AutoCloseable {
    static final Duration CALL_INTERVAL = Duration.ofMillis(40);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(200);
    private static final Duration SETTING_INTERVAL = Duration.ofMillis(500);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LOCK_TTL = Duration.ofSeconds(5);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final String KEYS = "bystanders/";
    private static final Duration CHAT_INTERVAL = Duration.ofSeconds(1);
    private static final ChatRoom ROOM = new ChatRoom("bystanders");

    private record Written(String key, long revision) {}

    private final MaintenanceSite site;
    private final ParleyBystander parley;
    private final List<BystanderClient> clients;
    private final List<NodeClient> probed;
    private final List<Thread> callers = new ArrayList<>();
    private final List<Follower> followers = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicInteger processes = new AtomicInteger();
    private final ThreadLocal<String> process =
            ThreadLocal.withInitial(() -> Integer.toString(processes.getAndIncrement()));
    private final AtomicReference<Written> newest = new AtomicReference<>(new Written("", 0));
    private final Set<String> messageIds = ConcurrentHashMap.newKeySet();
    private double callsPerSecond;
    private volatile boolean stopped;

    Bystanders(MaintenanceSite site) {
        this.site = site;
        String token = site.newUser("bystander");
        parley = new ParleyBystander(site.nodes(), site.target().credentials().withToken(token));
        clients = List.of(parley, new EtcdBystander(new EtcdChannel(site.nodes(), token, BystanderClient.TIMEOUT)));
        probed = site.nodes().stream()
                .map(node -> new NodeClient(node, BystanderClient.TIMEOUT))
                .toList();
    }

    void start() {
        // Loading classes and opening connections would count as the latency of the first calls.
        probed.forEach(node -> node.send("GET", "/livez"));
        long from = clients.stream()
                        .mapToLong(client -> client.put("warm-up", ""))
                        .max()
                        .orElseThrow()
                + 1;
        for (BystanderClient client : clients) {
            var follower = new Follower(client, from);
            followers.add(follower);
            follower.thread.start();
            every(CALL_INTERVAL, () -> put(client));
            every(CALL_INTERVAL, () -> get(client));
            every(PROBE_INTERVAL, follower::awaitEvent);
            every(RENEWAL_INTERVAL, new LockHolder(client)::hold);
        }
        every(SETTING_INTERVAL, this::setClusterWide);
        every(CHAT_INTERVAL, this::say);
        probed.forEach(node -> every(PROBE_INTERVAL, () -> probe(node)));
        Thread.ofPlatform().daemon().name("pauses").start(this::notePauses);
    }

    int count() {
        return callers.size();
    }

    int rate() {
        return (int) callsPerSecond;
    }

    /** Parley's client has left every node that failed it, and would not feel the next action there. */
    void returnToTarget() {
        parley.returnToFirstNode();
    }

    private void every(Duration interval, Runnable call) {
        callsPerSecond += 1e9 / interval.toNanos();
        callers.add(Thread.ofPlatform().daemon().name("bystander").start(() -> {
            while (!stopped) {
                long next = System.nanoTime() + interval.toNanos();
                call.run();
                LockSupport.parkNanos(next - System.nanoTime());
            }
        }));
    }

    private Completion record(Api api, String f, String key, Supplier<Completion> call) {
        site.recorder().record(process.get(), Type.INVOKE, f, key, Json.NULL, Map.of());
        Completion completion;
        try {
            completion = call.get();
        } catch (RuntimeException failure) {
            completion = Completion.unknown(
                    Json.NULL, failure instanceof FailedCall failed ? failed.error() : failure.toString());
        }
        Map<String, Json> fields =
                completion.with("api", Json.of(api.toString())).fields();
        site.recorder().record(process.get(), completion.type(), f, key, completion.value(), fields);
        return completion;
    }

    private void put(BystanderClient client) {
        String key = KEYS + numbers.incrementAndGet();
        Completion put = record(client.api(), "put", key, () -> Completion.ok(Json.of(client.put(key, key))));
        var written = new Written(key, put.value().asLong(0));
        newest.updateAndGet(known -> written.revision() > known.revision() ? written : known);
    }

    private Written newest() {
        return Objects.requireNonNull(newest.get());
    }

    private void get(BystanderClient client) {
        String key = newest().key();
        if (!key.isEmpty()) {
            record(client.api(), "get", key, () -> {
                String found = client.get(key)
                        .map(value -> value.equals(key) ? "right" : "wrong")
                        .orElse("missing");
                return Completion.ok(Json.of(found));
            });
        }
    }

    private void setClusterWide() {
        record(Api.PARLEY, "set-cluster-wide", "", () -> {
            parley.setClusterWide("bystanders/setting", numbers.incrementAndGet());
            return Completion.ok(Json.NULL);
        });
    }

    private void say() {
        record(Api.PARLEY, "chat", "", () -> {
            messageIds.add(parley.say(ROOM));
            return Completion.ok(Json.NULL);
        });
    }

    private void readChat(NodeClient node) {
        record(Api.PARLEY, "chat-history", node.name(), () -> {
            MaintenanceSite.await(
                    () -> ROOM.read(node) instanceof ChatRoom.Shown.History(var messages)
                            && messages.stream()
                                    .map(ChatRoom.Message::id)
                                    .collect(Collectors.toSet())
                                    .containsAll(messageIds),
                    () -> node.name() + " lacks an acknowledged message");
            return Completion.ok(Json.NULL);
        });
    }

    private void probe(NodeClient node) {
        if (site.shouldServe(node.name())) {
            record(Api.PARLEY, BystanderChecker.LIVEZ, node.name(), () -> {
                FailedCall.unlessSuccess(node.send("GET", "/livez"));
                return Completion.ok(Json.NULL);
            });
        }
    }

    /** Records when this JVM did not run, because of its garbage collector or a busy machine. */
    private void notePauses() {
        while (!stopped) {
            long due = System.nanoTime() + CALL_INTERVAL.toNanos();
            LockSupport.parkNanos(CALL_INTERVAL.toNanos());
            long late = System.nanoTime() - due;
            if (late > PAUSE_MIN.toNanos()) {
                site.recorder().note(BystanderChecker.SUITE_PAUSE, Json.of(late), Map.of());
            }
        }
    }

    /** Lets the calls in flight end, and records what each watch and the chat room have delivered. */
    void finish() throws InterruptedException {
        stopped = true;
        for (Thread caller : callers) {
            caller.join();
        }
        followers.forEach(Follower::report);
        probed.forEach(this::readChat);
    }

    @Override
    public void close() {
        stopped = true;
        followers.forEach(follower -> follower.thread.interrupt());
        clients.forEach(BystanderClient::close);
        probed.forEach(NodeClient::close);
    }

    /** Holds a lock. After losing it, the holder takes another one, so that later actions are judged too. */
    private final class LockHolder {
        private final BystanderClient client;
        private Optional<BooleanSupplier> renewal = Optional.empty();

        LockHolder(BystanderClient client) {
            this.client = client;
        }

        void hold() {
            record(client.api(), renewal.isEmpty() ? "lock" : "renew", "", () -> {
                if (renewal.isEmpty()) {
                    renewal = Optional.of(client.lock("bystander-" + numbers.incrementAndGet(), LOCK_TTL));
                } else if (!renewal.get().getAsBoolean()) {
                    renewal = Optional.empty();
                    return Completion.fail(Json.NULL, BystanderChecker.LOCK_LOST);
                }
                return Completion.ok(Json.NULL);
            });
        }
    }

    /** Watches the keys of all writers. A watch that ends for good counts as a failed call, and is opened again. */
    private final class Follower {
        private final BystanderClient client;
        private final Thread thread =
                Thread.ofPlatform().daemon().name("follower").unstarted(this::follow);
        private final List<Json> revisions = new ArrayList<>();
        private volatile long reached;

        Follower(BystanderClient client, long from) {
            this.client = client;
            this.reached = from - 1;
        }

        private void follow() {
            while (!thread.isInterrupted()) {
                try {
                    client.watch(KEYS, reached + 1, this::received);
                } catch (FailedCall failure) {
                    if (!stopped) {
                        record(client.api(), "watch", "", () -> Completion.fail(Json.NULL, failure.error()));
                    }
                }
                LockSupport.parkNanos(EtcdChannel.RETRY_PAUSE.toNanos());
            }
        }

        private synchronized void received(long revision) {
            revisions.add(Json.of(revision));
            reached = revision;
            notifyAll();
        }

        /** Measures how long the event of the newest acknowledged write takes to arrive. */
        void awaitEvent() {
            record(
                    client.api(),
                    "watch",
                    "",
                    () -> catchesUp(BystanderClient.TIMEOUT)
                            ? Completion.ok(Json.NULL)
                            : Completion.fail(Json.NULL, "no event"));
        }

        private synchronized boolean catchesUp(Duration timeout) {
            long wanted = newest().revision();
            long deadline = System.nanoTime() + timeout.toNanos();
            try {
                while (reached < wanted && System.nanoTime() - deadline < 0) {
                    TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                }
            } catch (InterruptedException interrupted) {
                throw FailedCall.interrupted();
            }
            return reached >= wanted;
        }

        synchronized void report() {
            catchesUp(CATCH_UP_TIMEOUT);
            record(client.api(), BystanderChecker.WATCHED, "", () -> Completion.ok(new Json.Array(revisions)));
        }
    }
}
