package dev.parley.store.state;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Values at the limits of commands and of the stored formats. Most constructors accept only some of them. */
final class BoundaryValues implements RandomRecords.Values {
    private static final int SHORT_FIELD_BYTES_MAX = 0xFFFF;

    private static final List<String> TEXTS = Stream.concat(
                    Stream.of("", "/", "a/", "a//b", "*", "a/*/b", "\0", "a\tb", "a b,c", "é€𝄞"),
                    IntStream.of(
                                    Limits.OWNER_CHARS_MAX,
                                    3 * Limits.OWNER_CHARS_MAX,
                                    Limits.EMERGENCY_CHARS_MAX,
                                    Limits.RECORD_ID_BYTES_MAX,
                                    ProtectedScope.NAME_BYTES_MAX,
                                    Key.SIZE_BYTES_MAX - 1,
                                    Key.SIZE_BYTES_MAX,
                                    Key.SIZE_BYTES_MAX + 1,
                                    Limits.TEXT_BYTES_MAX,
                                    SHORT_FIELD_BYTES_MAX)
                            .boxed()
                            .flatMap(size ->
                                    Stream.of(text("", "x", size), text("", "€", size), text("a/", "𝄞", size))))
            .toList();

    private static final List<Bytes> BYTES = Stream.concat(
                    TEXTS.stream().map(Bytes::utf8),
                    IntStream.of(1, Limits.FINGERPRINT_BYTES_MAX, Key.SIZE_BYTES_MAX)
                            .mapToObj(BoundaryValues::notText))
            .toList();

    private static final List<Key> KEYS = BYTES.stream()
            .filter(bytes -> bytes.size() > 0 && bytes.size() <= Key.SIZE_BYTES_MAX)
            .map(Key::new)
            .toList();

    private static final List<Long> LONGS = List.of(
            Long.MIN_VALUE,
            -1L,
            0L,
            1L,
            (long) Integer.MAX_VALUE,
            Limits.STAMP_MAX,
            Long.MAX_VALUE - 1,
            Long.MAX_VALUE);

    private static final List<Integer> INTS = List.of(Integer.MIN_VALUE, -1, 0, 1, 100, 255, 1_000, Integer.MAX_VALUE);

    private static final List<Duration> DURATIONS = List.of(
            Duration.ZERO,
            Limits.LEASE_TTL_MIN,
            Limits.LEASE_TTL_MAX,
            Limits.STAGE_MAX,
            Limits.ETCD_LEASE_TTL_MAX,
            Duration.ofMillis(Long.MAX_VALUE));

    private final SplittableRandom random;

    BoundaryValues(SplittableRandom random) {
        this.random = random;
    }

    /** Returns a text of exactly {@code size} bytes that consists mostly of {@code letter}. */
    static String text(String prefix, String letter, int size) {
        int room = size - Bytes.utf8(prefix).size();
        int width = Bytes.utf8(letter).size();
        return prefix + "x".repeat(room % width) + letter.repeat(room / width);
    }

    private static Bytes notText(int size) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) 0xFF);
        return Bytes.wrap(bytes);
    }

    @Override
    public Optional<Object> choose(RecordComponent component, Type type) {
        if (type.getTypeName().equals("java.util.List<java.lang.String>") && random.nextInt(8) == 0) {
            String text = pick(TEXTS);
            return Optional.of(IntStream.range(0, Limits.LABELS_MAX)
                    .mapToObj(i -> text.length() < 2 ? text + i : i + text.substring(2))
                    .toList());
        }
        List<?> candidates = candidates(type);
        return candidates.isEmpty() ? Optional.empty() : Optional.of(pick(candidates));
    }

    private static List<?> candidates(Type type) {
        if (type == String.class) {
            return TEXTS;
        } else if (type == Bytes.class) {
            return BYTES;
        } else if (type == Key.class) {
            return KEYS;
        } else if (type == long.class || type == Long.class) {
            return LONGS;
        } else if (type == int.class) {
            return INTS;
        }
        return type == Duration.class ? DURATIONS : List.of();
    }

    private <T> T pick(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
