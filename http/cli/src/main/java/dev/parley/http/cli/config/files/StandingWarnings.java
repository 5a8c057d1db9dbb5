package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.DeliveryCheck;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.ControlCharacters;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Checks the stored layers for a plan without changes. Such a plan has no dry run, which would warn of clashes and undeliverable values. */
final class StandingWarnings {
    private final StoredEntries stored;
    private final Map<String, Set<String>> profilesByApplication = new HashMap<>();
    private final Set<String> problems = new HashSet<>();
    private final Consumer<String> warnings;

    /** @param readable the prefixes of the stored layers that the user may read */
    StandingWarnings(StoredEntries stored, List<String> readable, Consumer<String> warnings) {
        this.stored = stored;
        this.warnings = warning -> warnings.accept(ControlCharacters.escape(warning));
        readable.forEach(prefix -> profilesOf(LayerNames.applicationOf(prefix)).add(LayerNames.profileOf(prefix)));
    }

    private Set<String> profilesOf(String application) {
        return profilesByApplication.computeIfAbsent(application, absent -> new HashSet<>());
    }

    void check(String application) {
        Set<String> profiles = new TreeSet<>(profilesOf(application));
        profiles.addAll(profilesOf(LayerNames.SHARED));
        profiles.remove(LayerNames.BASE);
        profiles.add(LayerNames.DEFAULT);
        for (String profile : profiles) {
            DeliveryCheck delivery = delivery(application, profile);
            for (String problem : delivery.problems()) {
                if (problems.add(problem)) {
                    warnings.accept(PlanEffect.undeliverable(application, profile, problem));
                }
            }
            delivery.warnings().forEach(warnings);
        }
    }

    private DeliveryCheck delivery(String application, String profile) {
        List<ConfigLayer> layers = LayerNames.prefixes(List.of(application), List.of(profile)).stream()
                .filter(prefix -> profilesOf(LayerNames.applicationOf(prefix)).contains(LayerNames.profileOf(prefix)))
                .map(this::layer)
                .toList();
        try {
            return DeliveryCheck.of(MergedConfig.of(layers));
        } catch (UnrepresentableConfig tooLarge) {
            return new DeliveryCheck(List.of(tooLarge.sentence()), List.of());
        }
    }

    private ConfigLayer layer(String prefix) {
        Map<String, Bytes> entries = new TreeMap<>();
        stored.below(prefix).forEach((path, value) -> entries.put(path, Bytes.utf8(value.toString())));
        return new ConfigLayer(prefix, entries);
    }
}
