package dev.parley.store.state;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records of every kind that a sealed interface permits, from a seed: what is new is tried without a word here. */
final class RandomRecords {
    private static final int TRIES_MAX = 10_000;
    private static final String[] TEXTS = {"", "a", "n1", "l2", "text/plain", "é€𝄞", "x".repeat(300)};

    private static final Map<Class<?>, List<Class<?>>> KINDS = new ConcurrentHashMap<>();
    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

    /** Takes the choice of some values away from chance. */
    interface Values {
        /**
         * @param type that of the component, and then that of its elements if nothing was chosen for the whole
         * @return empty to leave the value to chance
         */
        Optional<Object> choose(RecordComponent component, Type type);
    }

    private final SplittableRandom random;
    private final Values chosen;
    private boolean tails = true;
    private Predicate<Object> accepted = made -> true;

    RandomRecords(SplittableRandom random) {
        this(random, (component, type) -> Optional.empty());
    }

    RandomRecords(SplittableRandom random, Values chosen) {
        this.random = random;
        this.chosen = chosen;
    }

    /** Leaves tagged components at their defaults, so that a seed yields the same records as before they were added. */
    RandomRecords withoutTails() {
        tails = false;
        return this;
    }

    /** Draws a record again as if its constructor had refused it, so that a seed yields the same records after a limit was widened. */
    RandomRecords only(Predicate<Object> accepted) {
        this.accepted = accepted;
        return this;
    }

    /** Every record type below a sealed interface. */
    static Stream<Class<?>> kinds(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(RandomRecords::kinds)
                        .distinct();
    }

    <T> T any(Class<T> type) {
        List<Class<?>> kinds =
                KINDS.computeIfAbsent(type, missing -> kinds(missing).toList());
        return type.cast(make(kinds.get(random.nextInt(kinds.size()))));
    }

    /** A record whose constructor accepts what it was given; most refuse some numbers and texts. */
    private Object make(Class<?> type) {
        RecordComponent[] components = COMPONENTS.computeIfAbsent(type, Class::getRecordComponents);
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            for (int tries = 0; tries < TRIES_MAX; tries++) {
                Object[] values = Arrays.stream(components)
                        .map(component -> !tails && component.isAnnotationPresent(Tagged.class)
                                ? RecordTail.absent(component)
                                : value(component, component.getGenericType()))
                        .toArray();
                try {
                    Object made = constructor.newInstance(values);
                    if (accepted.test(made)) {
                        return made;
                    }
                } catch (InvocationTargetException refused) {
                    if (!(refused.getCause() instanceof IllegalArgumentException)) {
                        throw refused;
                    }
                }
            }
        } catch (ReflectiveOperationException broken) {
            throw new AssertionError(type + " cannot be made", broken);
        }
        throw new AssertionError(type + " accepts nothing of " + TRIES_MAX + " tries");
    }

    private Object value(RecordComponent component, Type type) {
        return chosen.choose(component, type).orElseGet(() -> byChance(component, type));
    }

    private Object byChance(RecordComponent component, Type type) {
        if (type instanceof ParameterizedType generic) {
            Type of = generic.getActualTypeArguments()[0];
            if (generic.getRawType() == Optional.class) {
                // Several formats write 0 for no number.
                Object there = of == Long.class ? (Object) Math.max(1, number()) : value(component, of);
                return random.nextBoolean() ? Optional.empty() : Optional.of(there);
            }
            if (generic.getRawType() == Map.class) {
                return Map.of(text(), text());
            }
            List<Object> list = new ArrayList<>();
            for (int size = random.nextInt(4); size > 0; size--) {
                list.add(value(component, of));
            }
            return list;
        }
        return value((Class<?>) type);
    }

    private Object value(Class<?> type) {
        if (type == long.class || type == Long.class) {
            return number();
        } else if (type == int.class) {
            return random.nextInt(10);
        } else if (type == boolean.class) {
            return random.nextBoolean();
        } else if (type == String.class) {
            return text();
        } else if (type == Bytes.class) {
            return bytes();
        } else if (type == Key.class) {
            return Key.of("k" + text());
        } else if (type == UUID.class) {
            return new UUID(random.nextLong(), random.nextLong());
        } else if (type == Duration.class) {
            return Duration.ofMillis(random.nextLong(1_000, 86_400_001));
        } else if (type == OptionalLong.class) {
            return random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(number());
        } else if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return constants[random.nextInt(constants.length)];
        } else if (type == LedgerEntry.class) {
            return new LedgerEntry(1, random.nextInt(1, 1 << 20), 5, text(), Key.of("k"), "", bytes());
        }
        return any(type);
    }

    private String text() {
        return TEXTS[random.nextInt(TEXTS.length)];
    }

    private Bytes bytes() {
        byte[] bytes = new byte[random.nextInt(20)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private long number() {
        return switch (random.nextInt(4)) {
            case 0 -> 0;
            case 1 -> random.nextInt(100);
            default -> random.nextLong();
        };
    }
}
