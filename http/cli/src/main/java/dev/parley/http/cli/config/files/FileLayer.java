package dev.parley.http.cli.config.files;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.StoredTypes;
import dev.parley.coordination.config.edit.WantedLayer;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.http.cli.config.files.format.FileFormat;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** What the files define below one prefix. A later document replaces the settings of an earlier one. */
public final class FileLayer {
    private final String prefix;
    private final Map<String, ConfigFile> files = new LinkedHashMap<>();

    /** For each {@linkplain EntryPaths#setting setting}, its values by path. The settings of later documents come later. */
    private final Map<String, Map<String, FileValue>> settings = new LinkedHashMap<>();

    /** All documents as they were added, including the values that later ones replace. */
    private final List<List<FileValue>> documents = new ArrayList<>();

    private List<String> objectEntries = List.of();
    private boolean isVerbatim;

    FileLayer(String prefix) {
        this.prefix = prefix;
    }

    /** Whole entries, each of which is compared only with the stored entry at exactly its path. */
    static FileLayer verbatim(String prefix, String origin, Map<String, JsonNode> entries) {
        var file = new ConfigFile(origin, Path.of(origin), "", FileFormat.JSON, FileScope.NONE, new byte[0], false);
        var layer = new FileLayer(prefix);
        layer.add(
                file,
                entries.entrySet().stream()
                        .map(value -> new FileValue(value.getKey(), value.getValue(), file.origin()))
                        .toList());
        layer.isVerbatim = true;
        return layer;
    }

    /** The values below each of these paths become one entry, unless something is already stored there. */
    void keepAsObjects(List<String> paths) {
        objectEntries = paths;
    }

    WantedLayer wanted(boolean prunes) {
        return new WantedLayer(prefix, values(), objectEntries, isVerbatim, prunes && !isVerbatim);
    }

