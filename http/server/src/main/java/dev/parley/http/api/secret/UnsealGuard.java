package dev.parley.http.api.secret;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.StoredSecret;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.appconfig.EntryLeaf;
import dev.parley.http.message.JsonReader;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a change that puts plain text in place of a secret, unless the request insists. Such text is either a placeholder that would
 * break the application, or a new password that would stay in the history. The receiving node makes this check, so it covers every client.
 */
public final class UnsealGuard {
    public static final String PARAMETER = "unseal";

    /** A value regardless of its position in a list. */
    private record Element(long list, JsonNode value) {
        static Element of(EntryLeaf leaf) {
            return new Element(leaf.nameWithoutIndexes(), leaf.value());
        }
    }

    private UnsealGuard() {}

    /** @throws Problem if a change would replace a secret with plain text */
    public static void check(ApiRequest request, List<ConfigChange> changes, Duration timeout) {
        Map<String, Map<String, Bytes>> writesByLayer = new TreeMap<>();
        for (ConfigChange change : changes) {
            String path = change.path().toString();
            SealedText.layerOf(path).ifPresent(layer -> change.json().ifPresent(json -> writesByLayer
                    .computeIfAbsent(layer, absent -> new TreeMap<>())
                    .put(path.substring(layer.length()), json)));
        }
        if (request.someParams(List.of(PARAMETER)).flag(PARAMETER) || writesByLayer.isEmpty()) {
            return;
        }
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            if (WriteHeaders.of(request).isAnswered(request.caller(), read.view())) {
                return; // A repeated request gets its first response, even if the path was sealed since.
            }
            writesByLayer.forEach((layer, writes) -> firstUnsealed(secretsOf(read, layer), writes)
                    .ifPresent(entry -> {
                        throw Problem.of(
                                        ProblemType.WOULD_UNSEAL,
                                        layer + entry + " would replace a secret with plain text. Seal the new"
                                                + " value, or use unseal=true to store it unencrypted.")
                                .with(json -> json.name("path").text(layer + entry));
                    }));
        }
    }

    private static Map<String, Bytes> secretsOf(OpenRead read, String layer) {
        Map<String, Bytes> secrets = new HashMap<>();
        StoredSecret.forEach(
                read.view(),
                KeyRange.prefix(Bytes.utf8(layer)),
                secret -> secrets.putIfAbsent(secret.path().toString().substring(layer.length()), secret.json()));
        return secrets;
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
        return EntryLeaf.of(entry.getKey(), JsonReader.stored(entry.getValue())).stream();
    }
}
