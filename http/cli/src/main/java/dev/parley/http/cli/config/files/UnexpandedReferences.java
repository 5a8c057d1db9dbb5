package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.http.cli.config.files.format.EnvReference;
import dev.parley.http.cli.config.files.format.FileFormat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the references in env files that stay unexpanded although the files define their names, so that a dotenv library would replace
 * them. A refusal names only the key, because what looks like a reference may be part of a password.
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

    private final Map<String, Layer> layers = new HashMap<>();
    private final Map<String, List<Layer>> layersByKey = new HashMap<>();

    UnexpandedReferences(Collection<FileLayer> files) {
        if (files.stream()
                .flatMap(layer -> layer.sources().stream())
                .anyMatch(file -> file.format() == FileFormat.ENV)) {
            files.forEach(layer -> layers.put(layer.prefix(), Layer.of(layer)));
        }
        layers.values().forEach(layer -> layer.keys().forEach(key -> layersByKey
                .computeIfAbsent(key, absent -> new ArrayList<>())
                .add(layer)));
    }

    void check(FileChange change, FileDoubts doubts) {
        ConfigFile file = change.file();
        Layer layer = layers.get(change.prefix());
        if (layer == null || file.format() != FileFormat.ENV) {
            return;
        }
        // DB_URL may have been matched to the entry db/url.
        Set<String> changed = change.scalars().stream()
                .map(scalar -> LineForms.variableName(scalar.name()))
                .collect(Collectors.toSet());
        for (EnvReference reference : EnvReference.unexpandedIn(file.name(), file.content(), file.expandsVariables())) {
            if (reference.isSetEarlier()
                    || layersByKey.getOrDefault(reference.name(), List.of()).stream()
                            .anyMatch(definer -> ignores(reference, layer, definer))) {
                doubts.add(
                        Doubt.UNEXPANDED_REFERENCE,
                        changed.contains(LineForms.variableName(reference.key())),
                        file.name() + ", line " + reference.line() + ": " + PlanReport.shown(reference.key())
                                + " refers to a name that the files define, but would not get its value; "
                                + (file.expandsVariables()
                                        ? "--expand replaces only ${NAME}, and only"
                                        : "add --expand, which replaces ${NAME}")
                                + " from an earlier line of the same file. If it is meant as text, use single quotes");
            }
        }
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
