package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.edit.FileValue.Syntax;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * Moves the values of files to the paths at which they are already stored. The entry {@code db/pool} with the number 20 is exported as
 * {@code db.pool=20} or {@code DB_POOL='20'}; applying that export must find the entry rather than add a second one with the same name.
 */
final class StoredSpelling {
    private static final String FIRST_INDEX = "[0]";
    private static final Pattern INDEX = Pattern.compile("\\[[0-9]+]");

    private final StoredLayer stored;
    private final SpellingIndex<String> storedNames;
    private final NavigableMap<String, FileValue> wanted;
    private final Map<String, FileValue> listConflicts = new HashMap<>();

    /** {@code HOSTS_2} is no new element of the list {@code hosts} if another entry is exported under that name. */
    private final Set<String> storedVariables = new HashSet<>();

    StoredSpelling(NavigableMap<String, FileValue> values, StoredLayer stored) {
        this.stored = stored;
        this.storedNames = new SpellingIndex<>(stored.values().keySet(), PropertyNames::of);
        this.wanted = new TreeMap<>(values);
        Set<Syntax> syntaxes = new HashSet<>();
        wanted.values().forEach(value -> syntaxes.add(value.file().syntax()));
        if (syntaxes.contains(Syntax.ENV)) {
            stored.values()
                    .forEach((path, value) -> storedVariables.addAll(
                            variables(Scalar.allIn(path, value)).keySet()));
        }
        stored.values().forEach((path, value) -> {
            matchUnescapedExport(path);
            if (syntaxes.contains(Syntax.PROPERTIES)) {
                matchProperties(path, value);
            }
            if (syntaxes.contains(Syntax.ENV)) {
                matchVariables(path, value);
            }
        });
        stored.values().keySet().forEach(this::matchNewElements);
        matchNames();
        if (syntaxes.stream().anyMatch(syntax -> syntax != Syntax.TYPED)) {
            keepTypes();
        }
    }

    /** A new element of a list takes its type from the list's first element, and a new spelling from a stored one. */
    private void keepTypes() {
        Map<String, JsonNode> byName = new HashMap<>();
        stored.values().forEach((path, value) -> {
            byName.put(PropertyNames.of(path), value);
            if (value.isArray()) {
                Scalar.allIn(path, value).forEach(element -> byName.putIfAbsent(element.name(), element.value()));
            }
        });
        wanted.replaceAll((path, value) -> {
            String name = PropertyNames.of(path);
            return Optional.ofNullable(stored.values().get(path))
                    .or(() -> Optional.ofNullable(byName.get(name)))
                    .or(() -> Optional.ofNullable(byName.get(INDEX.matcher(name).replaceAll(FIRST_INDEX))))
                    .or(() -> storedNames.named(name).stream()
                            .findFirst()
                            .map(stored.values()::get)
                            .filter(JsonNode::isValueNode))
                    .map(former -> StoredTypes.like(former, value))
                    .orElse(value);
        });
    }

    /** The values of the files by the path at which they are compared and written. */
    NavigableMap<String, FileValue> wanted() {
        return wanted;
    }

    /** The stored lists, by path, whose elements an env file changes. Variable names are too lossy to rebuild a list from. */
    Map<String, FileValue> listConflicts() {
        return listConflicts;
    }

    /** An export without {@code relative} writes the segment {@code a~1b} as it is, and reading that key escapes its tilde again. */
    private void matchUnescapedExport(String path) {
        String entry = stored.entryOf(path);
        if (entry.contains("~") && !wanted.containsKey(path)) {
            move(entry.replace("~", "~0") + path.substring(entry.length()), path);
        }
    }

    private void matchProperties(String path, JsonNode value) {
        Map<String, String> lines = new HashMap<>();
        Scalar.allIn(path, value).forEach(scalar -> lines.put(PropertyNames.escape(scalar.name()), scalar.text()));
        String name = PropertyNames.escape(PropertyNames.of(path));
        keepIfSame(path, value, lines, name + "[", Syntax.PROPERTIES);
    }

