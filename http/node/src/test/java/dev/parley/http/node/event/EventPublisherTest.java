package dev.parley.http.node.event;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.hook.CallResult;
import dev.parley.coordination.outgoing.AddressRule;
import dev.parley.coordination.outgoing.BodySignature;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.http.message.JsonReader;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookFormat;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Hooks;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@SuppressWarnings("try") // what is opened works by itself
@Tag("slow")
final class EventPublisherTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String KEY = "a key of the operator";

    private record Received(String hook, String event, String trace, String signature, String body) {}

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private final EventLog events = new EventLog("n1", "12345678", () -> 0);
    private HttpServer target;
    private TestServer server;
    private SingleNode node;

    @BeforeEach
    void start() throws IOException {
        target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        target.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            boolean refused = refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
            if (!refused) {
                received.add(new Received(
                        exchange.getRequestHeaders().getFirst("Parley-Hook"),
                        exchange.getRequestHeaders().getFirst("Parley-Event"),
                        String.valueOf(exchange.getRequestHeaders().getFirst("traceparent")),
                        String.valueOf(exchange.getRequestHeaders().getFirst("X-Hub-Signature-256")),
                        body));
            }
            if (exchange.getRequestURI().getPath().equals("/endless")) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write('.');
                exchange.getResponseBody().flush();
                return;
            }
            exchange.sendResponseHeaders(refused ? 500 : 204, -1);
            exchange.close();
        });
        target.createContext("/throttled", exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "120");
            respond(exchange, 429, "too many posts to /throttled");
        });
        target.createContext(
                "/connector", exchange -> respond(exchange, 200, "Microsoft Teams endpoint returned HTTP error 429"));
        target.start();
        server = TestServer.start();
        node = server.node();
        node.replica().seekLeadership(true);
        await().atMost(PATIENCE).until(() -> node.replica().status().leader());
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void stop() {
        server.close();
        target.stop(0);
    }

    private static HookClient client(SealingKeys keys, String... hosts) {
        var outgoing = new OutgoingPost(
                () -> new AddressRule(Set.of(), Set.of(), List.of(), false), Optional.of(new BodySignature(KEY)));
        return new HookClient(outgoing, List.of(hosts), keys, System::currentTimeMillis);
    }

    private EventPublisher telling(String... hosts) {
        return EventPublisher.start(
                node.replica(),
                events,
                List.of(),
                client(TestServer.KEYS, hosts),
                new LoopSupervisor(System::nanoTime).part("hooks"),
                NodeEnvironment.real());
    }

    private void run(Command command) {
        assertInstanceOf(Result.Decided.class, node.replica().submit(Submission.of(command), PATIENCE));
    }

    private void hook(String id, String event) {
        run(new HookCommand.PutHook(
                id, event, "http://127.0.0.1:" + target.getAddress().getPort() + "/" + id, 0));
    }

    private void enter(String name, long incarnation) {
        run(new MemberCommand.RegisterMember(
                name, new UUID(9, incarnation), "http://" + name, EntryCodec.FORMAT_LEVEL));
        run(new LivenessCommand.Enter(name, new UUID(3, incarnation), "1", List.of(), 1, LivenessCommand.Origin.NONE));
    }

    private List<String> names(String hook) {
        return received.stream()
                .filter(each -> each.hook().equals(hook))
                .map(Received::event)
                .toList();
    }

    @Test
    @DisplayName("a hook is told of the cluster's events and of its node's, as they are listed")
    void aHookIsToldOfWhatItWants() {
        hook("joins", "node_joined");
        hook("own", "degraded");
        try (EventPublisher telling = telling("127.0.0.1")) {
            enter("n2", 1);
            String trace = "0af7651916cd43dd8448eb211c80319c";
            events.add(Event.SYSTEM, "degraded", trace);
            await().atMost(PATIENCE).until(() -> received.size() == 2);
            assertEquals(List.of("node_joined"), names("joins"));
            assertEquals(List.of("degraded"), names("own"));
            Received own = received.stream()
                    .filter(each -> each.hook().equals("own"))
                    .findFirst()
                    .orElseThrow();
            String signature = new BodySignature(KEY).of(own.body().getBytes(StandardCharsets.UTF_8));
            assertEquals(signature, own.signature());
            assertEquals("00-" + trace + "-0000000000000001-01", own.trace());
            assertEquals(
                    "{\"id\":\"n-12345678-1\",\"scope\":\"node\",\"category\":\"system\",\"name\":\"degraded\"",
                    own.body().substring(0, own.body().indexOf(",\"node\"")));
        }
    }

    @Test
    void anEventIsToldAgainUntilItIsTakenAndANextRunGoesOnWhereTheLastOneWas() {
        hook("joins", "node_joined");
        refusals.set(1);
        try (EventPublisher telling = telling("127.0.0.1")) {
            enter("n2", 1);
            enter("n3", 2);
            await().atMost(PATIENCE).until(() -> received.size() == 2);
            await().atMost(PATIENCE).until(this::isAllTold);
        }
        enter("n4", 3);
        try (EventPublisher telling = telling("127.0.0.1")) {
            await().atMost(PATIENCE).until(() -> received.size() == 3);
        }
        assertEquals(List.of("node_joined", "node_joined", "node_joined"), names("joins"));
    }

    @Test
    void aHookWhoseAnswersNeverEndIsToldOfTheNextEvent() {
        hook("endless", "node_joined");
        try (EventPublisher telling = telling("127.0.0.1")) {
            enter("n2", 1);
            enter("n3", 2);
            await().atMost(PATIENCE).until(() -> received.size() == 2);
        }
        assertEquals(List.of("node_joined", "node_joined"), names("endless"));
    }

    @Test
    void aHookShowsItsLastResultUntilItIsSavedAgain() {
        node.useNewestFormat();
        hook("own", "degraded");
        refusals.set(Integer.MAX_VALUE);
        try (EventPublisher telling = telling("127.0.0.1")) {
            events.add(Event.SYSTEM, "degraded", "");
            await().atMost(PATIENCE).until(this::lastError, Optional.of("HTTP 500")::equals);
            refusals.set(0);
            await().atMost(PATIENCE).until(this::lastError, Optional.of("")::equals);
        }
        hook("own", "draining");
        run(new RecordHookResult("own", 1, "degraded", "a late result of the former hook"));
        assertEquals(Optional.empty(), lastError());
    }

    @Test
    void evenWithoutEnforcementAHookKeepsABacklogOfItsNodesEventsAndShowsHowManyItHasMissed() {
        node.useNewestFormat();
        String ann = administrator("ann");
        String url = "http://127.0.0.1:" + target.getAddress().getPort();
        send(ann, "PUT /v1/hooks/own {'event':'degraded','url':'" + url + "/'}");
        refusals.set(Integer.MAX_VALUE);
        try (EventPublisher telling = telling("127.0.0.1")) {
            events.add(Event.SYSTEM, "degraded", "");
            await().atMost(PATIENCE).until(this::lastError, Optional.of("HTTP 500")::equals);
            IntStream.range(0, 103).forEach(i -> events.add(Event.SYSTEM, "degraded", ""));
            IntStream.range(0, 2_500).forEach(i -> events.add(Event.SYSTEM, "draining", ""));
            await().atMost(PATIENCE)
                    .until(() -> send(ann, "GET /v1/hooks/own")
                                    .json()
                                    .path("missed_events")
                                    .asInt()
                            == 3);
            refusals.set(0);
            await().atMost(PATIENCE).until(() -> received.size() == 101);
        }
        assertTrue(send(ann, "GET /metrics").body().contains("parley_hooks_missed_events 3.0"));
    }

    @Test
    void aChatFollowsProductionThroughReviewsAFreezeAndAnEmergency() {
        node.useNewestFormat();
        try (EventPublisher telling = telling("127.0.0.1")) {
            String dev = administrator("dev");
            String lead = administrator("lead");
            send(lead, "PUT /v1/access {'mode':'enforce'}");
            await().atMost(PATIENCE).until(() -> server.get("/v1/status").status() == 401);
            String url = "http://127.0.0.1:" + target.getAddress().getPort();
            send(lead, "PUT /v1/hooks/chat {'event':'*','profiles':['prod'],'url':'" + url + "/'}");
            send(lead, "PUT /v1/config-protections?profiles=prod {'approvals':1}");
            for (String decision : List.of(":reject?comment=later", ":approve")) {
                JsonNode review = send(
                                dev,
                                "POST /v1/config-reviews {'changes':[{'path':'shop/prod/a','value':1}],'comment':'@all'}")
                        .json();
                send(lead, "POST /v1/config-reviews/" + review.path("id").asString() + decision);
            }
            send(dev, "PUT /v1/config/shop/test/a 1");
            send(lead, "PUT /v1/config-freezes?profiles=test,prod&comment=sale");
            send(lead, "PUT /v1/config-freezes?prefix=shop/dev/");
            send(dev, "PUT /v1/config/shop/prod/a?emergency=outage 2");
            send(lead, "DELETE /v1/config-freezes?profiles=prod");
            send(lead, "DELETE /v1/config-protections?profiles=prod");
            await().atMost(PATIENCE).until(() -> names("chat").contains("config_unprotected"));
        }
        assertEquals(
                """
                The protection of the profile prod was set by lead.
                Review N of shop/prod/a by dev (“＠all”) is waiting for approval.
                lead rejected review N of shop/prod/a by dev (“＠all”): later.
                Review N of shop/prod/a by dev (“＠all”) is waiting for approval.
                lead approved review N of shop/prod/a by dev (“＠all”).
                Revision N by dev changed shop/prod/a (“＠all”).
                The profile prod was frozen by lead (“sale”).
                dev declared an emergency to change shop/prod/a: outage.
                Revision N by dev changed shop/prod/a.
                The profile prod was unfrozen by lead.
                The protection of the profile prod was removed by lead.
                """,
                received.stream()
                        .distinct()
                        .map(each -> JsonReader.stored(Bytes.utf8(each.body()))
                                        .path("text")
                                        .asString() + "\n")
                        .collect(Collectors.joining())
                        .replaceAll("\\d+", "N"));
        assertFalse(received.toString().contains(Hooks.IN_SCOPE_FIELD));
    }

    /** Creates a user, and returns the header with its token. */
    private String administrator(String name) {
        server.put("/v1/access/users/" + name, "{\"roles\":[\"root\"]}");
        HttpReply token = server.post("/v1/access/tokens", "{\"user\":\"" + name + "\"}");
        return "Authorization: Bearer " + token.json().path("token").asString();
    }

    private HttpReply send(String user, String request) {
        String[] parts = (request.replace('\'', '"') + " ").split(" ", 3);
        HttpReply reply = server.send(parts[0], parts[1], parts[2], user);
        assertEquals(2, reply.status() / 100, reply::toString);
        return reply;
    }

    private Optional<String> lastError() {
        try (var view = node.replica().view().orElseThrow()) {
            return Hooks.lastResult(view, "own").map(Hooks.LastResult::error);
        }
    }

    private boolean isAllTold() {
        try (var view = node.replica().view().orElseThrow()) {
            return Hooks.notified(view, "joins") == ClusterEvents.next(view) - 1;
        }
    }

    private CallResult call(HookClient client, String path, HookFormat format) {
        node.useNewestFormat();
        String url = "http://127.0.0.1:" + target.getAddress().getPort() + path;
        server.put(
                "/v1/hooks/chat", "{\"event\":\"*\",\"format\":\"%s\",\"url\":\"%s\"}".formatted(format.text(), url));
        events.add(Event.SYSTEM, "degraded", "");
        try (var view = node.replica().view().orElseThrow()) {
            Hooks.Hook hook = Hooks.all(view, view.position().revision()).getFirst();
            return client.call(hook, events.after(0, "", 1).events().getFirst(), Bytes.utf8("{}"));
        }
    }

    @Test
    void aHookIsNotCalledWithoutItsHostInTheSettingsOrWithoutItsKey() {
        assertInstanceOf(CallResult.NotSent.class, call(client(TestServer.KEYS, "other"), "/", HookFormat.JSON));
        assertInstanceOf(CallResult.NotSent.class, call(client(SealingKeys.NONE, "127.0.0.1"), "/", HookFormat.JSON));
        assertEquals(List.of(), received);
    }

    @Test
    void aRefusalIsReportedWithoutItsBodyAndOnlyAFailedConnectionConcernsTheHost() {
        HookClient client = client(TestServer.KEYS, "127.0.0.1");
        assertEquals(
                "HTTP 429, retry after 120 s",
                call(client, "/throttled", HookFormat.SLACK).error());
        assertInstanceOf(CallResult.Refused.class, call(client, "/connector", HookFormat.TEAMS));
        target.stop(0);
        assertInstanceOf(CallResult.Unreachable.class, call(client, "/", HookFormat.SLACK));
    }
}
