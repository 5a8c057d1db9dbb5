package dev.parley.coordination.config.change;

import dev.parley.coordination.config.layer.PlainPasswords;
import dev.parley.coordination.config.layer.RelatedEntries;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Version;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Refuses a {@linkplain PlainPasswords password} that would newly enter the history, from which nothing can erase it. A password passes if
 * it is already stored in its entry, under another spelling, or in an entry that the same release deletes. The state is read only if the
 * release contains a password.
 */
final class PasswordGuard {
    private static final int PATHS_SHOWN_MAX = 10;

    private PasswordGuard() {}

    static void check(ChangeContext context, StateSnapshot read, Release release, SealingKeys keys) {
        if (release.bringsBack()) {
            return;
        }
        Map<Key, Set<String>> passwords = new TreeMap<>();
        release.changes().forEach(change -> change.json()
                .map(json -> passwordsIn(change.path(), json))
                .filter(found -> !found.isEmpty())
                .ifPresent(found -> passwords.put(change.path(), found)));
        if (passwords.isEmpty()) {
            return;
        }
        removeUnchanged(context, read, passwords);
        removeMoved(context, read, release, passwords);
        passwords.keySet().stream()
                .filter(path -> LayerPath.split(path).isPresent())
                .collect(Collectors.groupingBy(
                        path -> LayerPath.split(path).orElseThrow().layer()))
                .forEach((layer, paths) -> removeRespelled(context, read, layer, paths, passwords));
        passwords.values().removeIf(Set::isEmpty);
        List<Key> paths = List.copyOf(passwords.keySet());
        if (!paths.isEmpty()) {
            throw RefusedChange.doubtful(
                    Doubt.PLAIN_PASSWORD, paths.getFirst().toString(), cause(paths) + " " + remedy(paths, keys));
        }
    }

    /** A verdict that depended on an unreadable value would let the caller test guesses, so such an entry passes. */
    private static void removeUnchanged(ChangeContext context, StateSnapshot read, Map<Key, Set<String>> passwords) {
        passwords.forEach((path, left) -> read.get(Keyspace.CONFIG, path)
                .ifPresent(live ->
                        left.removeAll(context.mayRead(path) ? passwordsIn(path, jsonOf(live)) : Set.copyOf(left))));
        passwords.values().removeIf(Set::isEmpty);
    }

    private static void removeMoved(
            ChangeContext context, StateSnapshot read, Release release, Map<Key, Set<String>> passwords) {
        Set<String> moved = new HashSet<>();
        for (ConfigChange change : release.changes()) {
            if (change.json().isEmpty() && context.mayRead(change.path())) {
                read.get(Keyspace.CONFIG, change.path())
                        .ifPresent(live -> moved.addAll(passwordsIn(change.path(), jsonOf(live))));
            }
        }
        passwords.values().forEach(left -> left.removeIf(moved::contains));
    }

    private static void removeRespelled(
            ChangeContext context, StateSnapshot read, String layer, List<Key> paths, Map<Key, Set<String>> passwords) {
        Function<Key, String> entryOf = path -> path.toString().substring(layer.length());
        var related = new RelatedEntries(paths.stream().map(entryOf).toList());
        Set<String> stored = new HashSet<>();
        boolean[] unseals = {false};
        read.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), false, (path, live) -> {
            if (related.includes(entryOf.apply(path))) {
                // Whoever insists on replacing a secret with plain text has already answered this doubt.
                unseals[0] = context.allowed().contains(Doubt.WOULD_UNSEAL) && SealedText.occursIn(jsonOf(live));
                stored.addAll(context.mayRead(path) ? passwordsIn(path, jsonOf(live)) : Set.of());
            }
            return !unseals[0];
        });
        paths.forEach(path -> Objects.requireNonNull(passwords.get(path))
                .removeIf(password -> unseals[0] || stored.contains(password)));
    }

    private static Bytes jsonOf(Version.Live live) {
        return ConfigEntry.of(live).json();
    }

    /** A service's schema mentions the names of secrets, but has none. */
    private static Set<String> passwordsIn(Key path, Bytes json) {
        return ApplicationSchemas.describedBy(path).isPresent()
                ? Set.of()
                : new HashSet<>(PlainPasswords.in(path.toString(), StrictJson.stored(json)));
    }

    private static String cause(List<Key> paths) {
        int more = paths.size() - PATHS_SHOWN_MAX;
        return "The change would store a password, token or key as plain text in "
                + paths.stream().limit(PATHS_SHOWN_MAX).map(Key::toString).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "")
                + ", and nothing can erase it from the history and the backups.";
    }

    private static String remedy(List<Key> paths, SealingKeys keys) {
        if (keys.ids().isEmpty()) {
            return "This node has no key for secrets, so it cannot seal the value until config.key-file is set.";
        }
        return paths.stream().allMatch(path -> LayerPath.of(path).isPresent())
                ? "Store it as a sealed secret."
                : "Store it as a sealed secret, which needs a path below <service>/<environment>/.";
    }
}
