package dev.parley.store.access;

import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;

/**
 * Permissions as people write them: verb, kind, and of which names.
 *
 * <pre>
 *   read key orders/7          one name
 *   read key orders/*          all names that begin with orders/
 *   read key *                 all names
 *   read key [a,b)             from a to before b, as etcd has it; without b to the last name
 *   read cluster               the cluster has no names
 *   read key:encoded shop%2A   the one name shop*: after ":encoded", %XX is a byte of a name and never a sign of this notation
 * </pre>
 *
 * The text of a permission always parses to the same permission. The mark for encoded names is on the kind because any text in the place of
 * the names already has a meaning.
 */
public final class PermissionText {
    private static final String ENCODED = ":encoded";
    private static final String SIGNS = "%*[,)";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PermissionText() {}

    /** Empty when the text is no permission. */
    public static Optional<Permission> parse(String text) {
        String[] words = text.strip().split("\\s+", 3);
        if (words.length < 2) {
            return Optional.empty();
        }
        boolean isEncoded = words[1].endsWith(ENCODED);
        Optional<Verb> verb = Verb.of(words[0]);
        Optional<AccessKind> kind =
                AccessKind.of(isEncoded ? words[1].substring(0, words[1].length() - ENCODED.length()) : words[1]);
        if (verb.isEmpty() || kind.isEmpty()) {
            return Optional.empty();
        }
        if (kind.get() == AccessKind.SECRET && verb.get() != Verb.READ) {
            return Optional.empty();
        }
        if (words.length == 2) {
            return kind.get() == AccessKind.CLUSTER
                    ? Optional.of(new Permission(verb.get(), AccessKind.CLUSTER, KeyRange.ALL))
                    : Optional.empty();
        }
        return range(words[2], isEncoded).map(range -> new Permission(verb.get(), kind.get(), range));
    }

    private static Optional<KeyRange> range(String names, boolean isEncoded) {
        if (names.startsWith("[") && names.endsWith(")") && names.contains(",")) {
            int comma = names.indexOf(',');
            Optional<Bytes> end = bound(names.substring(comma + 1, names.length() - 1), isEncoded);
            return bound(names.substring(1, comma), isEncoded)
                    .filter(start -> end.isPresent())
                    .map(start -> new KeyRange(start, end.filter(bytes -> bytes.size() > 0)));
        }
        if (names.endsWith("*")) {
            return bound(names.substring(0, names.length() - 1), isEncoded).map(KeyRange::prefix);
        }
        return bound(names, isEncoded)
                .filter(name -> name.size() <= Key.SIZE_BYTES_MAX)
                .map(name -> KeyRange.single(new Key(name)));
    }

    private static Optional<Bytes> bound(String text, boolean isEncoded) {
        Optional<Bytes> bytes = isEncoded ? decode(Bytes.utf8(text)) : Optional.of(Bytes.utf8(text));
        return bytes.filter(bound -> bound.size() <= Limits.RANGE_BOUND_BYTES_MAX);
    }

    private static Optional<Bytes> decode(Bytes text) {
        var name = new BinaryWriter(text.size());
        int at = 0;
        while (at < text.size()) {
            if (text.at(at) != '%') {
                name.u8(Byte.toUnsignedInt(text.at(at)));
                at++;
            } else if (at + 2 < text.size()
                    && HexFormat.isHexDigit(text.at(at + 1))
                    && HexFormat.isHexDigit(text.at(at + 2))) {
                name.u8(HexFormat.fromHexDigit(text.at(at + 1)) << 4 | HexFormat.fromHexDigit(text.at(at + 2)));
                at += 3;
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(name.toBytes());
    }

    static String of(Permission permission) {
        String what = permission.verb().text() + " " + permission.kind().text();
        KeyRange range = permission.range();
        if (permission.kind() == AccessKind.CLUSTER && range.equals(KeyRange.ALL)) {
            return what;
        }
        String plain = names(range, Bytes::utf8);
        boolean readsBack = plain.equals(plain.strip()) && range(plain, false).equals(Optional.of(range));
        return readsBack ? what + " " + plain : what + ENCODED + " " + names(range, PermissionText::encode);
    }

    private static String names(KeyRange range, Function<Bytes, String> spelling) {
        String start = spelling.apply(range.start());
        if (range.onlyKey().isPresent()) {
            return start;
        }
        if (range.equals(KeyRange.prefix(range.start()))) {
            return start + "*";
        }
        return "[" + start + "," + range.end().map(spelling).orElse("") + ")";
    }

    private static String encode(Bytes name) {
        var text = new StringBuilder();
        for (byte each : name.unsafeArray()) {
            boolean isPlain = each > ' ' && each <= '~' && SIGNS.indexOf(each) < 0;
            text.append(isPlain ? Character.toString(each) : "%" + HEX.toHexDigits(each));
        }
        return text.toString();
    }
}
