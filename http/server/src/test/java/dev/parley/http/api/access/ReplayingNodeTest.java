package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.TestServer;
import dev.parley.store.replica.Replica;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReplayingNodeTest {
    private static final Replica.Status CATCHING_UP =
            new Replica.Status(false, false, false, false, 0, 0, 0, 0, List.of(), "catching-up");

    private final AtomicBoolean hasState = new AtomicBoolean();

    /** The replica has no state when a read arrives, and then reaches a state of the past without ever catching up. */
    private Replica replaying(Replica past) {
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    hasState.compareAndSet(false, method.getName().equals("read"));
                    return switch (method.getName()) {
                        case "status" -> CATCHING_UP;
                        case "isCaughtUp" -> false;
                        case "view" -> hasState.get() ? past.view() : Optional.empty();
                        case "awaitFirstChange" -> null;
                        default -> method.invoke(past, arguments);
                    };
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/kv/a", "/v1/config/a"})
    void permissionsOfThePastNeverDenyARequestForGood(String target) {
        try (TestServer past = TestServer.start()) {
            past.node().useNewestFormat();
            past.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            past.post("/v1/access/tokens", "{\"user\":\"ann\"}");
            assertEquals(204, past.put("/v1/access", "{\"mode\":\"enforce\"}").status());
            try (TestServer node = TestServer.start(replaying(past.node().replica()), EnforcementMark.inMemory())) {
                assertEquals(503, node.get(target).status());
                assertTrue(hasState.get());
            }
        }
    }
}
