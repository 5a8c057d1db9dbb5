package dev.parley.coordination.config.change;

import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.RelatedEntries;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.StoredSecret;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.Rollouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Refuses a change that puts plain text in place of a secret, unless the request insists. Such text is either a placeholder that would
 * break the application, or a new password that would stay in the history. The receiving node makes this check, so it covers every client,
 * and {@link dev.parley.store.view.SecretWrites} keeps the result true until the commit.
 */
final class UnsealGuard {
    private static final String CAUSE = " would replace a secret with plain text. ";

    /** A value regardless of its position in a list. */
    private record Element(long list, JsonNode value) {
        static Element of(EntryLeaf leaf) {
            return new Element(leaf.nameWithoutIndexes(), JsonEquality.withoutScale(leaf.value()));
        }
    }

    private UnsealGuard() {}

    static boolean concerns(List<ConfigChange> changes) {
        return !writesByLayer(changes).isEmpty();
    }

    static void check(StateSnapshot read, List<ConfigChange> changes) {
        check(
                read,
                changes,
                0,
                path -> RefusedChange.doubtful(Doubt.WOULD_UNSEAL, path, path + CAUSE + "Seal the new value."));
    }

    /** Protects only the secrets that are newer than the checked revision. */
    static void checkReviewed(StateSnapshot read, List<ConfigChange> changes, long checkedRevision) {
        String advice = "The secret is newer than the review, so request a new review.";
        check(
                read,
                changes,
                checkedRevision,
                path -> new RefusedChange(new ChangeRefusal.NewerSecret(path, path + CAUSE + advice)));
    }

    private static void check(
            StateSnapshot read, List<ConfigChange> changes, long since, Function<String, RefusedChange> refusal) {
        writesByLayer(changes).forEach((layer, writes) -> {
            Map<String, Bytes> stable = new HashMap<>();
            Map<String, Bytes> staged = new HashMap<>();
            var related = new RelatedEntries(writes.keySet());
            Predicate<Key> isRelated = path -> related.includes(path.toString().substring(layer.length()));
            StoredSecret.forEach(read.view(), KeyRange.prefix(Bytes.utf8(layer)), isRelated, secret -> {
                if (secret.revision() > since) {
                    (secret.isStaged() ? staged : stable)
                            .put(secret.path().toString().substring(layer.length()), secret.json());
                }
            });
            firstUnsealed(stable, writes)
                    .or(() -> firstUnsealed(staged, writes))
                    .ifPresent(entry -> {
                        throw refusal.apply(layer + entry);
                    });
            requireNoStagedPlainText(read, layer, writes);
        });
    }

    /** Nothing checks a roll-out when it finishes, so a secret must wait for one that has plain text under another spelling of its name. */
    private static void requireNoStagedPlainText(StateSnapshot read, String layer, Map<String, Bytes> writes) {
        Map<String, Bytes> secrets = new HashMap<>(writes);
        secrets.values().removeIf(json -> !SealedText.occursIn(json));
        if (secrets.isEmpty()) {
            return;
        }
        for (long id : Rollouts.underWay(read.view())) {
            Map<String, Bytes> staged = new TreeMap<>();
            for (Key path : Rollouts.find(read.view(), id).orElseThrow().paths()) {
                if (path.toString().startsWith(layer)) {
                    Rollouts.stagedValue(read.view(), path, read.revision())
                            .ifPresent(json -> staged.put(path.toString().substring(layer.length()), json));
                }
            }
            staged.keySet().removeAll(writes.keySet()); // the state machine refuses the same spelling
            firstUnsealed(secrets, staged).ifPresent(entry -> {
                throw RefusedChange.foreseen(new Outcome.InRollout(Key.of(layer + entry), id), read);
            });
        }
    }

    private static Map<String, Map<String, Bytes>> writesByLayer(List<ConfigChange> changes) {
        Map<String, Map<String, Bytes>> writesByLayer = new TreeMap<>();
        for (ConfigChange change : changes) {
            LayerPath.split(change.path()).ifPresent(path -> change.json().ifPresent(json -> writesByLayer
                    .computeIfAbsent(path.layer(), absent -> new TreeMap<>())
                    .put(path.entry(), json)));
        }
        return writesByLayer;
    }

    /**
     * Finds a written entry that replaces a secret with plain text. Both maps have paths that are relative to the same layer.
     *
     * @param stored the entries that contain secrets
     */
    static Optional<String> firstUnsealed(Map<String, Bytes> stored, Map<String, Bytes> writes) {
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Set<Element> existing = leaves(stored).map(Element::of).collect(Collectors.toSet());
        Set<Element> kept =
                leaves(writes).filter(EntryLeaf::isSealed).map(Element::of).collect(Collectors.toSet());
        // A secret that only moves within its list frees its former position.
        Set<Long> protectedNames = leaves(stored)
                .filter(leaf -> leaf.isSealed()
                        && (leaf.name() == leaf.nameWithoutIndexes() || !kept.contains(Element.of(leaf))))
                .map(EntryLeaf::name)
                .collect(Collectors.toSet());
        Set<Long> storedNames = leaves(stored).map(EntryLeaf::name).collect(Collectors.toSet());
        for (Map.Entry<String, Bytes> write : writes.entrySet()) {
            // If an entry loses its last secret and gains a new name, the secret was probably renamed or restructured.
            boolean losesSecrets = stored.containsKey(write.getKey()) && !SealedText.occursIn(write.getValue());
            if (leaves(write)
                    .filter(leaf -> !leaf.isSealed() && !existing.contains(Element.of(leaf)))
                    .anyMatch(leaf -> protectedNames.contains(leaf.name())
                            || losesSecrets && !storedNames.contains(leaf.name()))) {
                return Optional.of(write.getKey());
            }
        }
        return Optional.empty();
    }

    private static Stream<EntryLeaf> leaves(Map<String, Bytes> entries) {
        return entries.entrySet().stream().flatMap(UnsealGuard::leaves);
    }

    private static Stream<EntryLeaf> leaves(Map.Entry<String, Bytes> entry) {
        return EntryLeaf.of(entry.getKey(), StrictJson.stored(entry.getValue())).stream();
    }
}
