package dev.parley.client.bind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.TypeFactory;

/**
 * Rewrites stored values into the JSON that Jackson expects for a type. One instance shapes one value.
 *
 * <p>The type decides what a key means. For a record, {@code max-size} is the member {@code maxSize}, and {@code pool.size} is the
 * member {@code size} of the member {@code pool}. For a list, {@code [0]} is an element. For a map of strings, keys are data and keep
 * their spelling and their dots. Keys that match nothing are passed on unchanged.
 */
final class TreeShaper {
    static final String NOT_SET = "no value is set";

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Set<Class<?>> OPTIONALS =
            Set.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    private final DeserializationConfig config;
    private final Map<JavaType, List<Member>> membersByType = new HashMap<>();
    private final List<String> missing = new ArrayList<>();

    /** @param spellings the member's name and its {@code @JsonAlias} names */
    private record Member(String name, List<String> spellings, JavaType type, boolean required) {}

    TreeShaper(DeserializationConfig config) {
        this.config = config;
    }

    /** Returns the paths of the record components that had no value and are neither primitive nor optional. */
    List<String> missing() {
        return missing;
    }

    /** @param fragments all that is stored under the name, at least one */
    JsonNode shape(List<JsonNode> fragments, JavaType declared, String path) {
        JavaType type = withoutOptional(declared);
        List<Map.Entry<String, JsonNode>> entries = new ArrayList<>();
        fragments.forEach(fragment -> entries.addAll(fragment.properties()));
        List<JsonNode> values = fragments.stream()
                .filter(fragment -> !fragment.isObject())
                .distinct()
                .toList();
        // A name can have both a value and names below it, as logging.level.org has. The type selects one of the two.
        if (!values.isEmpty() && (entries.isEmpty() || isScalar(type) || isUntyped(type))) {
            if (values.size() > 1) {
                throw new UnbindableValue(path, "several spellings of this name have different values");
            }
            return isList(type) && values.get(0).isArray() ? elements(values.get(0), type, path) : values.get(0);
        }
        if (isList(type) && !entries.isEmpty()) {
            return indexedList(entries, type, path);
        }
        return type.isMapLikeType() ? map(entries, type.getContentType(), path) : object(entries, type, path);
    }

    /**
     * What a dotted name fills in a type.
     *
     * @param name is equal for all spellings of a member, and for all elements of a list
     */
    record Target(String name, boolean isOptionalSection) {}

    Target target(String name, JavaType root) {
        StringBuilder resolved = new StringBuilder();
        JavaType declared = root;
        String rest = name;
        while (!rest.isEmpty()) {
            JavaType type = withoutOptional(declared);
            int end = DottedNames.endOfLevel(rest, 0);
            Optional<Member> member = member(type, rest.substring(0, end));
            if (member.isPresent()) {
                declared = member.get().type();
                resolved.append(member.get().name());
            } else if (type.isMapLikeType()) {
                declared = type.getContentType();
                end = endOfMapKey(Map.entry(rest, NODES.nullNode()), withoutOptional(declared));
                resolved.append(rest, 0, end);
            } else {
                return new Target(resolved + (isList(type) && rest.startsWith("[") ? "" : rest), false);
            }
            resolved.append('.');
            rest = rest.substring(rest.startsWith(".", end) ? end + 1 : end);
        }
        return new Target(
                resolved.toString(), declared.hasRawClass(Optional.class) && !isScalar(withoutOptional(declared)));
    }

    private JsonNode elements(JsonNode array, JavaType type, String path) {
        ArrayNode shaped = NODES.arrayNode();
        for (JsonNode element : array) {
            shaped.add(shape(List.of(element), type.getContentType(), path + "[" + shaped.size() + "]"));
        }
        return shaped;
    }

