package dev.parley.coordination.config.read;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.parley.coordination.config.layer.Declarations;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.SimilarNames;
import dev.parley.coordination.config.layer.StoredLayers;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ApplicationSchemas;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/**
 * The environments of each service, for all layers that have stable entries or are declared. The result is kept, and only the services that
 * have changed since are listed again, because many instances start with an empty environment such as {@code kubernetes}. Thread-safe.
 */
final class LayerCatalog {
    /** @param layers empty if there are too many */
    private record Listing(UUID store, long revision, Optional<SimilarNames> layers) {}

    /** The instances that start together after a change share one update. */
    private final ReentrantLock updateLock = new ReentrantLock();

    private volatile SoftReference<Listing> latest = new SoftReference<>(null);

    /** The layers of this state or of a later one; empty if there are too many. */
    Optional<SimilarNames> of(StateView view) {
        return known(view)
                .filter(listing -> isUsable(listing, view))
                .orElseGet(() -> Turns.exempt(() -> refresh(view)))
                .layers();
    }

    private Optional<Listing> known(StateView view) {
        return Optional.ofNullable(latest.get())
                .filter(listing -> listing.store().equals(view.store()));
    }

    private Listing refresh(StateView view) {
        updateLock.lock();
        try {
            Optional<Listing> known = known(view);
            if (known.filter(listing -> isUsable(listing, view)).isPresent()) {
                return known.get();
            }
            Optional<SimilarNames> layers = known.flatMap(Listing::layers).isPresent()
                    ? update(view, known.get().layers().get(), known.get().revision())
                    : list(view, List.of(KeyRange.ALL)).map(SimilarNames::new);
            var listing = new Listing(view.store(), view.position().revision(), layers);
            latest = new SoftReference<>(listing);
            return listing;
        } finally {
            updateLock.unlock();
        }
    }

    /** A listing that has failed is repeated so rarely that it costs one seek for each revision. */
    private static boolean isUsable(Listing listing, StateView view) {
        long grace = listing.layers().isPresent() ? 0 : StoredLayers.SEEKS_MAX;
        return listing.revision() + grace >= view.stableConfigUnchangedSince();
    }

    private static Optional<SimilarNames> update(StateView view, SimilarNames former, long revision) {
        List<String> changed = ApplicationSchemas.changedAfter(view, revision);
        return list(view, changed.stream().map(service -> range(service + "/")).toList())
                .flatMap(layers -> {
                    if (changed.stream().allMatch(service -> layers.get(service)
                            .equals(former.byService().get(service)))) {
                        return Optional.of(former);
                    }
                    SetMultimap<String, String> all = HashMultimap.create(former.byService());
                    changed.forEach(all::removeAll);
                    all.putAll(layers);
                    return all.size() > StoredLayers.SEEKS_MAX ? Optional.empty() : Optional.of(new SimilarNames(all));
                });
    }

    private static Optional<SetMultimap<String, String>> list(StateView view, List<KeyRange> ranges) {
        SetMultimap<String, String> layers = HashMultimap.create();
        BiConsumer<KeyRange, MapView.Visitor> scan = (part, visitor) ->
                view.scan(Keyspace.CONFIG, part, view.position().revision(), false, visitor);
        for (KeyRange range : ranges) {
            Optional<List<String>> prefixes = StoredLayers.list(
                    range, scan, prefix -> LayerNames.isLayer(prefix) || Declarations.isPrefix(prefix));
            for (String prefix : prefixes.orElse(List.of())) {
                String service = LayerNames.applicationOf(prefix);
                if (Declarations.isPrefix(prefix)) {
                    scan.accept(range(prefix), (path, entry) -> {
                        Declarations.environmentOf(path.toString()).ifPresent(name -> layers.put(service, name));
                        return layers.size() <= StoredLayers.SEEKS_MAX;
                    });
                } else {
                    layers.put(service, LayerNames.profileOf(prefix));
                }
            }
            if (prefixes.isEmpty() || layers.size() > StoredLayers.SEEKS_MAX) {
                return Optional.empty();
            }
        }
        return Optional.of(layers);
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Bytes.utf8(prefix));
    }
}