    /** The paths of the values. As on Spring's server, a name that a later document overrides keeps its place. */
    List<String> order() {
        Map<String, Integer> positions = new HashMap<>();
        documents.forEach(document ->
                document.forEach(value -> positions.putIfAbsent(PropertyNames.of(value.path()), positions.size())));
        Map<String, Integer> byPath = Maps.toMap(
                values().keySet(), path -> positions.getOrDefault(PropertyNames.of(path), Integer.MAX_VALUE));
        return byPath.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    void replaceValues(Function<FileValue, JsonNode> replacement) {
        settings.values()
                .forEach(setting -> setting.replaceAll(
                        (path, value) -> new FileValue(path, replacement.apply(value), value.file())));
    }

    public String prefix() {
        return prefix;
    }

    /** The values by their path relative to the prefix. */
    public Map<String, JsonNode> entries() {
        return Maps.transformValues(values(), FileValue::value);
    }

    /** The names of the files that contribute, weakest first. */
    List<String> files() {
        return List.copyOf(files.keySet());
    }

    /** The files that contribute, weakest first. */
    List<ConfigFile> sources() {
        return List.copyOf(files.values());
    }

    /** The files, for messages. */
    String origin() {
        return files.isEmpty() ? "(no file)" : String.join(", ", files.keySet());
    }

    void remove(String setting) {
        settings.remove(setting);
    }

    boolean isEmpty() {
        return settings.isEmpty();
    }

    void add(ConfigFile file, List<FileValue> document) {
        files.put(file.name(), file);
        documents.add(document);
        Map<String, Map<String, FileValue>> added = new HashMap<>();
        for (FileValue value : document) {
            added.computeIfAbsent(EntryPaths.setting(value.path()), absent -> new LinkedHashMap<>())
                    .put(value.path(), value);
        }
        added.forEach((setting, values) -> {
            Map<String, FileValue> former = settings.remove(setting);
            settings.put(setting, former == null ? values : combined(former, values));
        });
    }

    /** A list is replaced whole, but {@code pages[404]} and {@code pages[503]} are keys of a map, which merges key by key. */
    private static Map<String, FileValue> combined(Map<String, FileValue> former, Map<String, FileValue> later) {
        Map<String, FileValue> byName = new LinkedHashMap<>();
        for (FileValue value : Iterables.concat(former.values(), later.values())) {
            if (!EntryPaths.isListElement(value.path())) {
                return later;
            }
            byName.put(PropertyNames.of(value.path()), value);
        }
        return PropertyNames.areMapKeys(byName.keySet())
                ? new LinkedHashMap<>(Maps.uniqueIndex(byName.values(), FileValue::path))
                : later;
    }

    /**
     * Lets {@code maxSize} in a properties file, or {@code MAX_SIZE} in an env file, override {@code max-size} of a weaker file. A node cannot
     * rank the entries of one layer, so both spellings get the stronger value.
     */
    void overrideOtherSpellings(Consumer<String> warnings) {
        overrideOtherSpellings(FileValue.Syntax.PROPERTIES, PropertyNames::relaxed, warnings);
        overrideOtherSpellings(FileValue.Syntax.ENV, LineForms::variableName, warnings);
    }

    private void overrideOtherSpellings(
            FileValue.Syntax syntax, UnaryOperator<String> naming, Consumer<String> warnings) {
        if (files.size() < 2) {
            return;
        }
        Set<String> separateNames = separateNames();
        List<FileValue> weakestFirst = settings.values().stream()
                .flatMap(setting -> setting.values().stream())
                .toList();
        var positions = new SpellingIndex<>(
                IntStream.range(0, weakestFirst.size()).boxed().toList(),
                position -> PropertyNames.of(weakestFirst.get(position).path()));
        for (Map<String, FileValue> setting : List.copyOf(settings.values()).reversed()) {
            setting.replaceAll((path, value) -> {
                String name = PropertyNames.of(path);
                List<FileValue> spellings = positions.named(name).stream()
                        .sorted()
                        .map(weakestFirst::get)
                        .filter(other ->
                                naming.apply(PropertyNames.of(other.path())).equals(naming.apply(name)))
                        .toList();
                FileValue winner = spellings.getLast();
                if (winner.file().syntax() != syntax
                        || winner.file().equals(value.file())
                        || separateNames.contains(name)) {
                    return value;
                }
                warnings.accept(winner.file().name() + ": " + winner.path() + " also overrides " + path + " of "
                        + value.file().name());
                return StoredTypes.like(value.value(), winner.at(path));
            });
        }
    }

    /** Spellings to which one document gives different values are separate settings. */
    private Set<String> separateNames() {
        Set<String> separate = new HashSet<>();
        for (List<FileValue> document : documents) {
            Map<String, JsonNode> byName = new HashMap<>();
            document.forEach(value -> byName.put(PropertyNames.of(value.path()), value.value()));
            var spellings = new SpellingIndex<>(byName.entrySet(), Map.Entry::getKey);
            byName.forEach((name, value) -> {
                if (!spellings.named(name).stream().allMatch(other -> JsonValues.same(other.getValue(), value))) {
                    separate.add(name);
                }
            });
        }
        return separate;
    }

    /**
     * Keeps only the last spelling where one document defines a name twice. A release writes both entries at the same revision, so the node
     * could not tell which one came last.
     */
    void dropDuplicateNames(Consumer<String> warnings) {
        for (Map<String, FileValue> setting : settings.values()) {
            List<FileValue> lastFirst = List.copyOf(setting.values()).reversed();
            boolean hasElements = EntryPaths.isListElement(lastFirst.getFirst().path());
            Map<String, FileValue> byName = new HashMap<>();
            for (FileValue value : lastFirst) {
                FileValue winner = EntryPaths.isListElement(value.path()) == hasElements
                        ? byName.putIfAbsent(PropertyNames.of(value.path()), value)
                        : lastFirst.getFirst();
                if (winner != null) {
                    setting.remove(value.path());
                    warnings.accept(value.file().name() + ": " + value.path() + " is set again as " + winner.path()
                            + "; the last value wins");
                }
            }
        }
    }

    /**
     * One document can define {@code log} and another {@code log/level}. Programs see both names, but a node stores no entry below another,
     * so the longer path is spelled {@code log.level}.
     */
    NavigableMap<String, FileValue> values() {
        NavigableMap<String, FileValue> values = new TreeMap<>();
        settings.values().forEach(values::putAll);
        boolean respelled = true;
        while (respelled) {
            respelled = false;
            for (FileValue value : List.copyOf(values.values())) {
                Optional<String> above = EntryPaths.above(value.path(), values.keySet());
                if (above.isPresent()) {
                    String path = PropertyNames.join(
                            above.get(), value.path().substring(above.get().length() + 1));
                    values.remove(value.path());
                    values.put(path, value.at(path));
                    respelled = true;
                }
            }
        }
        return values;
    }
}
