package dev.parley.coordination.config.layer;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The services and environments of some layers. For reads and writes alike, it finds the one for which an unknown name is a
 * {@link NearMiss}. Each search takes a predicate that selects, by their prefixes, the layers whose names it may suggest.
 */
public final class SimilarNames {
    private final ImmutableSetMultimap<String, String> byService;
    private final List<NearMiss> services;
    private final Map<String, NearMiss> environments;

    /** Caches {@link #isConfusableEnvironment}, because many instances start with the same empty environment, such as {@code kubernetes}. */
    private final LoadingCache<String, Boolean> confusable =
            CacheBuilder.newBuilder().maximumSize(256).build(CacheLoader.from(this::resemblesOtherEnvironment));

    /** @param layers the environments of each service */
    public SimilarNames(SetMultimap<String, String> layers) {
        byService = ImmutableSetMultimap.copyOf(layers);
        services = byService.keySet().stream().sorted().map(NearMiss::of).toList();
        environments = Maps.toMap(byService.inverse().keySet().stream().sorted().toList(), NearMiss::of);
    }

    public static SimilarNames ofLayers(Collection<String> prefixes) {
        return new SimilarNames(prefixes.stream()
                .collect(
                        ImmutableSetMultimap.toImmutableSetMultimap(LayerNames::applicationOf, LayerNames::profileOf)));
    }

    public ImmutableSetMultimap<String, String> byService() {
        return byService;
    }

    public boolean hasService(String service) {
        return service.equals(LayerNames.SHARED) || byService.containsKey(service);
    }

    /** Whether any service has the environment. */
    public boolean hasEnvironment(String environment) {
        return LayerNames.isBuiltIn(environment) || byService.inverse().containsKey(environment);
    }

    /** Whether the name resembles another known environment. If not, the slower searches for the meant environment find nothing. */
    public boolean isConfusableEnvironment(String environment) {
        return confusable.getUnchecked(environment);
    }

    private boolean resemblesOtherEnvironment(String environment) {
        return resembling(environment, environments.values()).anyMatch(known -> !known.equals(environment));
    }

    public Optional<String> serviceMeantBy(String service, Predicate<String> isCandidate) {
        if (hasService(service)) {
            return Optional.empty();
        }
        return resembling(service, services)
                .filter(known -> byService.get(known).stream()
                        .anyMatch(environment -> isCandidate.test(LayerNames.prefix(known, environment))))
                .findFirst();
    }

    /**
     * Searches the environments of some services. One team may say {@code prod} and another {@code production}, so the name can be a mistake
     * here even if other services have it.
     */
    public Optional<String> ownEnvironmentMeantBy(
            Collection<String> owners, String environment, Predicate<String> isCandidate) {
        if (LayerNames.isBuiltIn(environment)
                || byService.containsEntry(LayerNames.SHARED, environment)
                || owners.stream().anyMatch(owner -> byService.containsEntry(owner, environment))) {
            return Optional.empty();
        }
        List<NearMiss> own = owners.stream()
                .flatMap(owner -> byService.get(owner).stream())
                .distinct()
                .sorted()
                .map(known -> Objects.requireNonNull(environments.get(known)))
                .toList();
        return resembling(environment, own)
                .filter(known -> owners.stream()
                        .anyMatch(owner -> byService.containsEntry(owner, known)
                                && isCandidate.test(LayerNames.prefix(owner, known))))
                .findFirst();
    }

    /** Searches the environments of all services, unless one of them has this environment. */
    public Optional<String> anyEnvironmentMeantBy(String environment, Predicate<String> isCandidate) {
        if (hasEnvironment(environment)) {
            return Optional.empty();
        }
        return resembling(environment, environments.values())
                .filter(known -> byService.inverse().get(known).stream()
                        .anyMatch(service -> isCandidate.test(LayerNames.prefix(service, known))))
                .findFirst();
    }

    private static Stream<String> resembling(String name, Collection<NearMiss> known) {
        return known.stream().filter(NearMiss.of(name)::resembles).map(NearMiss::name);
    }
}
