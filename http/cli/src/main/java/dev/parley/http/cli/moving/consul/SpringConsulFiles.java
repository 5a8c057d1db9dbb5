package dev.parley.http.cli.moving.consul;

import static dev.parley.http.cli.moving.consul.ConsulDocuments.PROPERTIES_FILE;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.http.cli.config.files.ConfigFile;
import dev.parley.http.cli.config.files.FileLayers;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Turns the keys that Spring Cloud Consul reads into files for {@code parley config apply --folders service/env}. Does no I/O.
 *
 * <p>Spring's client is told how the keys are formatted, and applications that share a Consul may differ in that. The format is therefore
 * recognized for each folder: {@code orders,prod/db/pool} is a property, {@code orders,prod/data} may hold a whole YAML or properties
 * document, and {@code orders-prod.yml} is a file already.
 */
final class SpringConsulFiles {
    private final SpringConsulLayout layout;
    private final Consumer<String> warnings;
    private final SortedMap<String, String> files = new TreeMap<>();

    /** The entries of each layer by the names of their properties. */
    private final Map<String, Map<String, ConsulEntry>> folders = new TreeMap<>();

    /** The values of each layer by their names. */
    private final Map<String, Map<String, JsonNode>> layers = new TreeMap<>();

    private final List<ConsulEntry> skipped = new ArrayList<>();

    private SpringConsulFiles(SpringConsulLayout layout, Consumer<String> warnings) {
        this.layout = layout;
        this.warnings = warnings;
    }

    /**
     * @return the contents of the files by their relative paths
     * @throws ConfigException when an entry cannot be used
     */
    static SortedMap<String, String> of(
            List<ConsulEntry> entries, SpringConsulLayout layout, Consumer<String> warnings) {
        return new SpringConsulFiles(ConsulLayoutCheck.checked(layout, entries, warnings), warnings).convert(entries);
    }

    /** The options with which {@code parley config apply} reads these files, each after a space. */
    static String applyOptions(Set<String> files) {
        List<String> profiles = files.stream()
                .filter(file -> file.contains("/"))
                .map(file -> file.substring(file.indexOf('/') + 1, file.lastIndexOf('/')))
                .distinct()
                .toList();
        String folders = profiles.isEmpty() ? "" : " --folders service/env";
        if (files.stream().anyMatch(file -> !file.contains("/"))) {
            return folders + " --env <all environments, separated by commas>";
        }
        // Unless they are listed as profiles, folders with these names apply to every profile.
        return profiles.contains("base") || profiles.contains("common")
                ? folders + " --env "
                        + profiles.stream().filter(LayerNames::isProfile).collect(Collectors.joining(","))
                : folders;
    }

    private SortedMap<String, String> convert(List<ConsulEntry> entries) {
        for (ConsulEntry entry : entries) {
            layout.place(entry).ifPresentOrElse(this::addToFolder, () -> addFile(entry));
        }
        folders.forEach(this::addLayer);
        keepPrecedence();
        if (!skipped.isEmpty()) {
            warnings.accept("left out " + ConsulEntry.summary(skipped) + " that Spring Cloud Consul does not read");
        }
        return files;
    }

    private void addFile(ConsulEntry entry) {
        layout.fileOf(entry.key().substring(layout.prefix().length()))
                .filter(LayerNames::isApplication)
                .filter(name -> FileFormat.ofExtension(name)
                        .filter(FileFormat::hasProfileDocuments)
                        .isPresent())
                .ifPresentOrElse(name -> files.put(name, text(entry)), () -> skipped.add(entry));
    }

    private void addToFolder(SpringConsulLayout.Placed placed) {
        ConsulEntry entry = placed.entry();
        Optional<String> application = layout.applicationOf(placed.context());
        if (application.isEmpty()) {
            skipped.add(entry);
            return;
        }
        if (!LayerNames.isApplication(application.get())
                || !placed.profile().map(LayerNames::isProfile).orElse(true)) {
            throw error(
                    entry,
                    "the names of a service and an environment must be " + LayerNames.RULE
                            + "; name any other character between them with --env-separator");
        }
        String layer = LayerNames.prefix(application.get(), placed.profile().orElse(LayerNames.BASE));
        ConsulEntry other = folders.computeIfAbsent(layer, unused -> new TreeMap<>())
                .put(placed.name().replace('/', '.'), entry);
        if (other != null) {
            warnings.accept(ConsulEntry.quoted(other.key()) + " is left out, because " + ConsulEntry.quoted(entry.key())
                    + " sets the same property");
        }
    }

