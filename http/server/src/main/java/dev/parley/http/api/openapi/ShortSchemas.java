package dev.parley.http.api.openapi;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes JSON Schemas of the short notation that {@code openapi/schemas.yaml} explains.
 *
 * @param types JSON Schemas by name, which are written out where they are used
 * @param schemas in the short notation by name, to which others refer
 * @param fields the descriptions of the fields, as {@code openapi/fields.yaml} has them
 */
record ShortSchemas(JsonNode types, JsonNode schemas, JsonNode fields) {
    static final String REFERENCE = "#/components/schemas/";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    ObjectNode all() {
        ObjectNode all = JSON.objectNode();
        schemas.properties()
                .forEach(schema -> all.set(schema.getKey(), described(schema.getKey(), of(schema.getValue()))));
        return all;
    }

    private ObjectNode described(String name, ObjectNode schema) {
        JsonNode own = fields.path("schemas").path(name);
        schema.path("properties").properties().forEach(field -> {
            JsonNode description = own.has(field.getKey())
                    ? own.get(field.getKey())
                    : fields.path("common").get(field.getKey());
            if (description != null) {
                ((ObjectNode) field.getValue()).set("description", description);
            }
        });
        return schema;
    }

    ObjectNode of(JsonNode notation) {
        if (notation.isArray()) {
            ObjectNode array = JSON.objectNode().put("type", "array");
            array.set("items", of(notation.get(0)));
            return array;
        }
        return notation.isObject() ? object(notation) : named(notation.asString(""));
    }

    private ObjectNode named(String names) {
        if (names.contains(" or ")) {
            return union(names.split(" or "));
        }
        if (types.has(names)) {
            return (ObjectNode) types.get(names).deepCopy();
        }
        if (!schemas.has(names)) {
            throw new IllegalStateException("there is no schema " + names);
        }
        return JSON.objectNode().put("$ref", REFERENCE + names);
    }

    /** Generators of clients make the best of {@code oneOf}, and of a list of types for what may be null. */
    private ObjectNode union(String[] names) {
        boolean nullable = names.length == 2 && names[1].equals("null") && types.has(names[0]);
        if (nullable) {
            ObjectNode type = named(names[0]);
            type.putArray("type").add(types.get(names[0]).get("type")).add("null");
            return type;
        }
        ObjectNode union = JSON.objectNode();
        ArrayNode options = union.putArray("oneOf");
        for (String name : names) {
            options.add(named(name));
        }
        return union;
    }

    private ObjectNode object(JsonNode notation) {
        ObjectNode object = JSON.objectNode().put("type", "object");
        ObjectNode properties = JSON.objectNode();
        ArrayNode required = JSON.arrayNode();
        notation.properties().forEach(field -> {
            String name = field.getKey();
            if (name.equals("*")) {
                object.set("additionalProperties", of(field.getValue()));
            } else if (name.startsWith("(")) {
                properties.set(name.substring(1, name.length() - 1), of(field.getValue()));
            } else {
                properties.set(name, of(field.getValue()));
                required.add(name);
            }
        });
        if (!properties.isEmpty()) {
            object.set("properties", properties);
        }
        if (!required.isEmpty()) {
            object.set("required", required);
        }
        return object;
    }
}
