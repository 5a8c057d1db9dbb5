package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.TestServer;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NewTokenOnLaggingNodeTest {
    /** A replica that shows an old state until a linearizable read makes it catch up. */
    private static Replica lagging(Replica current, StateView old, boolean canCatchUp) {
        var hasCaughtUp = new AtomicBoolean();
        StateView shared = (StateView) Proxy.newProxyInstance(
                StateView.class.getClassLoader(),
                new Class<?>[] {StateView.class},
                (proxy, method, arguments) -> method.getName().equals("close") ? null : method.invoke(old, arguments));
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (!canCatchUp && method.getName().equals("readLinearizable")) {
                        return new Replica.Reading.Unavailable(Replica.Refusal.TIMED_OUT);
                    }
                    hasCaughtUp.compareAndSet(false, method.getName().equals("readLinearizable"));
                    if (!hasCaughtUp.get() && method.getName().equals("view")) {
                        return Optional.of(shared);
                    }
                    return method.getName().equals("awaitFirstChange") ? null : method.invoke(current, arguments);
                });
    }

    @ParameterizedTest
    @CsvSource({"/v1/kv/a,true,200", "/v1/config,true,200", "/v1/kv/a,false,503", "/v1/config,false,503"})
    void aTokenThatAnotherNodeHasJustIssuedIsNeverCalledInvalid(String target, boolean canCatchUp, int status) {
        try (TestServer issuer = TestServer.start()) {
            issuer.node().useNewestFormat();
            issuer.put("/v1/kv/a", "1");
            issuer.put("/v1/access/users/ann", "{\"roles\":[\"root\"]}");
            String first = newToken(issuer);
            issuer.put("/v1/access", "{\"mode\":\"enforce\"}");
            await().until(() -> issuer.get("/v1/status").status() == 401);
            try (StateView old = issuer.node().replica().view().orElseThrow();
                    TestServer behind = TestServer.start(
                            lagging(issuer.node().replica(), old, canCatchUp), EnforcementMark.inMemory())) {
                assertEquals(status, behind.get(target, newToken(issuer, first)).status());
            }
        }
    }

    private static String newToken(TestServer server, String... headers) {
        return "Authorization: Bearer "
                + server.post("/v1/access/tokens", "{\"user\":\"ann\"}", headers)
                        .json()
                        .path("token")
                        .asString();
    }
}
