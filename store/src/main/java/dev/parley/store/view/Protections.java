package dev.parley.store.view;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads the protections and freezes in {@link Keyspace#CONFIG_PROTECTION}. A scope has at most one of each. */
public final class Protections {
    private static final String PROTECTION = "protection/";
    private static final String FREEZE = "freeze/";

    private Protections() {}

    /** A protection or a freeze. */
    public sealed interface Restriction {
        ProtectedScope scope();

        String author();

        long atMillis();

        Key key();

        Bytes encode();
    }

    public record Protection(ProtectedScope scope, ProtectionPolicy policy, String author, long atMillis)
            implements Restriction {
        @Override
        public Key key() {
            return protectionKey(scope);
        }

        @Override
        public Bytes encode() {
            BinaryWriter out = new BinaryWriter(128);
            scope.writeTo(out);
            policy.writeTo(out);
            return out.text(author).i64(atMillis).toBytes();
        }
    }

    public record Freeze(ProtectedScope scope, String comment, String author, long atMillis) implements Restriction {
        @Override
        public Key key() {
            return freezeKey(scope);
        }

        @Override
        public Bytes encode() {
            BinaryWriter out = new BinaryWriter(128);
            scope.writeTo(out);
            return out.text(comment).text(author).i64(atMillis).toBytes();
        }
    }

    public static Key protectionKey(ProtectedScope scope) {
        return Key.of(PROTECTION + scope.kind() + "/" + scope.name());
    }

    public static Key freezeKey(ProtectedScope scope) {
        return Key.of(FREEZE + scope.kind() + "/" + scope.name());
    }

    public static List<Protection> all(MapView view, long revision) {
        return list(
                view,
                revision,
                PROTECTION,
                in -> new Protection(ProtectedScope.read(in), ProtectionPolicy.read(in), in.text(), in.i64()));
    }

    public static List<Freeze> freezes(MapView view, long revision) {
        return list(view, revision, FREEZE, in -> new Freeze(ProtectedScope.read(in), in.text(), in.text(), in.i64()));
    }

    private static <T> List<T> list(MapView view, long revision, String prefix, Function<BinaryReader, T> decoder) {
        List<T> found = new ArrayList<>();
        view.scan(
                Keyspace.CONFIG_PROTECTION,
                KeyRange.prefix(Bytes.utf8(prefix)),
                revision,
                false,
                (key, live) -> found.add(decoder.apply(new BinaryReader(live.value()))));
        return found;
    }
}
