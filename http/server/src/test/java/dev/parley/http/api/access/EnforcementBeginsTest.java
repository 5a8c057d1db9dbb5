package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.view.Access.Mode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** While rights are off, nobody looks at the token of a write. One that is overtaken by enforcement is not told that it has no right. */
final class EnforcementBeginsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final AtomicBoolean overtakesNextWrite = new AtomicBoolean();
    private final AtomicBoolean overtakesNextRead = new AtomicBoolean();
    private SingleNode node;
    private TestServer server;
    private String ann = "";
    private String orders = "";

    @BeforeEach
    void start() {
        node = SingleNode.start();
        node.useNewestFormat();
        server = TestServer.start(overtaking(node.replica()), System::nanoTime);
        EnforcedServer enforced = new EnforcedServer(server);
        ann = enforced.root();
        orders = enforced.user("orders", "read config orders/*");
        enforced.done("PUT /v1/access {\"mode\":\"off\"}");
        await().atMost(PATIENCE).until(() -> server.get("/v1/status").status() == 200);
    }

    private Replica overtaking(Replica replica) {
        Submission enforce =
                Submission.of(new AccessCommand.SetMode(Mode.ENFORCE.ordinal())).by("ann");
        return (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("submit") && overtakesNextWrite.getAndSet(false)) {
                        replica.submit(enforce, PATIENCE);
                    }
                    if (method.getName().equals("read") && overtakesNextRead.getAndSet(false)) {
                        replica.submit(enforce, PATIENCE);
                        await().atMost(PATIENCE)
                                .until(() -> server.get("/v1/status").status() == 401);
                    }
                    return method.invoke(replica, arguments);
                });
    }

    @AfterEach
    void close() {
        server.close();
        node.close();
    }

    @Test
    void aListingThatWasNotFilteredForItsUserMustBeRequestedAgain() {
        overtakesNextRead.set(true);
        HttpReply overtaken = server.get("/v1/config?readable=true", orders);
        assertEquals(503, overtaken.status(), overtaken::body);
        assertEquals(
                Optional.of("true"),
                server.get("/v1/config?readable=true", orders).header("Parley-Filtered"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"PUT | /v1/kv/a | 1 | 401 | 201", "POST | /v3/kv/put | {\"key\":\"YQ==\"} | 400 | 200"})
    void theWriteIsNotAppliedAndMayBeSentAgain(String method, String path, String body, int withoutToken, int done) {
        overtakesNextWrite.set(true);
        HttpReply overtaken = server.send(method, path, body, ann);
        assertEquals(503, overtaken.status(), overtaken::body);
        assertEquals(404, server.get("/v1/kv/a", ann).status());

        assertEquals(withoutToken, server.send(method, path, body).status());
        assertEquals(done, server.send(method, path, body, ann).status());
    }
}