    private void matchVariables(String path, JsonNode value) {
        String name = variables(Scalar.allIn(path, NullNode.getInstance()))
                .keySet()
                .iterator()
                .next();
        if (keepIfSame(path, value, variables(Scalar.allIn(path, value)), name + "_", Syntax.ENV)
                || wanted.containsKey(path)
                || storedNames.hasAmbiguousVariable(name)) {
            return;
        }
        if (isFrom(Syntax.ENV, name)) {
            move(name, path);
        } else if (value.isArray()) {
            elements(name + "_").values().stream()
                    .filter(element -> element.file().syntax() == Syntax.ENV)
                    .findFirst()
                    .ifPresent(element -> listConflicts.put(path, element));
        }
    }

    /**
     * Properties and variables have no types. If their text is exactly what the stored value exports as, the stored value stays.
     *
     * @param lines the export of the stored value, by the path that each line gets when it is read back
     * @param elementPrefix what precedes the index in the path of a list element
     */
    private boolean keepIfSame(
            String path, JsonNode value, Map<String, String> lines, String elementPrefix, Syntax syntax) {
        boolean isSame = !lines.isEmpty()
                && (!value.isArray()
                        || elements(elementPrefix).keySet().stream()
                                .allMatch(element -> lines.containsKey(element) || storedVariables.contains(element)))
                && lines.entrySet().stream().allMatch(line -> hasText(line.getKey(), line.getValue(), syntax));
        if (!isSame) {
            return false;
        }
        boolean isOwnSpelling = lines.containsKey(path);
        if (!isOwnSpelling && (!isFree(path) || lines.keySet().stream().anyMatch(stored.values()::containsKey))) {
            return false;
        }
        List<FileValue> removed = lines.keySet().stream().map(wanted::remove).toList();
        wanted.put(path, new FileValue(path, value, removed.getFirst().file()));
        return true;
    }

    /** If {@code HOSTS_0} has matched the entry {@code hosts[0]}, then {@code HOSTS_1} continues that list as {@code hosts[1]}. */
    private void matchNewElements(String first) {
        for (int at = first.indexOf(FIRST_INDEX); at >= 0; at = first.indexOf(FIRST_INDEX, at + 1)) {
            String element = first;
            for (int index = 1; isFrom(Syntax.ENV, element); index++) {
                element = first.substring(0, at) + "[" + index + "]" + first.substring(at + FIRST_INDEX.length());
                String variable = LineForms.variableName(PropertyNames.of(element));
                if (isFrom(Syntax.ENV, variable) && !storedVariables.contains(variable)) {
                    move(variable, element);
                }
            }
        }
    }

    private Map<String, FileValue> elements(String prefix) {
        return wanted.subMap(prefix + '0', prefix + (char) ('9' + 1));
    }

    private boolean hasText(String path, String text, Syntax syntax) {
        FileValue value = wanted.get(path);
        return value != null
                && value.file().syntax() == syntax
                && text.equals(value.value().stringValue(null));
    }

    private boolean isFrom(Syntax syntax, String path) {
        FileValue value = wanted.get(path);
        return value != null && value.file().syntax() == syntax;
    }

    /** Elements of lists are left alone, because a list is replaced as a whole. */
    private void matchNames() {
        Map<String, String> pathByName = wanted.keySet().stream()
                .filter(path -> !EntryPaths.isListElement(path))
                .collect(Collectors.toMap(PropertyNames::of, path -> path, (first, second) -> second));
        for (String path : stored.values().keySet()) {
            String spelling = pathByName.get(PropertyNames.of(path));
            if (spelling != null) {
                move(spelling, path);
            }
        }
    }

    private void move(String from, String to) {
        if (wanted.containsKey(from) && !stored.values().containsKey(from) && isFree(to)) {
            wanted.put(to, wanted.remove(from).at(to));
        }
    }

    private boolean isFree(String path) {
        return !wanted.containsKey(path) && EntryPaths.conflict(path, wanted).isEmpty();
    }

    private static Map<String, String> variables(List<Scalar> scalars) {
        try {
            return LineForms.variables(scalars);
        } catch (UnrepresentableConfig ambiguous) {
            return Map.of();
        }
    }
}
