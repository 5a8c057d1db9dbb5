package dev.parley.http.api.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DialectId;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.api.route.Route;
import dev.parley.http.message.Answer;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.turns.LockedWaitCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Compares the description of the API with the routes and with the parameters that they take, and sends its examples. */
@ExtendWith(LockedWaitCheck.class)
class OpenApiTest {
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private static final Pattern KNOWN = Pattern.compile("valid parameters are (.*)\\.$");
    private static final String UNKNOWN = "z".repeat(40); // far from every name, so the answer lists them all

    /** What a cluster of one node in memory, to which no browser speaks, cannot do. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry("GET /", "no-such-route"),
            Map.entry("POST /v1/access/sign-in/<name>", "no-such-issuer"),
            Map.entry("POST /v1/access/sessions", "sign-in-refused"),
            Map.entry("POST /v1/config-rollouts/<id>:abort", "superseded"),
            Map.entry("POST /v1/config-trials", "no-such-rollout"),
            Map.entry("POST /v1/processes/<name>:run", "no-such-process"),
            Map.entry("POST /v1/processes/<name>:migrate", "process-immovable"),
            Map.entry("POST /v1/members/<id>:promote", "voter-change-refused"),
            Map.entry("POST /v1/members/<id>:demote", "voter-change-refused"),
            Map.entry("POST /v1/members/<id>:replace", "no-such-member"),
            Map.entry("DELETE /v1/members/<id>", "no-such-member"));

    /** The examples are sent without access control. ProtectedConfigTest compares these operations' answers with the description. */
    private static final Map<String, String> REFUSED_WITHOUT_USERS = Map.of(
            "PUT /v1/config-protections", "not-enforced",
            "DELETE /v1/config-protections", "no-such-protection",
            "POST /v1/config-reviews", "not-enforced",
            "GET /v1/config-reviews/<id>", "no-such-review",
            "POST /v1/config-reviews/<id>:approve", "no-such-review",
            "POST /v1/config-reviews/<id>:reject", "no-such-review");

    /** These examples find nothing to change, so they submit no command that a fence could stop. */
    private static final Set<String> WRITE_NOTHING = Set.of(
            "DELETE /v1/access/users/<name>/holdings",
            "POST /v1/access/issuers/<name>:reseal",
            "POST /v1/hooks/<id>:reseal");

    /** Waits for a state on a disk, which there is not. */
    private static final String NEEDS_DISK = "GET /v1/backup";

    /** Numbers in the examples that depend on what was done before, and the field of an answer that has told them. */
    private static final Map<String, String> TOLD = Map.of(
            "/holders/", "token",
            "/leases/", "id",
            "/config-proposals/", "proposal",
            "/config-rollouts/", "id",
            "/access/tokens/", "id");

    private static final ApiDescription DESCRIPTION = new ApiDescription();

    private static SingleNode node;
    private static TestServer server;
    private static JsonNode document;

    /** Knows the kinds of processes, and runs none. */
    private static final class Idle implements ProcessService {
        @Override
        public Kinds kinds() {
            return InstalledKinds.with(List.of());
        }

        @Override
        public Optional<ProcessHost> host() {
            return Optional.empty();
        }
    }

    @BeforeAll
    static void start() {
        node = SingleNode.start();
        server = TestServer.listen(node.replica(), new Idle());
        node.useNewestFormat();
        run(new MemberCommand.RegisterMember("n1", new UUID(1, 1), "http://n1", EntryCodec.FORMAT_LEVEL));
        run(new LivenessCommand.Enter("n1", new UUID(3, 3), "1", List.of("zone=a"), 1, LivenessCommand.Origin.NONE));
        document = server.get("/v1/openapi.json").json();
    }

    @AfterAll
    static void stop() {
        server.close();
        node.close();
    }

    private static void run(Command command) {
        assertInstanceOf(Result.Decided.class, node.replica().submit(Submission.of(command), Duration.ofSeconds(10)));
    }

    private static Map<String, Route> routes() {
        Map<String, Route> routes = new TreeMap<>();
        TestServer.routes().stream().filter(Route::isDescribed).forEach(route -> route.handlers().keySet().stream()
                .filter(method -> !method.equals("HEAD"))
                .forEach(method -> routes.put(method + " " + route.template(), route)));
        return routes;
    }

