package dev.parley.client.memory;

import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.NodeTransport;
import dev.parley.client.failover.RequestThreads;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Hands one client's requests to the in-memory cluster. */
public final class MemoryTransport implements NodeTransport {
    private final MemoryCluster cluster;
    private final Supplier<RuntimeException> closedFailure;
    private final RequestThreads threads = new RequestThreads();
    private volatile boolean isClosed;

    public MemoryTransport(MemoryCluster cluster, Supplier<RuntimeException> closedFailure) {
        this.cluster = cluster;
        this.closedFailure = closedFailure;
    }

    @Override
    public Exchange prepare(URI node, ClientRequest request, Duration timeout) {
        if (isClosed) {
            throw closedFailure.get();
        }
        return new Exchange() {
            @Override
            public Head send() throws InterruptedException {
                MemoryResponse response = cluster.serve(MemoryRequest.of(request));
                return new Head(
                        response.status(),
                        HttpHeaders.of(response.headers(), (name, value) -> true),
                        response.body().get());
            }

            @Override
            public boolean cancelIfUnsent() {
                return false;
            }

            @Override
            public String describe(IOException failure) {
                return "the in-memory cluster did not respond (" + failure + ")";
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public JsonNode parse(byte[] text) {
        return VerbatimJson.parse(text);
    }

    @Override
    public String newIdempotencyKey() {
        return UUID.randomUUID().toString();
    }

    @Override
    public ExecutorService threads() {
        return threads;
    }

    @Override
    public void close() {
        isClosed = true;
        threads.retire();
    }
}
