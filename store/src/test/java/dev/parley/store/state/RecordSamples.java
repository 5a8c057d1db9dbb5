package dev.parley.store.state;

import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.merkle.SetDigest;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.rollout.Audience;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds records with a value in every field. Each value follows from the field's path, such as {@code proposal.comment}, so it neither
 * depends on the order of the fields nor changes when a field is added.
 *
 * <p>A boolean, an optional value, a list, an enum and a sealed interface are <i>choices</i>. The main sample takes the first option of
 * each, and every other option gets a variant of its own.
 */
final class RecordSamples {
    static final String REFUSED = "refused";

    /** Name a path or a field here if its first option is invalid, or if a new record of its sealed interface sorts before the former first one. */
    private static final Map<String, String> FIRST_OPTIONS =
            Map.of("release.plan?", "empty", "Permission.profile", "empty");

    /** The values of fields that accept only a certain form. */
    private static final Map<String, Object> FIXED_VALUES = Map.of(
            "SetMode.mode",
            2,
            "Acquire.permits",
            3,
            "Acquire.limit",
            7,
            "ProtectionPolicy.approvals",
            2,
            "LoadEntries.after",
            40L,
            "LedgerEntry.sequence",
            41L);

    /** The levels of added numbers that have no {@link Tagged}, because their records follow each other without room for a tail. */
    private static final Map<String, Integer> UNTAGGED_LEVELS = Map.of("ChatMessage.key", 26);

    interface Encoding {
        String of(RecordSamples samples) throws ReflectiveOperationException;
    }

    private final int formatLevel;
    private final Map<String, String> chosen;
    private final Map<String, List<String>> choices = new LinkedHashMap<>();

    private RecordSamples(int formatLevel, Map<String, String> chosen) {
        this.formatLevel = formatLevel;
        this.chosen = chosen;
    }

    /**
     * Encodes the main sample, whose name is empty, and all variants. A variant that a constructor rejects is {@link #REFUSED}.
     *
     * @param formatLevel fields of higher levels keep their defaults
     */
    static Map<String, String> encodeAll(int formatLevel, Encoding encoding) throws ReflectiveOperationException {
        Map<String, String> encoded = new LinkedHashMap<>();
        new RecordSamples(formatLevel, Map.of()).explore("", Set.of(), encoding, encoded);
        return encoded;
    }

    private void explore(String name, Set<String> explored, Encoding encoding, Map<String, String> encoded)
            throws ReflectiveOperationException {
        try {
            encoded.put(name, encoding.of(this));
        } catch (InvocationTargetException failure) {
            if (name.isEmpty() || !(failure.getCause() instanceof IllegalArgumentException)) {
                throw failure;
            }
            encoded.put(name, REFUSED);
            return;
        }
        // A nested transaction has the same options again, without end.
        if (chosen.containsValue("Nested")) {
            return;
        }
        for (String path : choices.keySet().stream().sorted().toList()) {
            List<String> options = explored.contains(path) ? List.of() : choices.get(path);
            for (String option : options.stream().skip(1).toList()) {
                Map<String, String> next = new LinkedHashMap<>(chosen);
                next.put(path, option);
                new RecordSamples(formatLevel, next)
                        .explore(name + " " + path + "=" + option, choices.keySet(), encoding, encoded);
            }
        }
    }

    <T> T of(Class<T> type) throws ReflectiveOperationException {
        return type.cast(of(type, ""));
    }

    Object of(Type type, String path) throws ReflectiveOperationException {
        return value(type, path, "");
    }