    private static JsonNode operation(String name, Route route) {
        String method = name.substring(0, name.indexOf(' ')).toLowerCase(Locale.ROOT);
        return document.get("paths").get(route.pathPattern()).get(method);
    }

    @Test
    void everyRequestIsDescribedAndNoOther() {
        assertEquals(routes().keySet(), new TreeSet<>(DESCRIPTION.operations().keySet()));
        int operations = 0;
        for (JsonNode path : document.get("paths")) {
            operations += path.size();
        }
        assertEquals(routes().size(), operations);
    }

    /** A generated Go client names the constructor of the schema X "NewX". */
    @Test
    void noSchemaHasTheNameOfAnotherOnesConstructor() {
        JsonNode schemas = document.at("/components/schemas");
        assertFalse(schemas.isEmpty());
        schemas.propertyNames()
                .forEach(name -> assertFalse(schemas.path("New" + name).has("properties"), name));
    }

    @Test
    void theFirstServerIsTheAddressThatTheClientUsed() {
        assertTrue(document.at("/servers/0/url").asString().matches("http://(localhost|127.0.0.1)(:\\d+)?"));
        JsonNode proxied =
                server.get("/v1/openapi.json", "X-Forwarded-Proto: https").json();
        assertTrue(proxied.at("/servers/0/url").asString().startsWith("https://"));
    }

    @Test
    void aGeneratedClientCanPollFromARevision() {
        assertEquals(
                "integer",
                document.at("/components/parameters/from/schema/type").asString());
        for (String watch : List.of("/v1/watch?key=none&", "/v1/config-watch?path=none&")) {
            assertTrue(server.get(watch + "wait=0s").json().has("next"));
            assertTrue(server.get(watch + "wait=0s", "Accept: */*").json().has("next"));
            assertEquals(
                    400,
                    server.get(watch + "wait=0s", "Accept: text/event-stream").status());
        }
    }

    /** A generated client sends no {@code Accept} of its own accord, and waits for the whole body. */
    @Test
    void noCallBecomesAStreamWithoutARequiredParameterThatSaysSo() {
        Map<String, List<String>> required = new TreeMap<>();
        routes().forEach((name, route) -> {
            JsonNode operation = operation(name, route);
            if (route.events() && name.startsWith("GET ")) {
                required.put(
                        operation.get("operationId").asString(),
                        operation
                                .path("parameters")
                                .valueStream()
                                .map(DescribedExchange::resolved)
                                .filter(parameter -> parameter.has("required")
                                        && !parameter.get("in").asString().equals("path"))
                                .map(parameter -> parameter.get("name").asString())
                                .toList());
            }
        });
        for (String page : List.of("listEvents", "listMessages")) {
            assertEquals(List.of(), required.remove(page), page);
        }
        for (String poll : List.of("watchKeys", "watchConfig", "watchLedger")) {
            assertEquals(List.of("wait"), required.remove(poll), poll);
        }
        assertEquals(Set.of(List.of("Accept")), Set.copyOf(required.values()), required::toString);
    }

    @Test
    void aBodyThatCanBeJsonHasNoOtherTypeInAGeneratedClient() {
        document.get("paths").findValues("content").stream()
                .filter(content -> content.has(Answer.JSON))
                .forEach(content -> assertEquals(1, content.size(), content::toString));
        JsonNode watch = document.at("/paths/~1v1~1watch/get/responses/200");
        assertTrue(watch.path(JsonContent.OTHER_CONTENT).has(Answer.EVENTS));
    }

    @Test
    void theDocumentIsWhole() {
        assertEquals("3.1.0", document.get("openapi").asString());
        for (String reference : document.findValuesAsString("$ref")) {
            assertFalse(document.at(reference.substring(1)).isMissingNode(), reference);
        }
        List<String> ids = document.findValuesAsString("operationId");
        assertEquals(ids.size(), new HashSet<>(ids).size(), ids::toString);
        document.get("paths").properties().forEach(path -> path.getValue().forEach(operation -> {
            Set<String> declared = new TreeSet<>();
            operation.path("parameters").forEach(parameter -> {
                if (parameter.path("in").asString().equals("path")) {
                    declared.add("{" + parameter.get("name").asString() + "}");
                }
            });
            Set<String> used = Pattern.compile("\\{[a-z]+}")
                    .matcher(path.getKey())
                    .results()
                    .map(found -> found.group())
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(used, declared, path.getKey());
        }));
    }

