package dev.parley.http.api.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Compares the description's enums with the values that a node lists when it refuses another one. */
class ClosedValuesTest {
    private static final Pattern LISTED =
            Pattern.compile("must be (?:one of )?([^ ,.\"]+(?:(?:, | or )[^ ,.\"]+)+)\\.?\"");

    /** For each field of a request that has an enum, a request with the value {@code z} there. */
    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("Comparison.target", "POST /v1/txn {'compare':[{'key':'a','target':'z','op':'='}]}"),
            Map.entry("Comparison.op", "POST /v1/txn {'compare':[{'key':'a','target':'value','op':'z','value':''}]}"),
            Map.entry("LockWish.mode", "POST /v1/locks/a {'owner':'a','ttl':'9s','mode':'z'}"),
            Map.entry("Report.status", "POST /v1/config-acks {'client':'a','prefix':'a/','revision':0,'status':'z'}"),
            Map.entry(
                    "TrialReport.status",
                    "POST /v1/config-trials {'rollout':1,'client':'a','session':'a','status':'z'}"),
            Map.entry(
                    "ParsedFile.syntax",
                    "POST /v1/config-plans {'apply':{'layers':[{'prefix':'a/b/','files':[{'name':'a','syntax':'z','values':{}}]}]}}"),
            Map.entry(
                    "Specification.restart",
                    "PUT /v1/processes/a {'kind':'heartbeat','arguments':{'key':'a'},'restart':'z'}"),
            Map.entry(
                    "NamedSpecification.wait_for",
                    "POST /v1/singletons {'name':'a','kind':'heartbeat','arguments':{'key':'a'},'wait_for':'z'}"),
            Map.entry(
                    "ProcessBatch.on_failure",
                    "POST /v1/processes:batch {'items':[{'name':'a','kind':'heartbeat'}],'on_failure':'z'}"),
            Map.entry("HookWish.format", "PUT /v1/hooks/a {'event':'*','url':'http://127.0.0.1:8099/','format':'z'}"),
            Map.entry("AccessMode.mode", "PUT /v1/access {'mode':'z'}"));

    /**
     * A generated client refuses a response with a value that it does not know, so only these sets are closed there. No version may extend
     * them, and {@link DescribedExchange} checks them in every response.
     */
    private static final Set<String> FIELDS_OF_RESPONSES = Set.of(
            "Problem.outcome",
            "KeyVersion.type",
            "KeyChange.type",
            "ConfigEvent.type",
            "Lock.mode",
            "Holder.mode",
            "Waiter.mode",
            "Vote.vote");

    private static final ApiDescription DESCRIPTION = new ApiDescription();
    private static final JsonNode DOCUMENT = DESCRIPTION.document("", TestServer.routes());

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void aParameterHasTheValuesThatTheNodeTakes() {
        Map<String, JsonNode> notes = DESCRIPTION.operations().values().stream()
                .map(ApiDescription.Operation::notes)
                .collect(Collectors.toMap(each -> each.get("id").asString(), each -> each));
        Map<String, Set<String>> described = new TreeMap<>();
        Map<String, Set<String>> taken = new TreeMap<>();
        DOCUMENT.get("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                    JsonNode own = notes.get(operation.get("operationId").asString());
                    for (JsonNode reference : operation.path("parameters")) {
                        JsonNode parameter = DescribedExchange.resolved(reference);
                        String name = parameter.get("name").asString();
                        if (parameter.get("schema").has("enum")
                                && parameter.get("in").asString().equals("query")) {
                            String target = own.path("ask").asString(path).replaceFirst("[?&]" + name + "=[^&]*$", "");
                            target += (target.contains("?") ? "&" : "?") + name + "=z";
                            String body = own.path("example").toString();
                            described.put(method + " " + target, values(parameter.get("schema")));
                            taken.put(
                                    method + " " + target,
                                    listed(server.send(method.toUpperCase(Locale.ROOT), target, body)));
                        }
                    }
                }));

        assertFalse(described.isEmpty());
        taken.entrySet().removeIf(each -> described.remove(each.getKey(), each.getValue()));
        assertEquals(described, taken);
    }

    @Test
    void aFieldHasTheValuesThatTheNodeTakes() {
        Map<String, Set<String>> described = new TreeMap<>();
        DOCUMENT.at("/components/schemas")
                .forEachEntry((name, schema) -> schema.path("properties").forEachEntry((field, type) -> {
                    if (type.has("enum")) {
                        described.put(name + "." + field, values(type));
                    }
                }));
        FIELDS_OF_RESPONSES.forEach(field -> assertTrue(described.keySet().remove(field), field));

        Map<String, Set<String>> taken = new TreeMap<>();
        FIELDS.forEach((field, request) -> {
            String[] parts = request.replace('\'', '"').split(" ");
            taken.put(field, listed(server.send(parts[0], parts[1], parts[2])));
        });
        assertEquals(described, taken);
    }

    private static Set<String> values(JsonNode schema) {
        return schema.get("enum").valueStream().map(JsonNode::asString).collect(Collectors.toSet());
    }

    /** Returns the whole body if it lists no values, so that a failure shows it. */
    private static Set<String> listed(HttpReply reply) {
        Matcher list = LISTED.matcher(reply.body());
        return list.find() ? new HashSet<>(List.of(list.group(1).split(", | or "))) : Set.of(reply.body());
    }
}