    /** @param field the record and the component, such as {@code Put.key} */
    private Object value(Type type, String path, String field) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            return container(generic, path, field);
        }
        if (UNTAGGED_LEVELS.getOrDefault(field, 0) > formatLevel) {
            return 0L;
        }
        if (FIXED_VALUES.containsKey(field)) {
            return FIXED_VALUES.get(field);
        }
        Class<?> plain = (Class<?>) type;
        long number = 1_000 + Math.floorMod(path.hashCode(), 59_999);
        String text = path.replaceAll(".*\\.|\\W", "").toLowerCase(Locale.ROOT) + number % 97;
        Hash hash = Hash.ofHex(hash(path));
        return switch (plain.getSimpleName()) {
            case "long", "Long" -> number;
            case "int", "Integer" -> 2 + (int) (number % 97);
            case "boolean" -> choose(path, field, List.of("true", "false")).equals("true");
            case "String" -> text;
            case "Bytes" -> Bytes.utf8(text);
            case "Key" -> Key.of(text);
            case "UUID" -> new UUID(number, -number);
            case "Duration" -> Duration.ofMillis(number);
            case "OptionalLong" -> isPresent(path, field) ? OptionalLong.of(number) : OptionalLong.empty();
            case "OptionalInt" -> isPresent(path, field) ? OptionalInt.of((int) number) : OptionalInt.empty();
            case "Hash" -> hash;
            case "Hasher" -> new Hasher();
            case "SetDigest" -> SetDigest.of(hash);
            case "Frontier" -> new Frontier(5, List.of(hash, Hash.ofHex(hash(path + ".peak"))));
            case "Audience" -> audience(path);
            case "Coverage" -> coverage(path);
            // Enclosed commands and outcomes have samples of their own.
            case "Command", "ClientCommand", "Conditional" -> record(ConfigCommand.DeleteSchema.class, path);
            case "Outcome" -> record(Outcome.Deleted.class, path);
            default -> plain.isRecord() ? record(plain, path) : alternative(plain, path, field);
        };
    }

    private Object container(ParameterizedType type, String path, String field) throws ReflectiveOperationException {
        boolean isPresent = isPresent(path, field);
        List<Object> parts = new ArrayList<>();
        for (Type part : isPresent ? type.getActualTypeArguments() : new Type[0]) {
            parts.add(value(part, path + "[" + (parts.isEmpty() ? "" : "value") + "]", field + "[]"));
        }
        return switch (((Class<?>) type.getRawType()).getSimpleName()) {
            case "Optional" -> parts.stream().findFirst();
            case "List" -> List.copyOf(parts);
            case "Stream" -> parts.stream();
            case "Set" -> Set.copyOf(parts);
            case "Map" -> isPresent ? Map.of(parts.getFirst(), parts.getLast()) : Map.of();
            case "SortedMap" -> new TreeMap<>(isPresent ? Map.of(parts.getFirst(), parts.getLast()) : Map.of());
            default -> throw new AssertionError("there is no sample of " + type + " for " + path);
        };
    }

    private Object record(Class<?> type, String path) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : components) {
            Tagged tagged = component.getAnnotation(Tagged.class);
            Object value = tagged != null && tagged.level() > formatLevel
                    ? RecordTail.absent(component)
                    : value(
                            component.getGenericType(),
                            (path.isEmpty() ? "" : path + ".") + component.getName(),
                            type.getSimpleName() + "." + component.getName());
            if (value instanceof Number number && number.longValue() != 0 && values.contains(value)) {
                throw new AssertionError("equal numbers would hide a swap, so " + component + " needs a fixed value");
            }
            values.add(value);
        }
        Constructor<?> constructor = type.getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values.toArray());
    }

    private Object alternative(Class<?> type, String path, String field) throws ReflectiveOperationException {
        Map<String, Object> options = new LinkedHashMap<>();
        if (type.isEnum()) {
            // The first constant is the default of a tagged field.
            List<Object> constants = List.of(type.getEnumConstants());
            Stream.concat(constants.stream().skip(1), constants.stream().limit(1))
                    .forEach(constant -> options.put(((Enum<?>) constant).name(), constant));
            return options.get(choose(path, field, List.copyOf(options.keySet())));
        }
        if (!type.isSealed()) {
            throw new AssertionError("there is no sample of " + type + " for " + path);
        }
        RandomRecords.kinds(type)
                .sorted(Comparator.comparing(Class::getSimpleName))
                .forEach(kind -> options.put(kind.getSimpleName(), kind));
        return record((Class<?>) options.get(choose(path, field, List.copyOf(options.keySet()))), path);
    }

    private Audience audience(String path) throws ReflectiveOperationException {
        var labels = List.of((String) of(String.class, path + ".labels"));
        int amount = (int) of(int.class, path);
        return choose(path, "", List.of("percent", "instances")).equals("percent")
                ? new Audience(amount, labels)
                : Audience.ofInstances(amount, labels);
    }

    private Coverage coverage(String path) throws ReflectiveOperationException {
        var coverage = new Coverage();
        coverage.add((ChatMessage) record(ChatMessage.class, path));
        return coverage;
    }

    private boolean isPresent(String path, String field) {
        return choose(path + "?", field, List.of("present", "empty")).equals("present");
    }

    private String choose(String path, String field, List<String> options) {
        String first = FIRST_OPTIONS.getOrDefault(path, FIRST_OPTIONS.getOrDefault(field, options.getFirst()));
        choices.put(
                path,
                Stream.concat(Stream.of(first), options.stream()).distinct().toList());
        return chosen.getOrDefault(path, first);
    }

    private static String hash(String path) {
        var digest = Sha256.begin();
        digest.update(Bytes.utf8(path).toArray());
        return Sha256.hex(digest);
    }
}
