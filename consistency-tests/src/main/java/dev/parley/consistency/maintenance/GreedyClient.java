package dev.parley.consistency.maintenance;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterCredentials;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/** The connections and concurrent callers of one neighbour. Closing it abandons the calls in flight, like a client that was killed. */
final class GreedyClient implements AutoCloseable {
    /** Longer than the TTL of the bystanders' locks. */
    static final Duration STAY = Duration.ofSeconds(6);

    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMillis(100);

    private final List<Machine> nodes;
    private final String token;
    private final NodeClient http;
    private final HttpClient sockets;
    private final EtcdChannel etcd;
    private final List<Thread> callers = new ArrayList<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private final CompletableFuture<RuntimeException> firstFailure = new CompletableFuture<>();
    private volatile boolean closed;

    /** Streams are spread over the nodes, and HTTP requests go to the first node. */
    GreedyClient(List<Machine> nodes, String token) {
        ClusterCredentials credentials = nodes.getFirst().credentials().withToken(token);
        this.nodes = nodes;
        this.token = token;
        this.http = new NodeClient(nodes.getFirst(), credentials, MaintenanceSite.TIMEOUT.multipliedBy(5));
        this.sockets = credentials.httpClient().build();
        this.etcd = new EtcdChannel(nodes, token, MaintenanceSite.TIMEOUT);
    }

    EtcdChannel etcd() {
        return etcd;
    }

    Reply get(String path) {
        return send("GET", path, "");
    }

    Reply send(String method, String path, String body) {
        return FailedCall.unlessSuccess(http.send(method, path, Map.of(), body));
    }

    WebSocket webSocket(int number, String path, WebSocket.Listener listener) {
        URI url = URI.create("wss://" + nodes.get(number % nodes.size()).url().getAuthority() + path);
        try {
            return sockets.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + token)
                    .connectTimeout(MaintenanceSite.TIMEOUT)
                    .buildAsync(url, listener)
                    .join();
        } catch (CompletionException refused) {
            throw new FailedCall("a WebSocket did not open: " + refused.getCause());
        }
    }

    /** Starts a caller. If it fails, {@link #await} throws its failure. */
    void start(Runnable caller) {
        callers.add(Thread.ofVirtual().name("neighbour").start(() -> {
            try {
                caller.run();
            } catch (RuntimeException failure) {
                fail(failure);
            }
        }));
    }

    void fail(RuntimeException failure) {
        firstFailure.complete(failure);
    }

    /** Repeats a call for as long as the node says that it is busy. */
    void insist(Runnable call) {
        while (!closed) {
            try {
                call.run();
                return;
            } catch (FailedCall failure) {
                if (failure.reason() != FailedCall.Reason.BUSY) {
                    throw failure;
                }
                refusals.incrementAndGet();
                MaintenanceSite.sleep(PAUSE_AFTER_REFUSAL);
            }
        }
    }

    /** Makes numbered calls, and returns when all have succeeded. */
    void callAll(int count, int concurrency, IntConsumer call) {
        awaitProgress(startCalls(count, concurrency, call)::get, count, "calls succeeded");
    }

    /** Makes numbered calls without a pause until one has succeeded, and then for {@link #STAY}. Returns the evidence. */
    String flood(int concurrency, IntConsumer call) {
        AtomicInteger done = startCalls(Integer.MAX_VALUE, concurrency, call);
        await(done::get, 1, "calls succeeded");
        MaintenanceSite.sleep(STAY);
        throwFirstFailure();
        return done + " calls succeeded, " + refusals + " were refused";
    }

    private AtomicInteger startCalls(int count, int concurrency, IntConsumer call) {
        var begun = new AtomicInteger();
        var done = new AtomicInteger();
        for (int caller = 0; caller < concurrency; caller++) {
            start(() -> {
                for (int next = begun.getAndIncrement(); next < count && !closed; next = begun.getAndIncrement()) {
                    int number = next;
                    insist(() -> call.accept(number));
                    done.incrementAndGet();
                }
            });
        }
        return done;
    }

    /** Like {@link #await}, but the timeout begins again whenever the count rises. */
    private void awaitProgress(LongSupplier count, long wanted, String what) {
        for (long reached = count.getAsLong(); reached < wanted; reached = count.getAsLong()) {
            await(count, reached + 1, what);
        }
    }

    /** @throws FailedCall if a caller has failed, or the count stays below the wanted one */
    void await(LongSupplier count, long wanted, String what) {
        boolean reached =
                Polling.await(() -> firstFailure.isDone() || count.getAsLong() >= wanted, MaintenanceSite.TIMEOUT);
        throwFirstFailure();
        if (!reached) {
            throw new FailedCall("only " + count.getAsLong() + " " + what + " in time");
        }
    }

    private void throwFirstFailure() {
        if (firstFailure.isDone()) {
            throw firstFailure.join();
        }
    }

    @Override
    public void close() {
        closed = true;
        callers.forEach(Thread::interrupt);
        http.close();
        sockets.shutdownNow();
        etcd.close();
    }
}
