package dev.parley.consistency.scenario;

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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A value is rolled out to a few of many clients that watch. One of them rejects it while the node that leads is killed. All must get their
 * former value back in time, and the others must not have heard of it.
 *
 * @param clients that watch, spread over the nodes
 * @param within from the answer to the rejection until the last client has its former value
 */
record RolloutRound(int clients, Duration within) implements Round {
    private static final String PATH = "soak/rollout";
    private static final int PERCENT = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration SESSION = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration SETTLED = Duration.ofSeconds(1);

    /** @param nanos when the client heard of it */
    private record Seen(long value, long revision, long nanos) {}

    /** One who watches, and goes on at the next node when its own is gone. */
    private static final class Client {
        private final int number;
        private final List<Seen> seen = new CopyOnWriteArrayList<>();
        private volatile String lastId = "";

        Client(int number) {
            this.number = number;
        }

        String name() {
            return "web-" + number;
        }

        void watch(EventStream streams, List<Machine> nodes, AtomicBoolean over) {
            for (int turn = number; !over.get(); turn++) {
                URI url = URI.create(
                        nodes.get(turn % nodes.size()).url() + "/v1/config-watch?path=" + PATH + "&client=" + name());
                Map<String, String> headers = lastId.isEmpty()
                        ? Map.of("Accept", "text/event-stream")
                        : Map.of("Accept", "text/event-stream", "Last-Event-ID", lastId);
                streams.read(url, headers, SESSION, message -> heard(message) || over.get());
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }

        private boolean heard(EventStream.Message message) {
            lastId = message.id().isEmpty() ? lastId : message.id();
            for (Json event : message.data().get("events").items()) {
                long revision = message.data().get("revision").asLong(0);
                seen.add(new Seen(event.get("value").asLong(0), revision, System.nanoTime()));
            }
            return false;
        }
    }

    @Override
    public String perform(TestContext context, int number) {
        List<Machine> machines = context.cluster().machines();
        long former = 2L * number;
        long next = former + 1;
        Polling.await(
                () -> send(context.nodes().getFirst(), "PUT", "/v1/config/" + PATH, Long.toString(former))
                        .success(),
                PATIENCE);
        List<Client> all = IntStream.range(0, clients).mapToObj(Client::new).toList();
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        EventStream streams = new EventStream(machines.getFirst().credentials());
        try {
            all.forEach(client -> threads.execute(() -> client.watch(streams, machines, over)));
            Polling.await(() -> all.stream().noneMatch(client -> client.lastId.isEmpty()), PATIENCE);
            begin(context.nodes().getFirst(), next);
            List<Client> given = awaitGiven(all);
            Machine leader = machines.stream()
                    .filter(RolloutRound::leads)
                    .findFirst()
                    .orElseThrow(() -> new ClusterException("the cluster has no leader"));
            NodeClient other = context.nodes().get((machines.indexOf(leader) + 1) % machines.size());
            CompletableFuture<Void> killed = CompletableFuture.runAsync(leader::kill, threads);
            long acknowledged = reject(other, given.getFirst());
            killed.join();
            boolean back = Polling.await(() -> given.stream().allMatch(client -> client.seen.size() > 1), PATIENCE);
            long last = given.stream()
                    .mapToLong(client -> client.seen.getLast().nanos())
                    .max()
                    .orElseThrow();
            judge(context, all, next, former);
            long millis = Math.max(0, (last - acknowledged) / 1_000_000);
            if (!back || millis > within.toMillis()) {
                context.reportViolation(
                        "too-late", "The last client took " + millis + " ms to revert to its previous value.");
            }
            context.healed();
            leader.start();
            return given.size() + " of " + clients + " clients received the new value; the last one reverted " + millis
                    + " ms after the rejection, while " + leader.name() + " was killed";
        } finally {
            over.set(true);
            streams.close();
            threads.shutdownNow();
        }
    }

    private static Reply send(NodeClient node, String method, String path, String body) {
        return node.send(method, path, Map.of("Content-Type", "application/json"), body);
    }

    private static void begin(NodeClient node, long value) {
        Reply begun = send(
                node,
                "POST",
                "/v1/config-rollouts",
                "{\"changes\":[{\"path\":\"" + PATH + "\",\"value\":" + value + "}],\"stages\":[{\"percent\":" + PERCENT
                        + ",\"for\":\"1h\"}]}");
        if (!begun.success()) {
            throw new ClusterException("the roll-out did not start: " + begun.describe() + " " + begun.text());
        }
    }

    private static boolean leads(Machine machine) {
        return MachineProbe.ask(machine, "GET", "/v1/status")
                .member("role")
                .asText()
                .equals("leader");
    }

    /** Those who were told of the new value, once nobody else has been for a while. */
    private static List<Client> awaitGiven(List<Client> all) {
        List<Client> given = List.of();
        for (long quietSince = System.nanoTime();
                given.isEmpty() || System.nanoTime() - quietSince < SETTLED.toNanos(); ) {
            LockSupport.parkNanos(PAUSE.toNanos());
            List<Client> now =
                    all.stream().filter(client -> !client.seen.isEmpty()).toList();
            if (now.size() > given.size()) {
                quietSince = System.nanoTime();
                given = now;
            } else if (given.isEmpty() && System.nanoTime() - quietSince > PATIENCE.toNanos()) {
                throw new ClusterException("no client received the new value");
            }
        }
        return given;
    }

    /** @return when the answer came */
    private static long reject(NodeClient node, Client client) {
        String body = "{\"client\":\"" + client.name() + "\",\"path\":\"" + PATH + "\",\"revision\":"
                + client.seen.getFirst().revision() + ",\"status\":\"rejected\",\"reason\":\"no\"}";
        Polling.await(() -> send(node, "POST", "/v1/config-acks", body).success(), PATIENCE);
        return System.nanoTime();
    }

    private void judge(TestContext context, List<Client> all, long next, long former) {
        long given = all.stream().filter(client -> !client.seen.isEmpty()).count();
        if (given * 100 > 3L * PERCENT * clients + 500) {
            context.reportViolation(
                    "beyond-the-stage",
                    given + " of " + clients + " clients received the new value, which is more than the stage allows.");
        }
        for (Client client : all) {
            List<Long> values = client.seen.stream().map(Seen::value).toList();
            if (!values.isEmpty() && !values.equals(List.of(next, former))) {
                context.reportViolation(
                        "wrong-change",
                        client.name() + " received the values " + values + " instead of " + List.of(next, former)
                                + ".");
            }
        }
    }
}
