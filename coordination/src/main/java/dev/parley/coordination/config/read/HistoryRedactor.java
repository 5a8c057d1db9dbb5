package dev.parley.coordination.config.read;

import dev.parley.coordination.config.layer.EntryLeaf;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.config.ArchivedHistory;
import dev.parley.store.config.ConfigHistoryItem;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.Version;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ConfigEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Withholds the earlier plain versions of a secret from a caller who may not open the secrets of its layer.
 *
 * <p>A scalar is withheld if its {@linkplain EntryLeaf name} was sealed at a later revision. A version without any secret is withheld
 * entirely if its path was sealed later, because the secret may have been renamed. The archive of the configuration supplies these facts,
 * so neither compaction nor deleting the secret reveals the old versions again. Current values are never withheld.
 *
 * <p>An instance serves one request, on one thread at a time.
 */
public final class HistoryRedactor {
    private static final StringNode WITHHELD = StringNode.valueOf(SealedText.WITHHELD);

    private final Predicate<Need> may;
    private final Map<String, LayerSeals> sealsByLayer = new HashMap<>();

    public HistoryRedactor(Predicate<Need> may) {
        this.may = may;
    }

    /** The permission to open the secrets of a layer. */
    public static Need toOpen(String layer) {
        return Need.of(Verb.READ, AccessKind.SECRET, KeyRange.prefix(Bytes.utf8(layer)));
    }

    /** Returns the snapshot with its configuration entries redacted. */
    public StateSnapshot redact(StateSnapshot read) {
        return read.isHistorical() ? read.at(read.revision(), redact(read.view(), read.entries())) : read;
    }

    /** @param entries the state itself, or its archive */
    public MapView redact(StateView state, MapView entries) {
        return new RedactedView(this, state, entries);
    }

    /** Returns a version of a configuration entry as the caller may see it. */
    public Version.Live redact(StateView state, Key path, Version.Live version) {
        ConfigEntry entry = ConfigEntry.of(version);
        Bytes json = redact(state, path, version.modRevision(), entry.json());
        return json.equals(entry.json())
                ? version
                : new Version.Live(
                        version.createRevision(),
                        version.modRevision(),
                        version.version(),
                        version.lease(),
                        version.contentType(),
                        new ConfigEntry(entry.proposal(), entry.node(), entry.comment(), json).encode());
    }

    /** @param revision at which the value was written or staged */
    public Bytes redact(StateView state, Key path, long revision, Bytes json) {
        String layer = LayerPath.split(path).map(LayerPath::layer).orElse("");
        if (layer.isEmpty() || may.test(toOpen(layer)) || isCurrent(state, path, revision, json)) {
            return json;
        }
        LayerSeals seals = sealsByLayer.computeIfAbsent(layer, LayerSeals::new);
        seals.catchUp(state);
        return seals.redact(path, revision, json);
    }

    private static boolean isCurrent(StateView state, Key path, long revision, Bytes json) {
        // Looking through a client's view would record that client as a reader of a running roll-out.
        MapView stable = StateSnapshot.withoutClient(state);
        return stable.liveAt(Keyspace.CONFIG, path, state.position().revision())
                .filter(live -> live.modRevision() <= revision
                        && ConfigEntry.of(live).json().equals(json))
                .isPresent();
    }

    /** The last revision at which each path and each name of one layer was written with a secret. */
    private static final class LayerSeals {
        private final String layer;
        private final Map<Key, Long> byPath = new HashMap<>();
        private final Map<Long, Long> byName = new HashMap<>();
        private long readUpTo;

        LayerSeals(String layer) {
            this.layer = layer;
        }

        void catchUp(StateView state) {
            if (state.position().revision() > readUpTo) {
                ArchivedHistory.visit(state, KeyRange.prefix(Bytes.utf8(layer)), Long.MAX_VALUE, items -> {
                    items.forEach(this::add);
                    return items.getFirst().revision() > readUpTo;
                });
                readUpTo = state.position().revision();
            }
        }

        private void add(ConfigHistoryItem item) {
            if (item instanceof ConfigHistoryItem.Write write && write.version() instanceof Version.Live live) {
                Bytes json = ConfigEntry.of(live).json();
                if (SealedText.occursIn(json)) {
                    byPath.merge(item.path(), item.revision(), Math::max);
                    EntryLeaf.of(entryOf(item.path()), StrictJson.stored(json)).stream()
                            .filter(EntryLeaf::isSealed)
                            .forEach(leaf -> byName.merge(leaf.name(), item.revision(), Math::max));
                }
            }
        }

        Bytes redact(Key path, long revision, Bytes json) {
            if (byPath.isEmpty()) {
                return json;
            }
            JsonNode value = StrictJson.stored(json);
            boolean withholdsAll = byPath.getOrDefault(path, 0L) > revision && !SealedText.occursIn(value);
            JsonNode redacted = EntryLeaf.replace(
                    entryOf(path),
                    value,
                    leaf -> withholdsAll || !leaf.isSealed() && byName.getOrDefault(leaf.name(), 0L) > revision
                            ? WITHHELD
                            : leaf.value());
            return redacted.equals(value) ? json : Bytes.utf8(redacted.toString());
        }

        private String entryOf(Key path) {
            return path.toString().substring(layer.length());
        }
    }

    private record RedactedView(HistoryRedactor redactor, StateView state, MapView source) implements ReadThrough {
        @Override
        public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
            return source.at(keyspace, key, revision)
                    .map(version -> version instanceof Version.Live live ? redact(keyspace, key, live) : version);
        }

        @Override
        public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, MapView.Visitor visitor) {
            source.scan(
                    keyspace, range, revision, reverse, (key, live) -> visitor.visit(key, redact(keyspace, key, live)));
        }

        private Version.Live redact(Keyspace keyspace, Key key, Version.Live live) {
            return keyspace == Keyspace.CONFIG ? redactor.redact(state, key, live) : live;
        }
    }
}
