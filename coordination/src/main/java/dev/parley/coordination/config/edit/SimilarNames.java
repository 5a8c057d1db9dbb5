package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NearMiss;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the existing service or environment for which the name of a new layer is a {@link NearMiss}. Layers are given by their prefixes. */
final class SimilarNames {
    /** One team may say {@code prod} and another {@code production}, so these are mistakes only within a service. */
    private static final Set<String> USUAL_ENVIRONMENTS = Set.of(
            "prod", "production", "prd", "dev", "development", "develop", "stage", "staging", "stg", "test", "testing");

    private final List<String> existing;
    private final List<String> candidates;

    /** @param vacated the existing layers that the change empties; a rename that corrects a name must not suggest the old one */
    SimilarNames(Collection<String> existing, Set<String> vacated) {
        this.existing = List.copyOf(existing);
        this.candidates =
                existing.stream().filter(layer -> !vacated.contains(layer)).toList();
    }

    Optional<String> serviceMeantBy(String created) {
        String service = LayerNames.applicationOf(created);
        boolean isKnown = service.equals(LayerNames.SHARED)
                || existing.stream().map(LayerNames::applicationOf).anyMatch(service::equals);
        return isKnown
                ? Optional.empty()
                : resembling(service, candidates.stream().map(LayerNames::applicationOf));
    }

    Optional<String> environmentMeantBy(String created) {
        String service = LayerNames.applicationOf(created);
        String environment = LayerNames.profileOf(created);
        Predicate<String> isOwn = layer -> service.equals(LayerNames.SHARED)
                || LayerNames.applicationOf(layer).equals(service);
        List<String> namesakes = existing.stream()
                .filter(layer -> LayerNames.profileOf(layer).equals(environment))
                .toList();
        if (Set.of(LayerNames.BASE, LayerNames.DEFAULT).contains(environment)
                || namesakes.stream().anyMatch(isOwn.or(LayerNames.prefix(LayerNames.SHARED, environment)::equals))) {
            return Optional.empty();
        }
        boolean isUnheardOf = namesakes.isEmpty() && !USUAL_ENVIRONMENTS.contains(environment);
        return resembling(environment, candidates.stream().filter(isOwn).map(LayerNames::profileOf))
                .or(() -> isUnheardOf
                        ? resembling(environment, candidates.stream().map(LayerNames::profileOf))
                        : Optional.empty());
    }

    private static Optional<String> resembling(String name, Stream<String> known) {
        NearMiss given = NearMiss.of(name);
        return known.distinct()
                .filter(other -> given.resembles(NearMiss.of(other)))
                .findFirst();
    }

    /** The likeliest layers whose creation would make this one a near miss. All of them cannot be listed. */
    static Stream<String> rivalsOf(String created) {
        String environment = LayerNames.profileOf(created);
        NearMiss given = NearMiss.of(environment);
        Stream<String> swaps = IntStream.range(1, USUAL_ENVIRONMENTS.contains(environment) ? environment.length() : 0)
                .mapToObj(at -> environment.substring(0, at - 1)
                        + environment.charAt(at)
                        + environment.charAt(at - 1)
                        + environment.substring(at + 1));
        return Stream.concat(USUAL_ENVIRONMENTS.stream(), swaps)
                .filter(other -> !other.equals(environment) && given.resembles(NearMiss.of(other)))
                .map(other -> LayerNames.prefix(LayerNames.applicationOf(created), other));
    }
}
