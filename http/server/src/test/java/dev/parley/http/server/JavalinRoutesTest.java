package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.kv.KeyResource;
import dev.parley.http.api.process.ProcessResource;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Route;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.Request;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import io.javalin.Javalin;
import io.javalin.http.servlet.JavalinServlet;
import java.io.EOFException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Javalin serves the ordinary routes, and none of its own conventions changes what a request means. */
class JavalinRoutesTest {
    /** The classes that were on the stack when a command was submitted. */
    private static final Set<String> SUBMITTERS = ConcurrentHashMap.newKeySet();

    private static SingleNode node;
    private static TestServer server;

    @BeforeAll
    static void start() {
        node = SingleNode.start();
        Replica observed = (Replica) Proxy.newProxyInstance(
                Replica.class.getClassLoader(), new Class<?>[] {Replica.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("submit")) {
                        StackWalker.getInstance().forEach(frame -> SUBMITTERS.add(frame.getClassName()));
                    }
                    return method.invoke(node.replica(), arguments);
                });
        server = TestServer.listen(observed, new ProcessService() {
            @Override
            public Kinds kinds() {
                return InstalledKinds.with(List.of());
            }

            @Override
            public Optional<ProcessHost> host() {
                return Optional.empty();
            }
        });
    }

    @AfterAll
    static void stop() {
        assertEquals(0, server.http().faults());
        server.close();
        node.close();
    }

    @BeforeEach
    void forgetSubmitters() {
        SUBMITTERS.clear();
    }

    private static boolean submittedThrough(Class<?> type) {
        return SUBMITTERS.contains(type.getName());
    }

    @Test
    void aChangeOfTheConfigurationPassesThroughJavalin() {
        HttpReply reply = server.put("/v1/config/db/host", "\"db.example\"");

        assertEquals(201, reply.status(), reply::toString);
        assertTrue(submittedThrough(JavalinServlet.class) && submittedThrough(ConfigResource.class));
    }

    @Test
    void theRegistrationOfASingletonPassesThroughJavalin() {
        HttpReply reply = server.post(
                "/v1/singletons",
                "{\"name\":\"one\",\"kind\":\"heartbeat\",\"arguments\":{\"key\":\"beat\"},\"wait_for\":\"none\"}");

        assertEquals(202, reply.status(), reply::toString);
        assertTrue(submittedThrough(JavalinServlet.class) && submittedThrough(ProcessResource.class));
    }

    @Test
    void aWriteOfAKeyDoesNotPassThroughJavalin() {
        assertEquals(201, server.put("/v1/kv/a", "x").status());

        assertTrue(submittedThrough(KeyResource.class));
        assertFalse(submittedThrough(JavalinServlet.class));
    }

    @Test
    void noRouteOfTheConfigurationOrOfProcessesIsDirectExceptThoseThatClientsWaitIn() {
        Set<String> direct = TestServer.routes().stream()
                .filter(Route::isDirect)
                .map(Route::template)
                .filter(template -> template.matches("/v1/(config|singletons|processes).*"))
                .collect(Collectors.toSet());

        assertEquals(Set.of("/v1/config-apps/<application>", "/v1/config-watch", "/v1/processes/<name>/logs"), direct);
    }

    @ParameterizedTest
    @CsvSource({
        "slash%2Fb, slash/b",
        "double//b, double//b",
        "dots/../b, dots/../b",
        "plus+b, plus+b",
        "semi;jsessionid=1, semi;jsessionid=1",
        "twice%2541, twice%41",
        "caf%C3%A9, café",
        "line%E2%80%A8b, line\u2028b"
    })
    void aPathReachesItsHandlerAsItWasSent(String sent, String path) {
        HttpReply reply = server.put("/v1/config/" + sent, "1");

        assertEquals(path, reply.json().path("path").asString(), reply::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a%u0041", "a%FF", ""})
    void aMalformedPathIsRefusedByItsHandler(String sent) {
        assertEquals("malformed-key", server.put("/v1/config/" + sent, "1").problem());
    }

    @Test
    void aBrokenEscapeIsRefusedByJetty() {
        assertEquals("malformed-request", server.put("/v1/config/%zz", "1").problem());
    }

    @Test
    void aHeaderCannotTurnAReadIntoAWrite() {
        server.put("/v1/config/kept", "1");

        HttpReply reply = server.get("/v1/config/kept", "X-HTTP-Method-Override: DELETE");

        assertEquals("1", reply.body());
        assertEquals(200, server.get("/v1/config/kept").status());
    }

    @Test
    void aHeaderOfWebSocketsDoesNotDivertARequest() {
        assertEquals(200, server.get("/v1/config", "Sec-WebSocket-Version: 13").status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PATCH", "BEFORE", "BEFORE_MATCHED", "get"})
    void anUnsupportedMethodIsRefusedWithTheSupportedOnes(String method) {
        HttpReply reply = server.send(method, "/v1/processes:batch", "");

        assertEquals(405, reply.status(), reply::toString);
        assertEquals(Optional.of("POST, OPTIONS"), reply.header("Allow"));
    }

    @Test
    void thePathAloneSelectsTheRoute() {
        assertEquals(405, server.get("/v1/processes/one:stop").status());
    }

    @Test
    void bodiesAreChargedToTheHeapShareUntilTheyAreAnswered() {
        try (TestServer small = TestServer.startWithHeap(500_000)) {
            assertEquals(
                    "queue-full",
                    small.put("/v1/config/large", '"' + "x".repeat(900_000) + '"')
                            .problem());
            for (int i = 0; i < 12; i++) {
                HttpReply reply = small.put("/v1/config/medium" + i, '"' + "x".repeat(50_000) + '"');
                assertEquals(201, reply.status(), reply::problem);
            }
        }
    }

    @Test
    void anErrorInAHandlerIsCountedAndAnsweredAsAProblem() {
        Replica failing = new FixedReplica(
                submission -> {
                    throw new StackOverflowError();
                },
                new Replica.Reading.Unavailable(Replica.Refusal.NOT_READY));
        try (TestServer faulty = TestServer.start(failing, System::nanoTime)) {
            HttpReply reply = faulty.delete("/v1/leases/1");

            assertEquals("internal", reply.problem(), reply::toString);
            assertEquals(1, faulty.http().faults());
        }
    }

    @Test
    void aClientThatDisconnectsIsNotLoggedAsAnError() throws InterruptedException {
        var handler = new CompletableFuture<Thread>();
        Replica disconnecting = new FixedReplica(
                submission -> {
                    handler.complete(Thread.currentThread());
                    throw new Request.ClientGone(new EOFException());
                },
                new Replica.Reading.Unavailable(Replica.Refusal.NOT_READY));
        Logger logger = (Logger) LoggerFactory.getLogger(Javalin.class);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        try (TestServer abandoned = TestServer.start(disconnecting, System::nanoTime)) {
            logger.addAppender(logged);
            String request = "DELETE /v1/leases/1 HTTP/1.1\r\nHost: localhost\r\n\r\n";

            byte[] response = abandoned.rawUntilClosed(request.getBytes(US_ASCII));

            assertEquals("", new String(response, US_ASCII));
            // The connection closes before Javalin has finished with the request.
            assertTrue(handler.resultNow().join(Duration.ofMinutes(1)));
            assertEquals(List.of(), logged.list);
        } finally {
            logger.detachAppender(logged);
        }
    }

    @Test
    void aRequestHasNoCallerUntilItIsAuthenticated() {
        Request.Client client = new Request.Client() {
            @Override
            public InputStream body() {
                return InputStream.nullInputStream();
            }

            @Override
            public boolean isGone() {
                return false;
            }
        };
        var head = new Request.Head("GET", "/v1/config", "", false, List.of());
        var request = new ApiRequest(head, "r", client, RequestLimits.AGREED, HeapShare.UNBOUNDED, () -> 0);

        assertThrows(IllegalStateException.class, request::caller);
        assertThrows(IllegalStateException.class, request::replica);
    }
}