    /** Builds a list from {@code hosts[0]} and {@code hosts[1]}, as properties files write it. */
    private JsonNode indexedList(List<Map.Entry<String, JsonNode>> entries, JavaType type, String path) {
        Map<String, List<JsonNode>> byIndex = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : entries) {
            add(byIndex, entry, DottedNames.endOfLevel(entry.getKey(), 0));
        }
        ArrayNode shaped = NODES.arrayNode();
        for (int i = 0; i < byIndex.size(); i++) {
            List<JsonNode> element = byIndex.get("[" + i + "]");
            if (element == null) {
                throw new UnbindableValue(path, "expected a list, but element [" + i + "] is missing");
            }
            shaped.add(shape(element, type.getContentType(), path + "[" + i + "]"));
        }
        return shaped;
    }

    private JsonNode map(List<Map.Entry<String, JsonNode>> entries, JavaType declared, String path) {
        JavaType valueType = withoutOptional(declared);
        Map<String, List<JsonNode>> byKey = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : entries) {
            if (isScalar(valueType)) {
                flatten(entry.getKey(), entry.getValue(), byKey);
            } else {
                add(byKey, entry, endOfMapKey(entry, valueType));
            }
        }
        ObjectNode shaped = NODES.objectNode();
        byKey.forEach((key, fragments) -> shaped.set(key, shape(fragments, valueType, child(path, key))));
        return shaped;
    }

    private static void flatten(String key, JsonNode value, Map<String, List<JsonNode>> byKey) {
        if (value.isObject() && !value.isEmpty()) {
            value.properties().forEach(entry -> flatten(key + "." + entry.getKey(), entry.getValue(), byKey));
        } else {
            add(byKey, Map.entry(key, value), key.length());
        }
    }

    /** Finds the map's key in a name such as {@code example.com.port}: it ends where the rest fits the type of the values. */
    private int endOfMapKey(Map.Entry<String, JsonNode> entry, JavaType valueType) {
        String key = entry.getKey();
        for (int end = DottedNames.endOfLevel(key, 0); end < key.length(); end = DottedNames.endOfLevel(key, end)) {
            String next = key.substring(end + 1, DottedNames.endOfLevel(key, end));
            boolean fits = key.charAt(end) == '['
                    ? isList(valueType)
                    : valueType.isMapLikeType()
                            ? !entry.getValue().isObject()
                            : member(valueType, next).isPresent();
            if (fits) {
                return end;
            }
        }
        return key.length();
    }

    private JsonNode object(List<Map.Entry<String, JsonNode>> entries, JavaType type, String path) {
        Map<String, List<JsonNode>> byName = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : entries) {
            String key = entry.getKey();
            int end = member(type, key).isPresent() ? key.length() : DottedNames.endOfLevel(key, 0);
            Optional<Member> member = member(type, key.substring(0, end))
                    .filter(found -> end == key.length() || !isScalar(withoutOptional(found.type())));
            byName.computeIfAbsent(member.map(Member::name).orElse(key), name -> new ArrayList<>())
                    .add(member.isPresent() ? DottedNames.below(key, end, entry.getValue()) : entry.getValue());
        }
        ObjectNode shaped = NODES.objectNode();
        byName.forEach((name, fragments) -> {
            JavaType memberType = member(type, name).map(Member::type).orElse(TypeFactory.unknownType());
            shaped.set(name, shape(fragments, memberType, child(path, name)));
        });
        for (Member member : members(type)) {
            if (member.required() && !shaped.has(member.name())) {
                if (member.type().isPrimitive()) {
                    throw new UnbindableValue(child(path, member.name()), NOT_SET);
                }
                missing.add(child(path, member.name()));
            }
        }
        return shaped;
    }

    /** An exact match comes first, because a type may have both {@code userName} and {@code username}. */
    private Optional<Member> member(JavaType type, String key) {
        List<Member> members = members(type);
        String relaxed = relaxed(key);
        return members.stream()
                .filter(member -> member.spellings().contains(key))
                .findFirst()
                .or(() -> members.stream()
                        .filter(member -> relaxed(member.name()).equals(relaxed))
                        .findFirst());
    }

    private static String relaxed(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }

    private List<Member> members(JavaType type) {
        return isScalar(type) || isUntyped(type) || type.isContainerType()
                ? List.of()
                : membersByType.computeIfAbsent(type, this::introspect);
    }

    /** Whatever has a deserializer of its own gets the stored JSON unchanged. */
    private List<Member> introspect(JavaType type) {
        AnnotationIntrospector annotations = config.getAnnotationIntrospector();
        ClassIntrospector classes = config.classIntrospectorInstance();
        BeanDescription description =
                classes.introspectForDeserialization(type, classes.introspectClassAnnotations(type));
        if (annotations.findDeserializer(config, description.getClassInfo()) != null) {
            return List.of();
        }
        List<Member> members = new ArrayList<>();
        for (BeanPropertyDefinition property : description.findProperties()) {
            AnnotatedMember mutator = property.getMutator();
            if (mutator == null || annotations.findUnwrappingNameTransformer(config, mutator) != null) {
                continue;
            }
            List<String> spellings = new ArrayList<>(List.of(property.getName()));
            List<PropertyName> aliases = annotations.findPropertyAliases(config, mutator);
            if (aliases != null) {
                aliases.forEach(alias -> spellings.add(alias.getSimpleName()));
            }
            boolean custom = annotations.findDeserializer(config, mutator) != null;
            JavaType memberType = custom ? TypeFactory.unknownType() : property.getPrimaryType();
            boolean required = type.isRecordType()
                    && !annotations.hasIgnoreMarker(config, mutator)
                    && !description.getIgnoredPropertyNames().contains(property.getName())
                    && !OPTIONALS.contains(property.getRawPrimaryType());
            members.add(new Member(property.getName(), spellings, memberType, required));
        }
        return members;
    }

    private static void add(Map<String, List<JsonNode>> byKey, Map.Entry<String, JsonNode> entry, int end) {
        byKey.computeIfAbsent(entry.getKey().substring(0, end), key -> new ArrayList<>())
                .add(DottedNames.below(entry.getKey(), end, entry.getValue()));
    }

    private static String child(String path, String name) {
        return path.isEmpty() ? name : path + "/" + name;
    }

    private static JavaType withoutOptional(JavaType type) {
        return type.hasRawClass(Optional.class) ? type.containedTypeOrUnknown(0) : type;
    }

    private static boolean isList(JavaType type) {
        return type.isCollectionLikeType() || type.isArrayType();
    }

    private static boolean isUntyped(JavaType type) {
        return type.isJavaLangObject() || type.isTypeOrSubTypeOf(JsonNode.class);
    }

    /** Whether the type is read from a single string, number or boolean. */
    static boolean isScalar(JavaType type) {
        return !type.isContainerType()
                && !isUntyped(type)
                && (type.isPrimitive()
                        || type.isEnumType()
                        || type.getRawClass().getName().startsWith("java."));
    }
}
