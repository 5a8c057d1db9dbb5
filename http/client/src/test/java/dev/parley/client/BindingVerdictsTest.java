package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import dev.parley.client.instance.PollReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a binding says in its requests while it has the value of a roll-out. */
@Timeout(60)
class BindingVerdictsTest {
    record Pool(int size) {}

    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    /** Fails the first confirmation that waits, and records all requests from then on. */
    private void serve(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        exchange.getResponseHeaders().set("ETag", "\"v1\"");
        exchange.getResponseHeaders().set("Parley-Stable", "false");
        if (exchange.getRequestURI().getQuery().contains("as=tree")) {
            requests.add("snapshot " + headers.getFirst("Parley-Snapshot"));
            FakeNode.of(200, "{\"db\":{\"main\":{\"size\":5}}}").to(exchange);
            return;
        }
        String request = headers.getFirst("Parley-Verdict") + (headers.containsKey("Prefer") ? " and wait" : "");
        if (!headers.containsKey("If-None-Match")) {
            requests.add(request + " " + headers.getFirst("Parley-Uses"));
            FakeNode.of(200, "{\"revision\":2,\"layers\":[]}").to(exchange);
        } else if (request.equals("healthy and wait") && !hasFailed.getAndSet(true)) {
            FakeNode.problem(503, "no-quorum").to(exchange);
        } else {
            if (hasFailed.get()) {
                requests.add(request);
            }
            FakeNode.of(304, "").to(exchange);
        }
    }

    @Test
    void theValuesOfANodeThatIgnoresVerdictsAreRefused() {
        try (FakeNode node = FakeNode.start(FakeNode.of(200, "{\"revision\":2,\"layers\":[]}"))) {
            var orders = ParleyClient.of(node.url()).app("orders");

            var refusal = assertThrows(ParleyException.class, () -> orders.bind("db/main/", Pool.class));

            assertEquals(PollReply.NODE_TOO_OLD, refusal.getMessage());
        }
    }

    @Test
    void aConfirmationIsNotRepeatedWithoutANewCheck() throws InterruptedException {
        try (FakeNode node = FakeNode.start(this::serve);
                var pool = ParleyClient.of(node.url()).app("orders").bind("db/main/", Pool.class)) {
            List<String> seen = new ArrayList<>();
            while (seen.size() < 4) {
                seen.add(requests.take());
            }

            assertEquals(List.of("trying db.main", "snapshot \"v1\"", "trying", "healthy and wait"), seen);
            assertEquals(new Pool(5), pool.get());
        }
    }
}