    private void addLayer(String layer, Map<String, ConsulEntry> byName) {
        List<ConsulEntry> documents = layout.dataKeys().stream()
                .distinct()
                .flatMap(key -> Stream.ofNullable(byName.get(key.replace('/', '.'))))
                .filter(entry -> ConsulDocuments.fileFor(entry).isPresent())
                .toList();
        if (documents.size() > 1) {
            throw new ConfigException(ConsulEntry.summary(documents) + " would fill " + layer
                    + ", but a service reads only one data key; remove the others");
        }
        Map<String, JsonNode> values = new TreeMap<>();
        layers.put(layer, values);
        if (documents.isEmpty()) {
            byName.forEach((name, entry) -> values.put(name, StringNode.valueOf(text(entry))));
            addProperties(layer, values);
            return;
        }
        ConsulEntry document = documents.getFirst();
        String file = ConsulDocuments.fileFor(document).orElseThrow();
        byName.values().stream().filter(entry -> !entry.equals(document)).forEach(skipped::add);
        files.put(layer + file, text(document));
        try {
            FileLayers.below(layer, new ConfigFile(file, document.value()), warning -> {})
                    .entries()
                    .forEach((path, value) -> values.put(PropertyNames.of(path), value));
        } catch (ConfigException unusable) {
            warnings.accept(layer + unusable.getMessage());
        }
    }

    private void addProperties(String layer, Map<String, JsonNode> values) {
        List<Scalar> scalars = values.entrySet().stream()
                .map(value -> new Scalar(value.getKey(), value.getValue(), layer + value.getKey()))
                .toList();
        files.merge(layer + PROPERTIES_FILE, LineForms.properties(scalars), (first, more) -> first + "\n\n" + more);
    }

    /**
     * In Spring Cloud Consul, {@code orders/} overrides {@code application,prod/}. Parley ranks these two layers the other way round, so
     * the application's value has to be repeated in its own layer for that profile.
     */
    private void keepPrecedence() {
        List<String> sharedProfiles = layers.keySet().stream()
                .filter(layer -> LayerNames.applicationOf(layer).equals(LayerNames.SHARED))
                .map(LayerNames::profileOf)
                .filter(profile -> !profile.equals(LayerNames.BASE))
                .toList();
        for (String layer : layers.keySet()) {
            String application = LayerNames.applicationOf(layer);
            if (!application.equals(LayerNames.SHARED)
                    && LayerNames.profileOf(layer).equals(LayerNames.BASE)) {
                sharedProfiles.forEach(profile -> repeatOverridden(application, profile));
            }
        }
    }

    private void repeatOverridden(String application, String profile) {
        String shared = LayerNames.prefix(LayerNames.SHARED, profile);
        String own = LayerNames.prefix(application, profile);
        Set<String> overridden = new HashSet<>(settingsOf(shared));
        overridden.removeAll(settingsOf(own));
        Map<String, JsonNode> repeated = new TreeMap<>();
        layers.getOrDefault(LayerNames.prefix(application, LayerNames.BASE), Map.of())
                .forEach((name, value) -> {
                    if (overridden.contains(settingOf(name))) {
                        addScalars(name, value, repeated);
                    }
                });
        if (!repeated.isEmpty()) {
            addProperties(own, repeated);
            warnings.accept(own + PROPERTIES_FILE + " repeats " + String.join(", ", repeated.keySet())
                    + " from the service's base layer, because in Parley " + shared + " overrides that layer");
        }
    }

    private Set<String> settingsOf(String layer) {
        return layers.getOrDefault(layer, Map.of()).keySet().stream()
                .map(SpringConsulFiles::settingOf)
                .collect(Collectors.toSet());
    }

    /** Spring binds a list as a whole, and ignores the spelling of a name. */
    private static String settingOf(String name) {
        return PropertyNames.relaxed(PropertyNames.withoutIndex(name));
    }

    private static void addScalars(String name, JsonNode value, Map<String, JsonNode> into) {
        if (value.isEmpty()) {
            into.put(name, value.isContainer() || value.isNull() ? StringNode.valueOf("") : value);
        } else if (value.isObject()) {
            value.forEachEntry((key, member) -> addScalars(PropertyNames.join(name, key), member, into));
        } else {
            for (int i = 0; i < value.size(); i++) {
                addScalars(name + "[" + i + "]", value.path(i), into);
            }
        }
    }

    private static String text(ConsulEntry entry) {
        String text = new String(entry.value(), StandardCharsets.UTF_8);
        if (!TextEncoding.isUtf8(entry.value()) || text.contains("\0")) {
            throw error(
                    entry,
                    "the value is not UTF-8 or contains a NUL character, and configuration must be text; remove the entry");
        }
        return text;
    }

    private static ConfigException error(ConsulEntry entry, String cause) {
        return new ConfigException("entry " + entry.number() + " (" + ConsulEntry.quoted(entry.key()) + "): " + cause);
    }
}
