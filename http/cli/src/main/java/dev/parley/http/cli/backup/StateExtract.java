package dev.parley.http.cli.backup;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.api.kv.BulkLine;
import dev.parley.http.cli.kv.LeasedKeys;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/**
 * The keys or the configuration below a prefix at one revision, in the forms that {@code kv load} and {@code config apply} read.
 *
 * @param changedAfter leaves out what has not changed since this revision; 0 leaves out nothing
 * @param omissions told of the deletions that the output lacks
 */
record StateExtract(MapView state, String prefix, long revision, long changedAfter, Consumer<String> omissions) {

    private static final int CHUNK_BYTES = 64 << 10;

    /** Returns the number of lines. */
    long writeKeys(Consumer<byte[]> out, LeasedKeys leased) {
        var json = new JsonWriter(CHUNK_BYTES);
        var lines = new AtomicLong();
        Runnable endLine = () -> {
            lines.incrementAndGet();
            if (json.size() >= CHUNK_BYTES) {
                out.accept(json.toBytes());
                json.clear();
            }
        };
        forEachWritten(Keyspace.KV, (key, version) -> {
            if (leased.admit(version.lease() != LeaseId.NONE)) {
                BulkLine.write(json, key, version, false);
                endLine.run();
            }
        });
        forEachDeleted(Keyspace.KV, key -> {
            BulkLine.writeDelete(json, key);
            endLine.run();
        });
        if (json.size() > 0) {
            out.accept(json.toBytes());
        }
        return lines.get();
    }

    /** Returns a tree whose paths are relative to the prefix. Values keep their stored text. */
    ObjectNode configuration(Consumer<String> warnings) {
        ObjectNode root = Endpoint.JSON.createObjectNode();
        configurationInOrder().forEach((path, version) -> {
            String relative = path.toString().substring(prefix.length());
            List<String> keys = PropertyNames.keys(relative);
            ObjectNode parent = root;
            for (String key : keys.subList(0, keys.size() - 1)) {
                parent = parent.withObjectProperty(key);
            }
            String value = ConfigEntry.of(version).json().utf8().strip();
            parent.putRawValue(keys.getLast(), new RawValue(value));

            String applied = keys.stream().map(PropertyNames::escape).collect(Collectors.joining("/"));
            if (!applied.equals(relative) && !LayerPath.isKeyOrder(path)) {
                warnings.accept("config apply will store " + path + " as " + prefix + applied);
            }
            if (value.startsWith("{") && value.contains(":")) {
                warnings.accept(path
                        + " is an object; unless that entry still exists, config apply stores each member as an entry");
            }
        });
        forEachDeleted(Keyspace.CONFIG, path -> {
            if (!LayerPath.isKeyOrder(path)) {
                omissions.accept("the deletion of " + path);
            }
        });
        return root;
    }

    /**
     * The entries of each layer are in the layer's order, which {@code config apply} takes from the file again. Above the layers it does not,
     * so there the orders are extracted too.
     */
    private Map<Key, Version.Live> configurationInOrder() {
        Map<String, Map<String, Version.Live>> byLayer = new LinkedHashMap<>();
        forEachWritten(Keyspace.CONFIG, (path, version) -> {
            if (!LayerPath.isKeyOrder(path) || LayerPath.of(prefix).isEmpty()) {
                String layer = LayerPath.of(path).map(LayerPath::layer).orElse("");
                byLayer.computeIfAbsent(layer, absent -> new LinkedHashMap<>())
                        .put(path.toString().substring(layer.length()), version);
            }
        });
        Map<Key, Version.Live> entries = new LinkedHashMap<>();
        byLayer.forEach((layer, versions) -> {
            KeyOrder order = state.liveAt(Keyspace.CONFIG, Key.of(layer + KeyOrder.ENTRY), revision)
                    .filter(live -> !layer.isEmpty())
                    .map(live -> new KeyOrder(ConfigEntry.of(live).json()))
                    .orElse(KeyOrder.NONE);
            order.sorted(versions.keySet())
                    .forEach(entry -> entries.put(Key.of(layer + entry), Objects.requireNonNull(versions.get(entry))));
        });
        return entries;
    }

    private void forEachWritten(Keyspace keyspace, BiConsumer<Key, Version.Live> action) {
        state.scan(keyspace, range(), revision, false, (key, version) -> {
            if (version.modRevision() > changedAfter) {
                action.accept(key, version);
            }
            return true;
        });
    }

    private void forEachDeleted(Keyspace keyspace, Consumer<Key> action) {
        if (changedAfter == 0 || changedAfter >= revision) {
            return;
        }
        long compacted = ClusterState.compactionRevision(state);
        if (changedAfter < compacted) {
            omissions.accept("any deletions up to revision " + compacted + ", whose history has been compacted");
        }
        state.scan(keyspace, range(), Math.max(changedAfter, compacted), false, (key, version) -> {
            if (state.liveAt(keyspace, key, revision).isEmpty()) {
                action.accept(key);
            }
            return true;
        });
    }

    private KeyRange range() {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
