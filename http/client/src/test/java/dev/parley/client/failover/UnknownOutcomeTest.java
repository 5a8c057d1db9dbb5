package dev.parley.client.failover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A request that fails halfway is either undone or reported as possibly applied. */
final class UnknownOutcomeTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RequestTimeouts TIMEOUTS = RequestTimeouts.onePass(Duration.ofSeconds(30));

    private final List<String> writes = new CopyOnWriteArrayList<>();

    @Test
    void anEtcdWriteThatTimedOutIsNotSentToTheNextNode() {
        var transaction =
                new ClientRequest("POST", "/v3/kv/txn", Map.of(), new byte[0], ClientRequest.Effect.UNREPEATABLE_WRITE);

        var failure =
                assertThrows(RequestFailure.class, () -> twoNodes(write -> 503).send(transaction, TIMEOUTS));

        assertTrue(failure.isInDoubt());
        assertEquals(List.of("POST /v3/kv/txn"), writes);
    }

    @Test
    void aWaiterThatFailsLocallyLeavesTheQueue() {
        LockWaiter waiter = waiter(JSON.createObjectNode(), write -> {
            if (write == 2) {
                throw new IllegalStateException("the access file is being replaced");
            }
            return 202;
        });

        assertThrows(IllegalStateException.class, () -> waiter.acquire(Duration.ofMinutes(1)));

        assertEquals("DELETE /v1/leases/7", writes.get(writes.size() - 1));
    }

    @Test
    void aPlaceUnderTheCallersLeaseIsReportedIfNoNodeCanRemoveIt() {
        LockWaiter waiter = waiter(JSON.createObjectNode().put("lease", "7"), write -> write == 1 ? 202 : 503);

        assertTrue(assertThrows(RequestFailure.class, () -> waiter.acquire(Duration.ofMillis(1)))
                .isInDoubt());
    }

    private LockWaiter waiter(ObjectNode claim, IntUnaryOperator statusOfWrite) {
        return new LockWaiter(twoNodes(statusOfWrite), "lock", "report", claim, Duration.ofMinutes(1), TIMEOUTS);
    }

    /** @param statusOfWrite gives the status for each write by its number, from 1; reads succeed */
    private Failover twoNodes(IntUnaryOperator statusOfWrite) {
        return new Failover(List.of(URI.create("http://n1"), URI.create("http://n2")), new NodeTransport() {
            @Override
            public Exchange prepare(URI node, ClientRequest request, Duration timeout) {
                if (!request.changes()) {
                    return new FixedResponse(200);
                }
                writes.add(request.method() + " " + URI.create(request.target()).getPath());
                return new FixedResponse(statusOfWrite.applyAsInt(writes.size()));
            }

            @Override
            public JsonNode parse(byte[] text) {
                return assertDoesNotThrow(() -> JSON.readTree(text));
            }

            @Override
            public String newIdempotencyKey() {
                return "key";
            }
        });
    }

    private record FixedResponse(int status) implements NodeTransport.Exchange {
        @Override
        public NodeTransport.Head send() {
            return new NodeTransport.Head(
                    status,
                    HttpHeaders.of(Map.of(), (name, value) -> true),
                    new ByteArrayInputStream("{\"lease\":\"7\"}".getBytes(UTF_8)));
        }

        @Override
        public boolean cancelIfUnsent() {
            return false;
        }

        @Override
        public String describe(IOException failure) {
            return failure.toString();
        }

        @Override
        public void close() {}
    }
}
