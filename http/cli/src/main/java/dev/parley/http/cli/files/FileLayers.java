package dev.parley.http.cli.files;

import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.appconfig.PropertyNames;
import dev.parley.http.cli.files.format.Diagnostics;
import dev.parley.http.node.config.ConfigException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Assigns files and their documents to layers. Both entry points throw {@link ConfigException} for a file that cannot be used. */
public final class FileLayers {
    private record Assigned(ConfigFile file, String application, String profile) {
        boolean isProfileFile() {
            return !profile.equals(LayerNames.BASE);
        }
    }

    private static final Comparator<Assigned> WEAKEST_FIRST = Comparator.comparing(Assigned::isProfileFile)
            .thenComparing(assigned -> assigned.file().format());

    private FileLayers() {}

    /**
     * Reads files that are named {@code <application>.<extension>} or {@code <application>-<profile>.<extension>}.
     *
     * @param profiles the only suffixes that count as profiles
     * @return the layers that the files name, even empty ones, sorted by prefix
     */
    public static List<FileLayer> read(List<ConfigFile> files, List<String> profiles, Consumer<String> warnings) {
        List<Assigned> assigned = files.stream()
                .map(file -> assign(file, profiles))
                .sorted(WEAKEST_FIRST)
                .toList();
        warnOfUnlistedProfiles(assigned, warnings);
        Map<String, FileLayer> layers = new TreeMap<>();
        assigned.forEach(each -> add(each, layers, new Diagnostics(each.file().name(), warnings)));
        layers.values().forEach(layer -> layer.dropDuplicateNames(warnings));
        layers.values().forEach(layer -> warnOfSharedName(layer, warnings));
        return List.copyOf(layers.values());
    }

    /** Reads one file into the given prefix, whatever the file's name. */
    public static FileLayer below(String prefix, ConfigFile file, Consumer<String> warnings) {
        Diagnostics diagnostics = new Diagnostics(file.name(), warnings);
        FileLayer layer = new FileLayer(prefix);
        for (FileDocument document : FileDocument.allOf(file, diagnostics)) {
            if (document.profiles().isEmpty()) {
                layer.add(file, document.values());
            } else {
                diagnostics.warn("the document for the profile " + String.join(", ", document.profiles())
                        + " is left out, because --to names a single prefix");
            }
        }
        if (!prefix.isEmpty()
                && !layer.isEmpty()
                && layer.values().keySet().stream().allMatch(path -> path.startsWith(prefix))) {
            diagnostics.warn(
                    "its keys repeat the prefix " + prefix + "; export with --relative, or apply it with --to /");
        }
        warnOfSharedName(layer, warnings);
        return layer;
    }

    /** Every Spring Boot service has an application.yml of its own, but here that file name means the layer of all applications. */
    private static void warnOfSharedName(FileLayer layer, Consumer<String> warnings) {
        if (!LayerNames.isLayer(layer.prefix())
                || !LayerNames.applicationOf(layer.prefix()).equals(LayerNames.SHARED)) {
            return;
        }
        layer.values().values().stream()
                .filter(value -> PropertyNames.of(value.path()).equals("spring.application.name"))
                .forEach(value -> warnings.accept(value.file().name() + " sets spring.application.name in "
                        + layer.prefix() + ", which all applications share; if the file belongs to one service, name it"
                        + " after that service"));
    }

    private static Assigned assign(ConfigFile file, List<String> profiles) {
        String stem = file.stem();
        Assigned assigned = profiles.stream()
                .filter(profile -> stem.endsWith("-" + profile))
                .max(Comparator.comparingInt(String::length))
                .map(profile -> new Assigned(file, stem.substring(0, stem.length() - profile.length() - 1), profile))
                .orElseGet(() -> new Assigned(file, stem, LayerNames.BASE));
        if (!LayerNames.isApplication(assigned.application())) {
            throw new ConfigException(file.name() + ": the file name must begin with an application of "
                    + LayerNames.RULE + "; rename the file, or name a prefix with --to");
        }
        return assigned;
    }

    private static void warnOfUnlistedProfiles(List<Assigned> files, Consumer<String> warnings) {
        Set<String> applications = files.stream().map(Assigned::application).collect(Collectors.toSet());
        for (Assigned file : files) {
            String name = file.application();
            for (int dash = name.lastIndexOf('-'); dash > 0; dash = name.lastIndexOf('-', dash - 1)) {
                String other = name.substring(0, dash);
                if (applications.contains(other) || other.equals(LayerNames.SHARED)) {
                    warnings.accept(file.file().name() + " is read as the application " + name + "; if "
                            + name.substring(dash + 1) + " is a profile of " + other + ", add it to --profiles");
                    break;
                }
            }
        }
    }

    private static void add(Assigned assigned, Map<String, FileLayer> layers, Diagnostics diagnostics) {
        // An empty file still names its layer, so that --prune can empty the layer.
        layer(layers, assigned, assigned.profile()).add(assigned.file(), List.of());
        for (FileDocument document : FileDocument.allOf(assigned.file(), diagnostics)) {
            for (String profile : profilesOf(document, assigned, diagnostics)) {
                layer(layers, assigned, profile).add(assigned.file(), document.values());
            }
        }
    }

    private static Set<String> profilesOf(FileDocument document, Assigned assigned, Diagnostics diagnostics) {
        if (document.profiles().isEmpty()
                || assigned.isProfileFile() && document.profiles().contains(assigned.profile())) {
            return Set.of(assigned.profile());
        }
        if (assigned.isProfileFile()) {
            throw diagnostics.error("a document for " + String.join(", ", document.profiles()) + " in the file of "
                    + assigned.profile() + " applies only if both profiles are active, which no layer can express");
        }
        return document.profiles();
    }

    private static FileLayer layer(Map<String, FileLayer> layers, Assigned assigned, String profile) {
        return layers.computeIfAbsent(LayerNames.prefix(assigned.application(), profile), FileLayer::new);
    }
}