    @Test
    void everyFieldHasADescription() {
        List<String> undescribed = new ArrayList<>();
        document.at("/components/schemas")
                .properties()
                .forEach(schema -> schema.getValue().path("properties").properties().stream()
                        .filter(field ->
                                field.getValue().path("description").asString().isBlank())
                        .forEach(field -> undescribed.add(schema.getKey() + "." + field.getKey())));
        assertEquals(List.of(), undescribed, "describe these in openapi/fields.yaml");
    }

    @Test
    void anOperationNamesThePermissionThatItsRouteDeclares() {
        JsonNode paths = document.get("paths");
        assertEquals(
                "Needs `write config` on the path.",
                paths.get("/v1/config/{path}").at("/put/description").asString());
        assertEquals(
                "Needs `read key` on the selected range.",
                paths.get("/v1/kv").at("/get/description").asString());
        assertEquals(
                "Needs no credentials.",
                paths.get("/livez").at("/get/description").asString());
    }

    @Test
    void everySchemaIsOne() {
        Schema rules = SCHEMAS.getSchema(SchemaLocation.of(DialectId.DRAFT_2020_12));
        List<JsonNode> schemas = new ArrayList<>(document.findValues("schema"));
        document.at("/components/schemas").forEach(schemas::add);
        schemas.forEach(schema -> assertEquals(List.of(), rules.validate(schema), schema::toString));
    }

    /** Or generators of clients make up names. */
    @Test
    void everyObjectHasAName() {
        List<String> nameless = new ArrayList<>();
        document.findValues("schema").forEach(schema -> addObjects(schema, nameless));
        document.at("/components/schemas")
                .forEach(schema -> schema.path("properties").forEach(property -> addObjects(property, nameless)));
        assertEquals(List.of(), nameless);
    }

    private static void addObjects(JsonNode schema, List<String> found) {
        if (schema.has("properties")) {
            found.add(schema.toString());
        }
        schema.forEach(part -> addObjects(part, found));
    }

    @Test
    void everyParameterThatARequestTakesIsDescribed() {
        Map<String, String> wrong = new TreeMap<>();
        routes().forEach((name, route) -> {
            JsonNode notes = DESCRIPTION.operations().get(name).notes();
            String target = notes.path("ask").asString(route.template()).replaceFirst("\\?.*", "");
            String malformed = notes.has("body") ? "{" : ""; // which matters less than an unknown parameter
            HttpReply reply = server.send(name.split(" ")[0], target + "?" + UNKNOWN + "=1", malformed);
            var known = KNOWN.matcher(
                    reply.status() == 400 ? reply.json().path("detail").asString() : "");
            Set<String> taken =
                    known.find() ? new TreeSet<>(List.of(known.group(1).split(", "))) : Set.of();
            Set<String> described = new TreeSet<>(DESCRIPTION.queryOf(notes));
            if (!taken.equals(described)) {
                wrong.put(name, "takes " + taken + ", not " + described);
            }
        });
        assertEquals(Map.of(), wrong);
    }

    /** {@link TestServer} compares every request and answer with the description. Each write is first sent with a false fence. */
    @Test
    void theExamplesAreAnswered() {
        Map<String, String> wrong = new TreeMap<>();
        Map<String, String> told = new HashMap<>();
        Map<String, Route> routes = routes();
        DESCRIPTION.operations().forEach((name, described) -> {
            Route route = routes.get(name);
            JsonNode operation = operation(name, route);
            boolean hasExample =
                    described.notes().has("body") == described.notes().has("example");
            if (hasExample && endsByItself(operation) && !name.equals(NEEDS_DISK)) {
                if (!name.startsWith("GET ")
                        && route.fencing() != Route.Fencing.NEEDLESS
                        && !WRITE_NOTHING.contains(name)) {
                    withFalseFence(name, route, described.notes(), told)
                            .ifPresent(fault -> wrong.put("fenced " + name, fault));
                }
                HttpReply reply = ask(name, route, described.notes(), told, "");
                String refusal = reply.status() < 400 ? "" : reply.problem();
                if (!refusal.equals(REFUSED.getOrDefault(name, REFUSED_WITHOUT_USERS.getOrDefault(name, "")))) {
                    wrong.put(name, refusal + " in " + reply.body());
                }
            }
        });
        assertEquals(Map.of(), wrong);
    }

