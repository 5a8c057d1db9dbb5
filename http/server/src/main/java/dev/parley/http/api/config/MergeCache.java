package dev.parley.http.api.config;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.coordination.config.read.LayerHashes;
import dev.parley.coordination.config.read.LayerReader;
import dev.parley.http.api.read.OpenRead;
import dev.parley.store.access.Need;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * Remembers recent merges, because a change makes every instance of an application read the same layers at the same moment. Thread-safe.
 *
 * <p>At one revision, clients can differ only in the paths that roll-outs have touched. Each read therefore looks up just those paths,
 * and shares the merge with all clients that see the same versions of them. Permissions
 * are checked for each read.
 */
public final class MergeCache {
    /** Roughly what a cache entry takes besides its keys and values, and what each of those takes besides its bytes. */
    private static final int OVERHEAD_BYTES = 256;

    private static final long MERGES_BYTES_MAX = MemoryBudget.MERGED_LAYERS.bytes() / 4 * 3;

    private record Layers(UUID store, long revision, List<Bytes> prefixes) {
        long heapBytes() {
            return OVERHEAD_BYTES * (1L + prefixes.size());
        }
    }

    /** @param rolledOut the client's version of each path that a roll-out has touched */
    private record ClientLayers(Layers layers, List<Optional<Version.Live>> rolledOut) {
        long heapBytes() {
            return layers.heapBytes()
                    + rolledOut.stream()
                            .mapToLong(version -> OVERHEAD_BYTES
                                    + version.map(live -> live.value().size()).orElse(0))
                            .sum();
        }
    }

    /**
     * @param layers may carry another revision than the read, see {@link ApplicationLayers#at}
     * @param digest the {@code ETag} of the layers
     * @param needs the permissions to read the layers; waiting clients remember them, and so share these objects
     * @param toOpen the permissions to open the layers that have sealed values
     * @param layerHashes one for each of the requested prefixes; 0 for a layer without entries
     */
    public record Result(
            ApplicationLayers layers,
            String digest,
            List<Need> needs,
            List<Need> toOpen,
            List<Integer> layerHashes,
            long heapBytes) {}

    private final Cache<Layers, List<Key>> rolledOutPaths = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MemoryBudget.MERGED_LAYERS.bytes() / 8)
            .weigher((Layers layers, List<Key> paths) -> Ints.saturatedCast(layers.heapBytes()
                    + paths.stream()
                            .mapToLong(path -> OVERHEAD_BYTES + path.bytes().size())
                            .sum()))
            .build();

    private final Cache<ClientLayers, Result> merges = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MERGES_BYTES_MAX)
            .weigher(
                    (ClientLayers layers, Result result) -> Ints.saturatedCast(layers.heapBytes() + result.heapBytes()))
            .build();

    /** Merges that outweigh the whole cache. A fleet must still share them, and the collector takes them back if memory is short. */
    private final Cache<ClientLayers, Result> oversized = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumSize(2)
            .softValues()
            .build();

    /** As {@link LayerReader#merge}. */
    public Result merge(OpenRead read, List<Bytes> prefixes, LongConsumer reserveHeap) {
        if (read.isFromArchive()) {
            return mergeNow(read, prefixes, reserveHeap);
        }
        // Every write of a key raises the store's revision, so a busy store would never hit the cache by that revision.
        long revision = Math.min(read.revision(), read.view().configUnchangedSince());
        var layers = new Layers(read.view().store(), revision, prefixes);
        var key = new ClientLayers(
                layers,
                rolledOutPaths(read, layers).stream()
                        .map(path -> read.get(Keyspace.CONFIG, path))
                        .toList());
        return find(key).orElseGet(() -> mergeAndKeep(read, key, reserveHeap));
    }

    private Optional<Result> find(ClientLayers key) {
        return Optional.ofNullable(merges.getIfPresent(key)).or(() -> Optional.ofNullable(oversized.getIfPresent(key)));
    }

    /** Stops a merge whose result another request has made meanwhile. */
    private static final class AlreadyMerged extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Result result;

        AlreadyMerged(Result result) {
            super(null, null, false, false);
            this.result = result;
        }
    }

    /** Many polls miss the cache together and then wait for turns to read the layers, so each looks again before it merges them. */
    private Result mergeAndKeep(OpenRead read, ClientLayers key, LongConsumer reserveHeap) {
        try {
            Result result = mergeNow(read, key.layers().prefixes(), bytes -> {
                find(key).ifPresent(known -> {
                    throw new AlreadyMerged(known);
                });
                reserveHeap.accept(bytes);
            });
            (key.heapBytes() + result.heapBytes() > MERGES_BYTES_MAX ? oversized : merges).put(key, result);
            return result;
        } catch (AlreadyMerged other) {
            return other.result;
        }
    }

    private List<Key> rolledOutPaths(OpenRead read, Layers layers) {
        List<Key> known = rolledOutPaths.getIfPresent(layers);
        if (known != null) {
            return known;
        }
        List<Key> paths = new ArrayList<>();
        for (Bytes prefix : layers.prefixes()) {
            read.scan(Keyspace.CONFIG_TRAIL, KeyRange.prefix(prefix), false, (path, trail) -> paths.add(path));
        }
        rolledOutPaths.put(layers, paths);
        return paths;
    }

    /** Merges without the cache. */
    static Result mergeNow(OpenRead read, List<Bytes> prefixes, LongConsumer reserveHeap) {
        LayerReader.Merged merged = ConfigReads.bounded(read, () -> LayerReader.merge(read, prefixes, reserveHeap));
        List<Need> toOpen = LayerAccess.toOpen(merged.layers());
        var layers = new ApplicationLayers(new LayerStack(read.revision(), merged.layers()), merged.config());
        // Layers with secrets are kept twice: sealed and opened.
        long heapBytes = merged.heapBytes() * (toOpen.isEmpty() ? 1 : 2);
        return new Result(
                layers,
                LayerHashes.digest(merged),
                LayerAccess.toRead(merged.layers()),
                toOpen,
                LayerHashes.ofEach(prefixes, merged),
                heapBytes);
    }
}
