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
 *   read config@prod *         all names that belong to the profile prod
 *   read key:encoded shop%2A   the one name shop*: after ":encoded", %XX is a byte of a name and never a sign of this notation
 * </pre>
 *
 * The text of a permission always parses to the same permission. The profile and the mark for encoded names are on the kind because any
 * text in the place of the names already has a meaning.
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
        String[] kindAndProfile = words[1].substring(0, words[1].length() - (isEncoded ? ENCODED.length() : 0))
                .split("@", 2);
        Optional<AccessKind> kind = AccessKind.of(kindAndProfile[0]);
        Optional<String> profile = kindAndProfile.length == 2 ? Optional.of(kindAndProfile[1]) : Optional.empty();
        if (verb.isEmpty()
                || kind.isEmpty()
                || profile.isPresent() && !Permission.allowsProfile(kind.get(), profile.get())) {
            return Optional.empty();
        }
        if (!kind.get().allows(verb.get())) {
            return Optional.empty();
        }
        if (words.length == 2) {
            return kind.get() == AccessKind.CLUSTER
                    ? Optional.of(new Permission(verb.get(), AccessKind.CLUSTER, KeyRange.ALL))
                    : Optional.empty();
        }
        return range(words[2], isEncoded).map(range -> new Permission(verb.get(), kind.get(), range, profile));
    }

    /** Warns of a star that looks like a wildcard but is part of a name. Such permissions stay valid, because names may contain stars. */
    public static Optional<String> warning(Permission permission) {
        String start = permission.range().start().utf8();
        boolean isOneName = permission.range().onlyKey().isPresent();
        int star = start.indexOf('*');
        // A single name can only end with a star if its author has encoded the star on purpose.
        if (star < 0 || isOneName && star == start.length() - 1) {
            return Optional.empty();
        }
        String warning = "'" + permission
                + "' only covers names that contain a literal *, because a star is a wildcard only at the end.";
        String[] parts = start.split("/", -1);
        if (parts.length > 1 && parts[0].equals("*") && Permission.allowsProfile(permission.kind(), parts[1])) {
            var intended = new Permission(permission.verb(), permission.kind(), KeyRange.ALL, Optional.of(parts[1]));
            warning += " For the environment " + parts[1] + " of every service, use '" + intended + "'.";
        }
        return Optional.of(warning);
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
        String what = permission.verb().text() + " " + permission.kind().text()
                + permission.profile().map(profile -> "@" + profile).orElse("");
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
