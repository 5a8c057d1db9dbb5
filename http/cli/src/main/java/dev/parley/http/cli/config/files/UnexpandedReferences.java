package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.format.EnvReference;
import dev.parley.http.cli.config.files.format.FileFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the references that {@code --expand} does not replace although the files define their names, so that a dotenv library would. A
 * warning names only the key, because what looks like a reference may be part of a password.
 */
final class UnexpandedReferences {
    private record Layer(FileLayer files, String application, String profile, Set<String> keys) {
        static Layer of(FileLayer files) {
            boolean isLayer = LayerNames.isLayer(files.prefix());
            return new Layer(
                    files,
                    isLayer ? LayerNames.applicationOf(files.prefix()) : LayerNames.SHARED,
                    isLayer ? LayerNames.profileOf(files.prefix()) : LayerNames.BASE,
                    files.values().keySet());
        }

        int rank() {
            return (profile.equals(LayerNames.BASE) ? 0 : 2) + (application.equals(LayerNames.SHARED) ? 0 : 1);
        }

        boolean isReadWith(Layer other) {
            return overlap(application, other.application, LayerNames.SHARED)
                    && overlap(profile, other.profile, LayerNames.BASE);
        }

        private static boolean overlap(String one, String other, String all) {
            return one.equals(other) || one.equals(all) || other.equals(all);
        }
    }

    private UnexpandedReferences() {}

    static Set<String> in(Collection<FileLayer> files) {
        if (files.stream().flatMap(layer -> layer.sources().stream()).noneMatch(UnexpandedReferences::isExpanded)) {
            return Set.of();
        }
        List<Layer> layers = files.stream().map(Layer::of).toList();
        Map<String, List<Layer>> layersByKey = new HashMap<>();
        layers.forEach(layer -> layer.keys().forEach(key -> layersByKey
                .computeIfAbsent(key, absent -> new ArrayList<>())
                .add(layer)));
        Set<String> warnings = new LinkedHashSet<>();
        for (Layer layer : layers) {
            layer.files().sources().stream()
                    .filter(UnexpandedReferences::isExpanded)
                    .forEach(file -> EnvReference.unexpandedIn(file.name(), file.content()).stream()
                            .filter(reference -> reference.isSetEarlier()
                                    || layersByKey.getOrDefault(reference.name(), List.of()).stream()
                                            .anyMatch(definer -> ignores(reference, layer, definer)))
                            .forEach(reference -> warnings.add(file.name() + ": " + reference.key()
                                    + " refers to a name that these files define, but --expand replaces only"
                                    + " ${NAME}, and only from an earlier line of the same file")));
        }
        return warnings;
    }

    private static boolean isExpanded(ConfigFile file) {
        return file.expandsVariables() && file.format() == FileFormat.ENV;
    }

    /**
     * Whether some service gets both the reference and the definition. {@code PORT=${PORT:-80}} does not define its own reference, and a
     * stronger layer that sets the key hides the reference.
     */
    private static boolean ignores(EnvReference reference, Layer layer, Layer definer) {
        if (!layer.isReadWith(definer)) {
            return false;
        }
        return definer.rank() == layer.rank()
                ? !reference.name().equals(reference.key())
                : definer.rank() < layer.rank() || !definer.keys().contains(reference.key());
    }
}
