package dev.parley.store.access;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Optional;

/**
 * Permissions as people write them: verb, kind, and of which names.
 *
 * <pre>
 *   read key orders/7      one name
 *   read key orders/*      all names that begin with orders/
 *   read key *             all names
 *   read key [a,b)         from a to before b, as etcd has it; without b to the last name
 *   read cluster           the cluster has no names
 * </pre>
 */
public final class PermissionText {
    private PermissionText() {}

    /** Empty when the text is no permission. */
    public static Optional<Permission> parse(String text) {
        String[] words = text.strip().split("\\s+", 3);
        if (words.length < 2) {
            return Optional.empty();
        }
        Optional<Verb> verb = Verb.of(words[0]);
        Optional<AccessKind> kind = AccessKind.of(words[1]);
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
        return range(words[2]).map(range -> new Permission(verb.get(), kind.get(), range));
    }

    private static Optional<KeyRange> range(String names) {
        if (names.startsWith("[") && names.endsWith(")") && names.contains(",")) {
            int comma = names.indexOf(',');
            Bytes start = Bytes.utf8(names.substring(1, comma));
            String end = names.substring(comma + 1, names.length() - 1);
            return Optional.of(new KeyRange(start, end.isEmpty() ? Optional.empty() : Optional.of(Bytes.utf8(end))));
        }
        if (names.endsWith("*")) {
            return Optional.of(KeyRange.prefix(Bytes.utf8(names.substring(0, names.length() - 1))));
        }
        Bytes name = Bytes.utf8(names);
        return name.size() > Key.SIZE_BYTES_MAX ? Optional.empty() : Optional.of(KeyRange.single(new Key(name)));
    }

    static String of(Permission permission) {
        String what = permission.verb().text() + " " + permission.kind().text();
        return permission.kind() == AccessKind.CLUSTER ? what : what + " " + names(permission.range());
    }

    private static String names(KeyRange range) {
        Optional<Key> only = range.onlyKey();
        if (only.isPresent()) {
            return only.get().toString();
        }
        if (range.equals(KeyRange.prefix(range.start()))) {
            return range.start().utf8() + "*";
        }
        return "[" + range.start().utf8() + "," + range.end().map(Bytes::utf8).orElse("") + ")";
    }
}
