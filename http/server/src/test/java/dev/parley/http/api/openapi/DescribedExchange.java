package dev.parley.http.api.openapi;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.http.api.route.Route;
import dev.parley.http.server.HttpReply;
import dev.parley.http.server.RoutePaths;
import dev.parley.http.server.TestServer;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds a request and its answer against the description of the API. That is read once in each process, and a schema is compiled when an
 * answer first needs it.
 */
public final class DescribedExchange {
    private static final ObjectMapper JSON = new JsonMapper(JsonLimits.factory().build());

    /** The headers that an operation describes, if it has them. */
    private static final Pattern OF_OPERATIONS =
            Pattern.compile("Parley-.*|If-(None-)?Match|Idempotency-Key|Prefer|Last-Event-ID|ETag|Location"
                    + "|Idempotent-Replay|Preference-Applied|Age");

    /** What every request and every answer can have, and what only nodes know. */
    private static final Set<String> OF_ALL = Set.of("Parley-Node", "Parley-Request-Id", "Parley-Cluster-Secret");

    /** Parameters that a web page sends where others send a header. */
    private static final Set<String> OF_PAGES = Set.of("lastEventId", "ticket");

    private static final List<Route> ROUTES = TestServer.routes();
    private static final RoutePaths PATHS = new RoutePaths(ROUTES);
    private static final JsonNode DOCUMENT = closed(new ApiDescription().document("test", ROUTES));
    private static final Schema WHOLE = registry().getSchema(DOCUMENT);
    private static final Map<String, Schema> SCHEMAS = new ConcurrentHashMap<>();

    private final JsonNode operation;
    private final String pointer;
    private final List<String> faults = new ArrayList<>();

    /** @param pointer to the operation in the document */
    private DescribedExchange(String pointer) {
        this.pointer = pointer;
        this.operation = DOCUMENT.at(pointer);
    }

    /** JSON Schema, for a document that has more than schemas. */
    private static SchemaRegistry registry() {
        Dialect lenient = Dialect.builder(Dialects.getDraft202012())
                .unknownKeywordFactory((name, context) -> new NonValidationKeyword(name))
                .build();
        var config =
                SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build();
        return SchemaRegistry.withDialect(lenient, registry -> registry.schemaRegistryConfig(config));
    }

    /** Refuses fields that a schema does not name, although clients have to expect new ones. */
    private static JsonNode closed(JsonNode schema) {
        if (schema.has("properties") && schema.path("type").isString() && !schema.has("additionalProperties")) {
            ((ObjectNode) schema).put("additionalProperties", false);
        }
        schema.forEach(DescribedExchange::closed);
        return schema;
    }

    /**
     * Fails when the description does not have the answer, or the request, unless that was refused for what it says.
     *
     * @param headers whole lines
     */
    public static void check(String method, String target, byte[] body, List<String> headers, HttpReply reply) {
        List<String> faults = faults(method, target, body, headers, reply);
        if (!faults.isEmpty()) {
            throw new AssertionError(
                    method + " " + target + " is not as /v1/openapi.json describes it: " + faults + "\n" + reply);
        }
    }

    private static List<String> faults(
            String method, String target, byte[] body, List<String> headers, HttpReply reply) {
        String[] pathAndQuery = target.split("\\?", 2);
        Optional<Route> route = PATHS.routeOf(pathAndQuery[0]);
        boolean elsewhere = route.isPresent() && !route.get().isDescribed();
        if (elsewhere || method.equals("OPTIONS") && reply.status() < 400) {
            return List.of();
        }
        boolean refused = reply.status() >= 400;
        if (route.isEmpty()) {
            return refused ? new DescribedExchange("").refused(reply) : List.of("no such path");
        }
        String path = route.get().pathPattern().replace("/", "~1");
        String described = method.equals("HEAD") ? "get" : method.toLowerCase(Locale.ROOT);
        var exchange = new DescribedExchange("/paths/" + path + "/" + described);
        if (!refused || reply.status() == 409 || reply.status() == 412) {
            if (path.startsWith("~1v1~1") && !path.endsWith("~1callback")) { // other paths ignore parameters
                exchange.checkParameters(pathAndQuery.length > 1 ? pathAndQuery[1] : "", headers);
            }
            exchange.checkBody(body);
        }
        return refused ? exchange.refused(reply) : exchange.answered(reply);
    }

    // -- requests -------------------------------------------------------------------------------------------------

