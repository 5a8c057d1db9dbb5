package dev.parley.http.api.openapi;

import dev.parley.http.api.route.Route;
import dev.parley.http.message.Answer;
import dev.parley.http.message.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes the OpenAPI document of the routes, the types of problems, and the files in {@code openapi}. */
final class ApiDescription {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final Map<String, String> STATUSES = Map.of(
            "101",
            "The connection is upgraded to a WebSocket",
            "200",
            "OK",
            "201",
            "Created",
            "202",
            "Accepted; processing continues in the background",
            "204",
            "Success, with no response body",
            "302",
            "Redirect",
            "304",
            "Not modified");

    /** @param subject to which it belongs @param notes what the file says of it */
    record Operation(String subject, JsonNode notes) {}

    private final JsonNode shared = read("schemas.yaml");
    private final ShortSchemas schemas =
            new ShortSchemas(shared.get("types"), shared.get("schemas"), read("fields.yaml"));
    private final Map<String, Operation> operations = new LinkedHashMap<>();

    ApiDescription() {
        read("operations.yaml").properties().forEach(subject -> subject.getValue()
                .properties()
                .forEach(each -> operations.put(each.getKey(), new Operation(subject.getKey(), each.getValue()))));
    }

    private static JsonNode read(String file) {
        try (InputStream in = ApiDescription.class.getResourceAsStream("/openapi/" + file)) {
            return JsonMapper.shared().valueToTree(new Yaml(new SafeConstructor(new LoaderOptions())).load(in));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** By method and path, as {@code GET /v1/kv/<key>}, in the order of the file. */
    Map<String, Operation> operations() {
        return operations;
    }

    ObjectNode document(String version, List<Route> routes) {
        ObjectNode document = JSON.objectNode().put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "Parley")
                .put("description", "A replicated key-value and configuration store")
                .put("version", version);
        ObjectNode paths = document.putObject("paths");
        for (Route route : routes) {
            if (route.isDescribed()) {
                ObjectNode path = paths.putObject(route.pathPattern());
                Set<String> methods = route.handlers().keySet();
                methods.stream()
                        .filter(method -> !method.equals("HEAD"))
                        .forEach(method -> path.set(method.toLowerCase(Locale.ROOT), operation(route, method)));
            }
        }
        document.set("components", components());
        ArrayNode security = document.putArray("security");
        security.addObject(); // a cluster need not enforce rights
        security.addObject().putArray("token");
        security.addObject().putArray("password");
        return document;
    }

    // -- what operations share ------------------------------------------------------------------------------------

    private ObjectNode components() {
        ObjectNode components = JSON.objectNode();
        ObjectNode all = schemas.all();
        ArrayNode types = ((ObjectNode) all.at("/Problem/properties/type")).putArray("examples");
        for (ProblemType type : ProblemType.values()) {
            types.add(ProblemType.URN + type.typeName());
        }
        components.set("schemas", all);
        ObjectNode parameters = components.putObject("parameters");
        shared.get("parameters").properties().forEach(each -> parameters.set(each.getKey(), query(each.getKey())));
        shared.get("headers").properties().forEach(each -> parameters.set(each.getKey(), header(each.getKey())));
        ObjectNode problem = components.putObject("responses").putObject("Problem");
        problem.put("description", "The request was refused, or its outcome is unknown; see the field outcome");
        problem.putObject("content")
                .putObject("application/problem+json")
                .putObject("schema")
                .put("$ref", ShortSchemas.REFERENCE + "Problem");
        problem.putObject("headers").putObject("Retry-After").put("$ref", "#/components/headers/Retry-After");
        ObjectNode headers = components.putObject("headers");
        shared.get("answer headers")
                .properties()
                .forEach(each -> headers.set(nameOf(each.getKey()), answerHeader(each)));
        ObjectNode secrets = components.putObject("securitySchemes");
        secrets.putObject("token").put("type", "http").put("scheme", "bearer");
        secrets.putObject("password").put("type", "http").put("scheme", "basic");
        return components;
    }

    private ObjectNode query(String name) {
        JsonNode typeAndMeaning = shared.get("parameters").get(name);
        return parameter(name, "query", typeAndMeaning.get(0), typeAndMeaning.get(1));
    }

    /** Only a stream describes {@code Accept}, and requires it so that no caller of a generated client waits for its end by mistake. */
    private ObjectNode header(String name) {
        JsonNode meaning = shared.get("headers").get(name);
        return name.equals("Accept")
                ? parameter(name, "header", JSON.stringNode("event stream"), meaning)
                        .put("required", true)
                : parameter(name, "header", JSON.stringNode("text"), meaning);
    }

    private ObjectNode answerHeader(Map.Entry<String, JsonNode> nameAndTypeAndMeaning) {
        JsonNode typeAndMeaning = nameAndTypeAndMeaning.getValue();
        ObjectNode header = JSON.objectNode();
        header.set("description", typeAndMeaning.get(1));
        if (!nameAndTypeAndMeaning.getKey().startsWith("(")) {
            header.put("required", true);
        }
        header.set("schema", schemas.of(typeAndMeaning.get(0)));
        return header;
    }

    /** Without the parentheses of what may be missing. */
    private static String nameOf(String notation) {
        return notation.startsWith("(") ? notation.substring(1, notation.length() - 1) : notation;
    }

    private ObjectNode parameter(String name, String in, JsonNode type, JsonNode meaning) {
        ObjectNode parameter = JSON.objectNode().put("name", name).put("in", in);
        parameter.set("description", meaning);
        parameter.set("schema", schemas.of(type));
        return parameter;
    }

    // -- one operation --------------------------------------------------------------------------------------------

    private ObjectNode operation(Route route, String method) {
        Operation described = operations.get(method + " " + route.template());
        if (described == null) {
            throw new IllegalStateException("operations.yaml does not describe " + method + " " + route.template());
        }
        JsonNode notes = described.notes();
        ObjectNode operation = JSON.objectNode();
        operation.set("operationId", notes.get("id"));
        operation.set("summary", notes.get("does"));
        String permissions = DescribedRights.of(route, method, notes);
        operation.put(
                "description",
                notes.has("needs") ? permissions + " " + notes.get("needs").asString("") : permissions);
        operation.putArray("tags").add(described.subject());
        ArrayNode parameters = parameters(route, method, notes);
        if (!parameters.isEmpty()) {
            operation.set("parameters", parameters);
        }
        if (notes.has("body")) {
            ObjectNode content = content(notes.get("body"));
            if (notes.has("example")) {
                content.forEach(type -> ((ObjectNode) type).set("example", notes.get("example")));
            }
            operation.putObject("requestBody").put("required", true).set("content", content);
        }
        operation.set("responses", responses(route, method, notes));
        return operation;
    }

    private ArrayNode parameters(Route route, String method, JsonNode notes) {
        String path = route.pathPattern();
        ExampleTarget example = ExampleTarget.of(path, notes.path("ask").asString(path));
        ArrayNode parameters = JSON.arrayNode();
        example.path().forEach((name, value) -> {
            ObjectNode parameter = parameters.addObject().put("name", name).put("in", "path");
            parameter.put("required", true).put("example", value).set("schema", schemas.of(JSON.stringNode("text")));
        });
        for (String name : queryOf(notes)) {
            ObjectNode own = query(name);
            if (example.query().containsKey(name)) {
                own.put("example", example.query().get(name));
            }
            if (notes.path("types").has(name)) {
                own.set("schema", schemas.of(notes.get("types").get(name)));
            }
            if (notes.path("required").valueStream().map(JsonNode::asString).anyMatch(name::equals)) {
                own.put("required", true);
            }
            parameters.add(
                    own.equals(query(name)) ? JSON.objectNode().put("$ref", "#/components/parameters/" + name) : own);
        }
        DescribedHeaders.ofRequest(route, method, notes)
                .forEach(name -> parameters.addObject().put("$ref", "#/components/parameters/" + name));
        return parameters;
    }

    /** The names of the query parameters. */
    List<String> queryOf(JsonNode notes) {
        List<String> names = new ArrayList<>();
        for (JsonNode name : notes.path("query")) {
            JsonNode list = shared.get("lists").path(name.asString(""));
            if (list.isArray()) {
                list.forEach(each -> names.add(each.asString("")));
            } else {
                names.add(name.asString(""));
            }
        }
        return names;
    }

    private ObjectNode responses(Route route, String method, JsonNode notes) {
        ObjectNode responses = JSON.objectNode();
        notes.properties().stream()
                .filter(each -> STATUSES.containsKey(each.getKey()))
                .forEach(each -> {
                    ObjectNode response = response(route, method, each.getKey(), notes);
                    if (!each.getValue().asString("").equals("none")) {
                        response.set("content", content(each.getValue()));
                    }
                    responses.set(each.getKey(), response);
                });
        if (route.events() && method.equals("GET")) {
            if (!responses.has("200")) {
                responses.set("200", response(route, method, "200", notes));
            }
            ObjectNode content = responses.withObject("/200/content");
            content.putObject(Answer.EVENTS).set("schema", schemas.of(JSON.stringNode("text")));
        }
        if (DescribedHeaders.hasTag(route)
                && method.equals("GET")
                && !notes.path("has status").asBoolean(false)) {
            responses.set("304", response(route, method, "304", notes));
        }
        responses.putObject("default").put("$ref", "#/components/responses/Problem");
        return responses;
    }

    /** Without its body. */
    private ObjectNode response(Route route, String method, String status, JsonNode notes) {
        ObjectNode response = JSON.objectNode().put("description", STATUSES.get(status));
        boolean levels = queryOf(notes).contains("consistency") && route.agreed();
        DescribedHeaders.ofAnswer(route, method, status, notes, levels)
                .forEach(name ->
                        response.withObject("/headers").putObject(name).put("$ref", "#/components/headers/" + name));
        return response;
    }

    /** A body is JSON, unless the notes name media types. */
    private ObjectNode content(JsonNode body) {
        ObjectNode content = JSON.objectNode();
        if (body.isObject() && body.propertyNames().iterator().next().contains("/")) {
            body.properties()
                    .forEach(type -> content.putObject(type.getKey()).set("schema", schemas.of(type.getValue())));
        } else {
            content.putObject(Answer.JSON).set("schema", schemas.of(body));
        }
        return content;
    }
}