    /** Returns what is wrong with the answer. */
    private static Optional<String> withFalseFence(String name, Route route, JsonNode notes, Map<String, String> told) {
        HttpReply reply = ask(name, route, notes, new HashMap<>(told), "Parley-Fence: nobodys:1");
        boolean namesFence = reply.body().contains("Parley-Fence");
        boolean cannotSucceed = REFUSED.containsKey(name) || REFUSED_WITHOUT_USERS.containsKey(name);
        boolean isRight = route.fencing() == Route.Fencing.REFUSED
                ? namesFence && reply.status() == 400
                : namesFence || cannotSucceed && reply.status() >= 400;
        return isRight ? Optional.empty() : Optional.of(reply.status() + " " + reply.body());
    }

    /** Covers the routes that have no description, such as those of etcd's API. */
    @Test
    void noWriteOutsideTheLogTakesAFence() {
        Set<String> needless = new TreeSet<>();
        for (Route route : TestServer.routes()) {
            if (route.fencing() == Route.Fencing.NEEDLESS) {
                needless.add(route.template());
            } else if (!route.agreed() && !route.template().startsWith("/internal/")) {
                String path = route.template().replace("<path>", "kv/put").replaceAll("<[a-z]+>", "a");
                route.handlers().keySet().stream()
                        .filter(Set.of("PUT", "POST", "DELETE")::contains)
                        .map(method -> server.send(method, path, "", "Parley-Fence: nobodys:1"))
                        .forEach(reply -> assertTrue(reply.body().contains("cannot be fenced"), path + reply.body()));
            }
        }
        assertEquals(
                Set.of("/v1/access/tickets", "/v1/backup/chat/changes", "/v1/config-plans", "/v1/config-seals"),
                needless);

        HttpReply socket = server.get(
                "/v1/chat/rooms/a/ws",
                "Parley-Fence: nobodys:1",
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==");
        assertTrue(socket.body().contains("cannot be fenced"), socket::body);
        // Raw, because the description does not list a header that is ignored.
        for (String harmless : List.of("GET /v1/chat/rooms/a/messages", "POST /v1/config-seals")) {
            String body = harmless.startsWith("GET") ? "" : "{\"layer\":\"a/b/\",\"value\":\"x\"}";
            HttpReply reply =
                    server.raw(harmless + " HTTP/1.1\r\nHost: localhost\r\nParley-Fence: nobodys:1\r\nContent-Length: "
                            + body.length() + "\r\n\r\n" + body);
            assertEquals(200, reply.status(), reply::body);
        }
    }

    private static boolean endsByItself(JsonNode operation) {
        JsonNode content = operation.at("/responses/200/content");
        boolean onlyStream = content.size() == 1 && content.has(Answer.EVENTS);
        return !onlyStream && !operation.get("responses").has("101");
    }

    private static HttpReply ask(String name, Route route, JsonNode notes, Map<String, String> told, String header) {
        String target = notes.path("ask").asString(route.template());
        for (Map.Entry<String, String> number : TOLD.entrySet()) {
            String known = told.getOrDefault(number.getValue(), "1");
            target = target.replace(number.getKey() + "1", number.getKey() + known);
        }
        JsonNode example = notes.path("example");
        String body = example.isString() ? example.asString("") : example.toString();
        String accept = route.events() ? Answer.JSON : "*/*";
        String method = name.split(" ")[0];
        HttpReply reply = header.isEmpty()
                ? server.send(method, target, body, "Accept: " + accept)
                : server.send(method, target, body, "Accept: " + accept, header);
        if (!method.equals("GET") && isJson(reply)) {
            TOLD.values().stream()
                    .filter(reply.json()::has)
                    .forEach(field -> told.put(field, reply.json().get(field).asString("")));
        }
        return reply;
    }

    private static boolean isJson(HttpReply reply) {
        return reply.header("Content-Type").orElse("").startsWith(Answer.JSON);
    }
}