    private void checkParameters(String query, List<String> headers) {
        Map<String, JsonNode> described = new HashMap<>();
        for (JsonNode parameter : operation.path("parameters")) {
            JsonNode whole = resolved(parameter);
            described.put(whole.get("in").asString() + " " + whole.get("name").asString(), whole.get("schema"));
        }
        for (String parameter : query.isEmpty() ? new String[0] : query.split("&")) {
            String[] nameAndValue = parameter.split("=", 2);
            JsonNode schema = described.get("query " + nameAndValue[0]);
            String value = nameAndValue.length > 1 ? URLDecoder.decode(nameAndValue[1], StandardCharsets.UTF_8) : "";
            if (!OF_PAGES.contains(nameAndValue[0]) && (schema == null || !allows(schema, value))) {
                faults.add("the parameter " + parameter);
            }
        }
        for (String line : headers) {
            String name = line.split(":")[0];
            if (isOfOperation(name) && !described.containsKey("header " + name)) {
                faults.add("the header " + line);
            }
        }
    }

    private static boolean isOfOperation(String header) {
        return OF_OPERATIONS.matcher(header).matches() && !OF_ALL.contains(header);
    }

    static JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? DOCUMENT.at(node.get("$ref").asString().substring(1)) : node;
    }

    private static boolean allows(JsonNode schema, String text) {
        if (schema.has("enum")) {
            // The node takes an empty category for a missing one.
            return text.isEmpty()
                    || schema.get("enum").valueStream().map(JsonNode::asString).anyMatch(text::equals);
        }
        return switch (schema.path("type").asString()) {
            case "integer" -> text.matches("[0-9]+");
            case "boolean" -> text.matches("(true|false)?");
            default -> text.matches(schema.path("pattern").asString("(?s).*"));
        };
    }

    private void checkBody(byte[] body) {
        if (body.length > 0 && !operation.has("requestBody")) {
            faults.add("a body");
        } else if (body.length > 0) {
            String content = pointer + "/requestBody/content/application~1json";
            if (!DOCUMENT.at(content).isMissingNode()
                    && !operation.at("/requestBody/content").has("*/*")) {
                checkJson(content, body);
            }
        }
    }

    // -- answers --------------------------------------------------------------------------------------------------

    private List<String> refused(HttpReply reply) {
        checkContent("/components/responses/Problem", reply);
        return faults;
    }

    private List<String> answered(HttpReply reply) {
        String response = pointer + "/responses/" + reply.status();
        JsonNode described = DOCUMENT.at(response);
        if (described.isMissingNode()) {
            faults.add("the status " + reply.status());
            return faults;
        }
        JsonNode headers = described.path("headers");
        headers.properties().forEach(header -> {
            JsonNode whole = resolved(header.getValue());
            Optional<String> value = reply.header(header.getKey());
            if (value.isEmpty() ? whole.path("required").asBoolean() : !allows(whole.get("schema"), value.get())) {
                faults.add(reply.status() + " with " + header.getKey() + ": " + value.orElse("nothing"));
            }
        });
        for (String line : reply.headers()) {
            String name = line.split(":")[0];
            if (isOfOperation(name) && !headers.has(name)) {
                faults.add(reply.status() + " with " + line);
            }
        }
        checkContent(response, reply);
        return faults;
    }

    private void checkContent(String response, HttpReply reply) {
        JsonNode content = DOCUMENT.at(response).path("content");
        Optional<String> type = reply.header("Content-Type").map(whole -> whole.split(";")[0]);
        if (type.isEmpty() ? !content.isMissingNode() : !content.has(type.get()) && !content.has("*/*")) {
            faults.add(reply.status() + " with the content type " + type.orElse("none"));
        } else if (reply.bytes().length > 0
                && type.filter(content::has).isPresent()
                && type.get().matches(".*[/+]json")) {
            checkJson(response + "/content/" + type.get().replace("/", "~1"), reply.bytes());
        }
    }

    private void checkJson(String content, byte[] json) {
        JsonNode value;
        try {
            value = JSON.readTree(json);
        } catch (JacksonException malformed) {
            faults.add("malformed JSON");
            return;
        }
        SCHEMAS.computeIfAbsent(content + "/schema", DescribedExchange::compile)
                .validate(value)
                .forEach(fault -> faults.add(fault.toString()));
    }

    private static Schema compile(String pointer) {
        NodePath path = new NodePath(PathType.JSON_POINTER);
        for (String name : pointer.substring(1).split("/")) {
            path = path.append(name.replace("~1", "/"));
        }
        return WHOLE.getSubSchema(path);
    }
}
