package dev.parley.store.data;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stores the {@link Tagged} components of a record after the record's original bytes, each as a one-byte tag and a value.
 *
 * <p>A component that has its type's default (zero, false, empty, or an enum's first constant) is omitted. A record that uses no new
 * component therefore keeps the bytes of earlier releases, and old bytes read as defaults. An unknown tag is an error, because a node that
 * skipped a field would apply the log differently from the others.
 *
 * <p>A tail extends to the end of its input. If a record is embedded in another, its tail goes after the outer record's last field. Where that
 * is impossible, as in a list, a byte of {@link Flags} announces the tail.
 */
public final class RecordTail {
    private record Encoding(
            Object absent, BiConsumer<BinaryWriter, Object> writer, Function<BinaryReader, Object> reader) {}

    private record TailField(int index, Tagged tagged, Encoding encoding) {}

    private record Layout(Constructor<?> constructor, List<RecordComponent> components, List<TailField> fields) {
        Object value(Record record, int index) {
            try {
                return components.get(index).getAccessor().invoke(record);
            } catch (ReflectiveOperationException inaccessible) {
                throw new IllegalStateException(inaccessible);
            }
        }

        Stream<TailField> present(Record record) {
            return fields.stream().filter(field -> !value(record, field.index())
                    .equals(field.encoding().absent()));
        }
    }

    private static final Map<Class<?>, Encoding> ENCODINGS = Map.of(
            long.class, new Encoding(0L, (out, value) -> out.i64((Long) value), BinaryReader::i64),
            int.class, new Encoding(0, (out, value) -> out.i32((Integer) value), BinaryReader::i32),
            boolean.class, new Encoding(false, (out, value) -> out.flag((Boolean) value), BinaryReader::flag),
            String.class, new Encoding("", (out, value) -> out.text((String) value), BinaryReader::text),
            List.class, new Encoding(List.of(), RecordTail::writeTexts, in -> in.list(Integer.MAX_VALUE, in::text)));

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return layout(type);
        }
    };

    /** A byte of flags among a record's original bytes. If its highest bit is set, the record's tail follows it, with a length. */
    public record Flags(int bits, Bytes tail) {
        private static final int HAS_TAIL = 0x80;

        public static void write(BinaryWriter out, int bits, Record record) {
            Bytes tail = RecordTail.write(new BinaryWriter(16), record).toBytes();
            if (tail.size() == 0) {
                out.u8(bits);
            } else {
                out.u8(bits | HAS_TAIL).longBytes(tail);
            }
        }

        /** @param known the bits that the record defines */
        public static Flags read(BinaryReader in, int known) {
            int bits = in.u8();
            if ((bits & ~(known | HAS_TAIL)) != 0) {
                throw new Malformed("unknown flags " + bits);
            }
            return new Flags(
                    bits, (bits & HAS_TAIL) == 0 ? Bytes.EMPTY : in.part().rest());
        }

        public boolean has(int bit) {
            return (bits & bit) != 0;
        }

        public <T extends Record> T withTail(T head) {
            return RecordTail.read(new BinaryReader(tail), head);
        }
    }

    private RecordTail() {}

    public static BinaryWriter write(BinaryWriter out, Record record) {
        Layout layout = LAYOUTS.get(record.getClass());
        layout.present(record).forEach(field -> {
            out.u8(field.tagged().tag());
            field.encoding().writer().accept(out, layout.value(record, field.index()));
        });
        return out;
    }

    /** Returns a copy of {@code head} with the components that the rest of the input holds. */
    @SuppressWarnings("unchecked") // The constructor is that of the head's class.
    public static <T extends Record> T read(BinaryReader in, T head) {
        if (in.isAtEnd()) {
            return head;
        }
        Layout layout = LAYOUTS.get(head.getClass());
        if (layout.fields().isEmpty()) {
            return head;
        }
        Object[] values = new Object[layout.components().size()];
        Arrays.setAll(values, index -> layout.value(head, index));
        int previous = 0;
        while (!in.isAtEnd()) {
            int tag = in.u8();
            if (tag <= previous) {
                throw new Malformed("tag " + tag + " is out of order");
            }
            TailField field = layout.fields().stream()
                    .filter(known -> known.tagged().tag() == tag)
                    .findFirst()
                    .orElseThrow(() -> new Malformed("unknown tag " + tag));
            values[field.index()] = field.encoding().reader().apply(in);
            previous = tag;
        }
        try {
            return (T) layout.constructor().newInstance(values);
        } catch (ReflectiveOperationException failure) {
            throw failure.getCause() instanceof IllegalArgumentException outOfBounds
                    ? outOfBounds
                    : new IllegalStateException(failure);
        }
    }

    /** The lowest format level that can hold the record's tail. It is 1 for an empty tail. */
    public static int level(Record record) {
        return LAYOUTS.get(record.getClass())
                .present(record)
                .mapToInt(field -> field.tagged().level())
                .max()
                .orElse(1);
    }

    /** The value of a tagged component that is not stored. */
    public static Object absent(RecordComponent component) {
        return encoding(component.getType()).absent();
    }

    private static Layout layout(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        List<TailField> fields = new ArrayList<>();
        int previous = 0;
        for (int index = 0; index < components.size(); index++) {
            Tagged tagged = components.get(index).getAnnotation(Tagged.class);
            if (tagged != null) {
                Bounds.within("the next tag of " + type.getSimpleName(), tagged.tag(), previous + 1L, 255);
                fields.add(new TailField(
                        index, tagged, encoding(components.get(index).getType())));
                previous = tagged.tag();
            }
        }
        try {
            Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            return new Layout(type.getDeclaredConstructor(types), components, fields);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Encoding encoding(Class<?> type) {
        if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return new Encoding(
                    constants[0],
                    (out, value) -> out.i32(((Enum<?>) value).ordinal()),
                    in -> constants[in.count(constants.length - 1)]);
        }
        Encoding encoding = ENCODINGS.get(type);
        if (encoding == null) {
            throw new IllegalStateException("no encoding is defined for a tagged " + type);
        }
        return encoding;
    }

    private static void writeTexts(BinaryWriter out, Object texts) {
        out.texts(((List<?>) texts).stream().map(String.class::cast).toList());
    }
}
