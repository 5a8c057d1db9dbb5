package dev.parley.http.api.openapi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Generates {@code docs/reference/requests.md} from the OpenAPI document. {@code -Dreference.write=true} updates the page. */
class RequestsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/requests.md");

    /** Many requests take all parameters or headers of such a group, and then name only the group. */
    private static final List<Group> GROUPS = List.of(
            new Group("read parameters", List.of("consistency", "min_revision", "timeout")),
            new Group("write headers", List.of("Idempotency-Key", "Parley-Author", "Parley-Comment", "Parley-Fence")));

    /** A field that this many bodies share, with the same type and meaning, is described once. */
    private static final int COMMON_MIN = 10;

    private static final String FIELDS_HEADING = "| field | type | meaning |\n| --- | --- | --- |\n";

    private record Group(String name, List<String> members) {}

    private record Field(String name, String type, String meaning) {}

    private final ApiDescription description = new ApiDescription();
    private final JsonNode document = description.document("", TestServer.routes());
    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageIsCurrent() throws IOException {
        String expected = render();
        if (Boolean.getBoolean("reference.write")) {
            Files.writeString(PAGE, expected);
        }
        assertTrue(
                expected.equals(Files.readString(PAGE)),
                "requests.md is out of date; run this test with -Dreference.write=true");
    }

    private String render() {
        page.append("""
                # Requests

                This page lists every request of Parley's HTTP API with its permissions, parameters and bodies. It is generated from the
                document that a node serves at `/v1/openapi.json`. Permissions apply while [access control](access.md) is enforced, and a listing
                shows only what the user may read. Any request can fail with a [Problem](#problem); see [rules and errors](errors.md).
                """);
        page.append("\n## Common parameters and headers\n\n");
        GROUPS.forEach(group -> page.append("- The **%s** are %s.\n".formatted(group.name(), quoted(group.members()))));
        page.append("\n[Parameters and headers](#parameters-and-headers) explains these and all others.\n");
        description.operations().values().stream()
                .map(ApiDescription.Operation::subject)
                .distinct()
                .forEach(this::subject);
        parameters();
        List<Field> common = commonFields();
        page.append("\n## Common fields\n\n").append(FIELDS_HEADING);
        common.forEach(this::row);
        page.append("\n## Bodies\n");
        document.at("/components/schemas")
                .properties()
                .forEach(schema -> body(schema.getKey(), schema.getValue(), common));
        return page.toString();
    }

    private void subject(String subject) {
        page.append("\n## Requests: ").append(subject).append('\n');
        document.get("paths").properties().forEach(path -> path.getValue().properties().stream()
                .filter(method -> method.getValue().at("/tags/0").asString().equals(subject))
                .forEach(method ->
                        operation(method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), method.getValue())));
    }

    private void operation(String name, JsonNode operation) {
        page.append("\n### %s\n\n%s. %s\n\n"
                .formatted(
                        name,
                        operation.get("summary").asString(),
                        operation.get("description").asString()));
        item("Parameters", names(operation, "query"));
        item("Headers", names(operation, "header"));
        item("Body", types(operation.at("/requestBody/content")));
        operation.get("responses").properties().stream()
                .filter(response -> !response.getKey().equals("default"))
                .forEach(response -> {
                    String types = types(response.getValue().path("content"));
                    item("Response " + response.getKey(), types.isEmpty() ? "no body" : types);
                });
    }

    private void item(String label, String text) {
        if (!text.isEmpty()) {
            page.append("- ").append(label).append(": ").append(text).append('\n');
        }
    }

    private String names(JsonNode operation, String location) {
        List<String> names = operation
                .path("parameters")
                .valueStream()
                .map(parameter -> parameter.has("$ref")
                        ? document.at(parameter.get("$ref").asString().substring(1))
                        : parameter)
                .filter(parameter -> parameter.get("in").asString().equals(location))
                .map(parameter -> parameter.get("name").asString())
                .toList();
        for (Group group : GROUPS) {
            if (names.containsAll(group.members())) {
                String others = quoted(names.stream()
                        .filter(name -> !group.members().contains(name))
                        .toList());
                return (others.isEmpty() ? "" : others + ", and ") + "the [" + group.name()
                        + "](#common-parameters-and-headers)";
            }
        }
        return quoted(names);
    }

    private static String quoted(List<String> names) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String types(JsonNode content) {
        List<String> types = new ArrayList<>();
        content.properties()
                .forEach(media -> types.add(
                        media.getKey().equals("application/json")
                                ? type(media.getValue().get("schema"))
                                : "`" + media.getKey() + "`"));
        return String.join(" or ", types);
    }

    private void parameters() {
        page.append("\n## Parameters and headers\n\n| name | in | type | meaning |\n| --- | --- | --- | --- |\n");
        document.at("/components/parameters")
                .forEach(parameter -> row(
                        "`" + parameter.get("name").asString() + "`",
                        parameter.get("in").asString(),
                        type(parameter.get("schema")),
                        meaning(parameter)));
    }

    private void body(String name, JsonNode schema, List<Field> common) {
        page.append("\n### ").append(name).append("\n\n");
        if (!schema.has("properties")) {
            page.append("Type: ").append(type(schema)).append('\n');
            return;
        }
        List<Field> own =
                fields(schema).stream().filter(field -> !common.contains(field)).toList();
        List<String> shared = fields(schema).stream()
                .filter(common::contains)
                .map(Field::name)
                .toList();
        if (!own.isEmpty()) {
            page.append(FIELDS_HEADING);
            own.forEach(this::row);
        }
        if (!shared.isEmpty()) {
            page.append(own.isEmpty() ? "" : "\n")
                    .append("[Common fields](#common-fields): ")
                    .append(quoted(shared))
                    .append('\n');
        }
    }

    private static List<Field> fields(JsonNode schema) {
        Set<String> required = new LinkedHashSet<>();
        schema.path("required").forEach(field -> required.add(field.asString("")));
        return schema.path("properties").properties().stream()
                .map(field -> new Field(
                        field.getKey(),
                        type(field.getValue()) + (required.contains(field.getKey()) ? "" : ", optional"),
                        meaning(field.getValue())))
                .toList();
    }

    /** A name is common in at most one form, so that the name alone identifies it. */
    private List<Field> commonFields() {
        List<Field> all = document.at("/components/schemas")
                .valueStream()
                .flatMap(schema -> fields(schema).stream())
                .toList();
        Map<String, Field> byName = new TreeMap<>();
        all.stream()
                .distinct()
                .filter(field -> Collections.frequency(all, field) >= COMMON_MIN)
                .forEachOrdered(field -> byName.putIfAbsent(field.name(), field));
        return List.copyOf(byName.values());
    }

    private void row(Field field) {
        row("`" + field.name() + "`", field.type(), field.meaning());
    }

    private void row(String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    private static String meaning(JsonNode described) {
        return described.path("description").asString().replaceAll("[*<|]", "\\\\$0");
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            String name = schema.get("$ref").asString().substring(ShortSchemas.REFERENCE.length());
            return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
        }
        if (schema.has("oneOf")) {
            return schema.get("oneOf").valueStream().map(RequestsPageTest::type).collect(Collectors.joining(" or "));
        }
        if (schema.has("items")) {
            return "array of " + type(schema.get("items"));
        }
        if (schema.has("additionalProperties")) {
            return "map of " + type(schema.get("additionalProperties"));
        }
        String type = schema.path("type").isArray()
                ? schema.at("/type/0").asString()
                : schema.path("type").asString("any JSON");
        if (schema.has("pattern")) {
            type = "duration";
        } else if (schema.path("format").asString().equals("date-time")) {
            type = "timestamp";
        }
        return schema.path("type").isArray() ? type + " or null" : type;
    }
}
