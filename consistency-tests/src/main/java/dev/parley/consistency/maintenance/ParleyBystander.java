package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.Api;
import dev.parley.consistency.client.ChatRoom;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Follows the rules of Parley's own clients in docs/reference/failover.md: it stays with one node until that node fails a request. */
final class ParleyBystander implements BystanderClient {
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);
    private static final Duration PAUSE_AFTER_ALL_NODES = Duration.ofMillis(100);
    private static final Duration STREAM_TIME = Duration.ofHours(1);

    private final List<NodeClient> nodes;
    private final EventStream streams;
    private final AtomicInteger current = new AtomicInteger();

    ParleyBystander(List<Machine> machines, ClusterCredentials credentials) {
        nodes = machines.stream()
                .map(machine -> new NodeClient(machine, credentials, SILENCE_MAX))
                .toList();
        streams = new EventStream(credentials);
    }

    void returnToFirstNode() {
        current.set(0);
    }

    @Override
    public Api api() {
        return Api.PARLEY;
    }

    @Override
    public long put(String key, String value) {
        return FailedCall.unlessSuccess(write("PUT", NodeClient.key(key), value))
                .member("revision")
                .asLong(0);
    }

    void setClusterWide(String path, long value) {
        FailedCall.unlessSuccess(write("PUT", "/v1/config/" + path, Long.toString(value)));
    }

    /** Returns the id of the message. */
    String say(ChatRoom room) {
        return FailedCall.unlessSuccess(send("POST", room.path(), Map.of(), "{\"text\":\"hello\"}"))
                .member("id")
                .asText();
    }

    @Override
    public Optional<String> get(String key) {
        return find("GET", NodeClient.key(key)).map(Reply::text);
    }

    @Override
    public void watch(String directory, long from, LongConsumer events) {
        int node = current.get();
        URI url = nodes.get(node).base().resolve("/v1/watch?prefix=" + directory + "&from=" + from);
        int status = streams.read(url, Map.of(), STREAM_TIME, message -> {
                    if (message.name().equals("lagged")) {
                        throw new FailedCall("the watch ended with lagged");
                    }
                    message.data()
                            .get("events")
                            .items()
                            .forEach(event ->
                                    events.accept(message.data().get("revision").asLong(0)));
                    return message.name().equals("closing");
                })
                .status();
        if (status != 200 && !isRetried(status)) {
            throw new FailedCall("the watch was refused with " + status);
        }
        leave(node);
    }

    @Override
    public BooleanSupplier lock(String name, Duration ttl) {
        String path = "/v1/locks/" + name;
        Json lock = FailedCall.unlessSuccess(
                        write("POST", path, "{\"owner\":\"bystander\",\"ttl\":\"" + ttl.toSeconds() + "s\"}"))
                .json();
        return () -> find("POST", "/v1/leases/" + lock.get("lease").asText() + ":keepalive")
                        .isPresent()
                && find("GET", path).stream()
                        .flatMap(reply -> reply.member("holders").items().stream())
                        .anyMatch(holder -> holder.get("token").equals(lock.get("token")));
    }

    private Optional<Reply> find(String method, String path) {
        return Optional.of(send(method, path, Map.of(), ""))
                .filter(reply -> reply.status() != 404)
                .map(FailedCall::unlessSuccess);
    }

    private Reply write(String method, String path, String body) {
        return send(method, path, Map.of("Idempotency-Key", UUID.randomUUID().toString()), body);
    }

    private Reply send(String method, String path, Map<String, String> headers, String body) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (int attempt = 1; ; attempt++) {
            int node = current.get();
            Reply reply = nodes.get(node).send(method, path, headers, body);
            if (!isRetried(reply.status())
                    || System.nanoTime() - deadline > 0
                    || Thread.currentThread().isInterrupted()) {
                return reply;
            }
            leave(node);
            if (attempt % nodes.size() == 0) {
                LockSupport.parkNanos(PAUSE_AFTER_ALL_NODES.toNanos());
            }
        }
    }

    private static boolean isRetried(int status) {
        return status == 0 || status == 408 || status == 429 || status >= 500;
    }

    private void leave(int node) {
        current.compareAndSet(node, (node + 1) % nodes.size());
    }

    @Override
    public void close() {
        nodes.forEach(NodeClient::close);
        streams.close();
    }
}
