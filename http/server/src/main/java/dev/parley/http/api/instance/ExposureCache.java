package dev.parley.http.api.instance;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.coordination.config.fleet.InstanceIdentity;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.RolloutExposure;
import dev.parley.http.api.read.OpenRead;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.PathTrail;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Remembers what {@link RolloutExposure} has worked out, because a stage makes every instance of a target ask the same at once. Thread-safe. */
public final class ExposureCache {
    /** Roughly what a cache entry takes besides its strings, and what each string or stage takes. */
    private static final int ENTRY_BYTES = 256;

    private static final int PART_BYTES = 96;

    private record Layers(UUID store, long revision, List<String> prefixes) {}

    private record Question(Layers layers, ProgramScope scope, long rollout, Set<Long> withheld) {}

    private final Cache<Layers, List<PathTrail.Passage>> passages = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MemoryBudget.MERGED_LAYERS.bytes() / 16)
            .weigher((Layers layers, List<PathTrail.Passage> found) -> ENTRY_BYTES
                    + PART_BYTES
                            * (layers.prefixes().size()
                                    + found.stream()
                                            .mapToInt(passage -> passage.steps().size())
                                            .sum()))
            .build();

    private final Cache<Question, ProgramScope.Reach> reaches = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MemoryBudget.MERGED_LAYERS.bytes() / 16)
            .weigher((Question question, ProgramScope.Reach reach) -> ENTRY_BYTES
                    + question.scope().uses().length()
                    + PART_BYTES
                            * (question.layers().prefixes().size()
                                    + question.scope().overrides().size()
                                    + question.withheld().size()))
            .build();

    RolloutExposure of(OpenRead read, InstanceIdentity instance) {
        long revision = Math.min(read.revision(), read.view().configUnchangedSince());
        var layers = new Layers(read.view().store(), revision, instance.layers());
        return RolloutExposure.of(read.view(), read.revision(), instance, new RolloutExposure.Memo() {
            @Override
            public List<PathTrail.Passage> passages(Supplier<List<PathTrail.Passage>> compute) {
                return cached(passages, layers, compute);
            }

            @Override
            public ProgramScope.Reach reach(long rollout, Set<Long> withheld, Supplier<ProgramScope.Reach> compute) {
                return cached(reaches, new Question(layers, instance.scope(), rollout, withheld), compute);
            }
        });
    }

    private static <K, V> V cached(Cache<K, V> cache, K key, Supplier<V> compute) {
        V value = cache.getIfPresent(key);
        if (value == null) {
            value = compute.get();
            cache.put(key, value);
        }
        return value;
    }
}
