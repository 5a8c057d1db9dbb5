package dev.parley.store.command;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.LivenessCommand.Origin;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.Tagged;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.TrialStatus;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Records as bytes that need no form of their own: the number in {@link StoredAs}, then the components in their order, of
 * which the {@link Tagged} ones form a {@link RecordTail}. What
 * is written thousands of times a second has code of its own, because this looks up everything anew.
 */
final class RecordCodec {
    private static final Map<Class<?>, Function<BinaryReader, Object>> READERS = Map.ofEntries(
            Map.entry(long.class, BinaryReader::i64),
            Map.entry(int.class, BinaryReader::i32),
            Map.entry(boolean.class, BinaryReader::flag),
            Map.entry(String.class, BinaryReader::text),
            Map.entry(UUID.class, BinaryReader::uuid),
            Map.entry(Duration.class, in -> Duration.ofMillis(in.i64())),
            Map.entry(Bytes.class, in -> in.longBytes(Limits.VALUE_BYTES_MAX)),
            Map.entry(Key.class, BinaryReader::key),
            Map.entry(KeyRange.class, PartCodec::readRange),
            Map.entry(Permissions.class, Permissions::read),
            Map.entry(IssuerSettings.class, IssuerSettings::read),
            Map.entry(UserBinding.class, UserBinding::read),
            Map.entry(ConfigCommand.Propose.class, in -> ConfigCodec.readCommand(in.u8(), in)),
            Map.entry(RolloutPlan.class, RolloutPlan::read),
            Map.entry(ConfigCommand.ProposeChecked.class, in -> ConfigCodec.readCommand(in.u8(), in)),
            Map.entry(Command.ClientCommand.class, CommandCodec::read),
            Map.entry(ProtectedScope.class, ProtectedScope::read),
            Map.entry(ProtectedScope.Selection.class, ProtectedScope.Selection::read),
            Map.entry(ProtectionPolicy.class, ProtectionPolicy::read),
            Map.entry(ReviewedChange.class, ReviewedChange::read),
            Map.entry(Census.class, Census::read),
            Map.entry(ConfigScope.class, ConfigScope::read),
            Map.entry(InstanceReport.class, InstanceReport::read),
            Map.entry(HookScope.class, HookScope::read),
            Map.entry(HookOptions.class, HookOptions::read),
            Map.entry(TrialStatus.class, TrialStatus::read),
            Map.entry(QueryResult.class, QueryResult::read),
            Map.entry(RolloutCommand.Wish.class, in -> RolloutCommand.Wish.ofCode(in.u8())),
            Map.entry(List.class, in -> in.list(Limits.LABELS_MAX, in::text)),
            Map.entry(Origin.class, in -> new Origin(in.i64(), in.text())));

    private record Shape(int kind, Constructor<?> constructor, RecordComponent[] components) {}

    private final Map<Integer, Shape> byKind = new HashMap<>();
    private final Map<Class<?>, Shape> byType = new HashMap<>();

    /** @param family sealed; those of its records that have a {@link StoredAs} can be written */
    RecordCodec(Class<?> family) {
        records(family).distinct().forEach(this::add);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(RecordCodec::records);
    }

    private void add(Class<?> type) {
        StoredAs number = type.getAnnotation(StoredAs.class);
        if (number == null) {
            return;
        }
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Shape shape = new Shape(number.value(), type.getDeclaredConstructor(types), components);
            byType.put(type, shape);
            if (byKind.put(shape.kind(), shape) != null) {
                throw new IllegalStateException("two records are stored as " + shape.kind());
            }
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    boolean isKind(int kind) {
        return byKind.containsKey(kind);
    }

    void write(BinaryWriter out, Record written) {
        Shape shape = byType.get(written.getClass());
        if (shape == null) {
            throw new IllegalStateException(written.getClass() + " has no @StoredAs");
        }
        out.u8(shape.kind());
        for (RecordComponent component : shape.components()) {
            if (component.isAnnotationPresent(Tagged.class)) {
                continue;
            }
            try {
                write(out, component.getAccessor().invoke(written));
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        RecordTail.write(out, written);
    }

    private static void write(BinaryWriter out, Object value) {
        switch (value) {
            case Long number -> out.i64(number);
            case Integer number -> out.i32(number);
            case Boolean flag -> out.flag(flag);
            case String text -> out.text(text);
            case UUID id -> out.uuid(id);
            case Duration time -> out.i64(time.toMillis());
            case Bytes bytes -> out.longBytes(bytes);
            case Key key -> out.key(key);
            case KeyRange range -> PartCodec.writeRange(out, range);
            case Permissions permissions -> permissions.writeTo(out);
            case IssuerSettings settings -> settings.writeTo(out);
            case UserBinding binding -> binding.writeTo(out);
            case Command command -> CommandCodec.write(out, command);
            case ProtectedScope scope -> scope.writeTo(out);
            case ProtectedScope.Selection selection -> selection.writeTo(out);
            case ProtectionPolicy policy -> policy.writeTo(out);
            case RolloutPlan plan -> plan.writeTo(out);
            case ReviewedChange change -> change.writeTo(out);
            case Census census -> census.writeTo(out);
            case ConfigScope scope -> scope.writeTo(out);
            case InstanceReport report -> report.writeTo(out);
            case HookScope scope -> scope.writeTo(out);
            case HookOptions options -> options.writeTo(out);
            case TrialStatus status -> out.u8(status.ordinal());
            case QueryResult result -> result.writeTo(out);
            case RolloutCommand.Wish wish -> out.u8(wish.code());
            case List<?> texts -> {
                out.i32(texts.size());
                texts.forEach(text -> out.text((String) text));
            }
            case Origin origin -> out.i64(origin.stamp()).text(origin.correlation());
            default -> throw new IllegalStateException("no encoding is defined for " + value.getClass());
        }
    }

    /** @throws IllegalArgumentException when the record does not take what is there */
    Object read(int kind, BinaryReader in) {
        Shape shape = byKind.get(kind);
        if (shape == null) {
            throw new IllegalStateException("unknown record type " + kind);
        }
        Object[] values = new Object[shape.components().length];
        for (int i = 0; i < values.length; i++) {
            if (shape.components()[i].isAnnotationPresent(Tagged.class)) {
                values[i] = RecordTail.absent(shape.components()[i]);
                continue;
            }
            Function<BinaryReader, Object> reader = READERS.get(shape.components()[i].getType());
            if (reader == null) {
                throw new IllegalStateException("no encoding is defined for " + shape.components()[i]);
            }
            values[i] = reader.apply(in);
        }
        try {
            return RecordTail.read(in, (Record) shape.constructor().newInstance(values));
        } catch (InvocationTargetException refused) {
            if (refused.getCause() instanceof IllegalArgumentException outOfBounds) {
                throw outOfBounds;
            }
            throw new IllegalStateException(refused);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
