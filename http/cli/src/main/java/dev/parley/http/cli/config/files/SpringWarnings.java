package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NumberKeys;
import dev.parley.coordination.config.layer.PropertyNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Warns where Spring would get something else from one layer than from the layer's files. Only a file shows that Spring may be a reader, so
 * a node cannot give these warnings. They name paths and environments, never other values.
 */
final class SpringWarnings {
    private static final Pattern PROFILES = Pattern.compile(
            "spring\\.profiles\\.(?:include|group(?:\\.([^\\[]+)|\\[([^]]+)]))", Pattern.CASE_INSENSITIVE);
    private static final String INCLUDE = "";
    private static final int NAMES_SHOWN_MAX = 5;

    private enum Kind {
        NUMBER_KEY("Spring misreads the key %s in the forms properties and yaml; if a Spring service reads"
                + " those, put the key in quoted brackets, as in \"[-1]\""),
        EMPTY_MAP("the empty map %s is an empty text in the forms properties and env, which Spring Boot 3 cannot"
                + " bind; if such a service reads those, remove the key");

        private final String format;

        Kind(String format) {
            this.format = format;
        }
    }

    /** @param path without the indexes of lists, so that moving an element causes no new warning */
    private record Finding(Kind kind, String path) {}

    private record Subject(String file, Kind kind) {}

    private final Set<String> springFiles;
    private final Map<Subject, Set<String>> paths = new LinkedHashMap<>();
    private final Set<String> profileWarnings = new LinkedHashSet<>();

    /** The members of each group of profiles, and under {@link #INCLUDE} the included profiles. */
    private final Map<String, List<String>> groups = new LinkedHashMap<>();

    private final Set<String> checkedGroups = new HashSet<>();

    private SpringWarnings(FileLayer layer) {
        springFiles = layer.sources().stream()
                .filter(file -> LayerNames.isLayer(layer.prefix())
                        && file.format().hasProfileDocuments()
                        && !FileLayers.UNLIKELY_APPLICATION.matcher(file.stem()).matches())
                .map(ConfigFile::name)
                .collect(Collectors.toSet());
        for (FileValue value : layer.values().values()) {
            groupOf(value).ifPresent(group -> groups.computeIfAbsent(group, absent -> new ArrayList<>())
                    .addAll(profilesIn(value.value())));
        }
    }

    /** The warnings about what the change adds to the stored layer. */
    static List<String> causedBy(FileDiff change) {
        var warnings = new SpringWarnings(change.files());
        for (LayerDiff.Item item : change.items()) {
            item.to().ifPresent(value -> warnings.check(value, item.from()));
        }
        return warnings.sentences();
    }

    /** The warnings about all values of the files. */
    static List<String> standingIn(FileLayer layer) {
        var warnings = new SpringWarnings(layer);
        layer.values().values().forEach(value -> warnings.check(value, Optional.empty()));
        return warnings.sentences();
    }

    private void check(FileValue value, Optional<JsonNode> stored) {
        String file = value.file().name();
        if (!springFiles.contains(file)) {
            return;
        }
        Set<Finding> added = findings(value.path(), value.value());
        stored.ifPresent(former -> added.removeAll(findings(value.path(), former)));
        added.forEach(
                finding -> paths.computeIfAbsent(new Subject(file, finding.kind()), absent -> new LinkedHashSet<>())
                        .add(finding.path()));
        groupOf(value).filter(checkedGroups::add).ifPresent(group -> checkGroup(file, group));
    }

    private static Set<Finding> findings(String path, JsonNode value) {
        Set<Finding> findings = new LinkedHashSet<>();
        String[] segments = path.split("/", -1);
        for (int i = 1; i < segments.length; i++) {
            if (NumberKeys.needsBrackets(segments[i])) {
                findings.add(new Finding(Kind.NUMBER_KEY, String.join("/", Arrays.copyOf(segments, i + 1))));
            }
        }
        addFindings(path, value, findings);
        return findings;
    }

    private static void addFindings(String path, JsonNode value, Set<Finding> findings) {
        if (value.isArray()) {
            value.forEach(element -> addFindings(path, element, findings));
        } else if (value.isObject() && value.isEmpty()) {
            findings.add(new Finding(Kind.EMPTY_MAP, path));
        }
        value.forEachEntry((key, member) -> {
            // Every path repeats the keys above it, so only the part that a warning shows is kept.
            String below = PlanReport.shown(path + "/" + PropertyNames.escape(key));
            if (NumberKeys.needsBrackets(key)) {
                findings.add(new Finding(Kind.NUMBER_KEY, below));
            }
            addFindings(below, member, findings);
        });
    }

    /** The group whose members the value lists, or {@link #INCLUDE}. */
    private static Optional<String> groupOf(FileValue value) {
        if (!value.path().regionMatches(true, 0, "spring", 0, "spring".length())) {
            return Optional.empty();
        }
        Matcher setting = PROFILES.matcher(EntryPaths.setting(value.path()));
        if (!setting.matches()) {
            return Optional.empty();
        }
        return Optional.of(Optional.ofNullable(setting.group(1))
                .or(() -> Optional.ofNullable(setting.group(2)))
                .orElse(INCLUDE));
    }

    private static List<String> profilesIn(JsonNode value) {
        return (value.isArray() ? value.valueStream() : Stream.of(value))
                .filter(element -> !element.isNull())
                .flatMap(element -> Arrays.stream(element.asString("").split(",", -1)))
                .map(String::strip)
                .filter(LayerNames::isProfile)
                .toList();
    }

    private void checkGroup(String file, String group) {
        Set<String> profiles = expanded(group);
        if (profiles.size() == 1) {
            return;
        }
        profiles.remove(INCLUDE);
        String list = PlanReport.shown(String.join(",", profiles));
        profileWarnings.add(file + ": Parley does not follow spring.profiles."
                + (group.equals(INCLUDE)
                        ? "include; a reader must list " + list + " before its other environments"
                        : PlanReport.shown("group." + group) + "; a reader of that environment must list " + list));
    }

    /** The group and its members in Spring's order, in which the members of a nested group follow that group. */
    private Set<String> expanded(String group) {
        Set<String> profiles = new LinkedHashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(group));
        // No reader can list more environments, and the limit bounds the work for a long chain of groups.
        while (!pending.isEmpty() && profiles.size() <= 2 * LayerNames.PROFILES_MAX) {
            String profile = pending.pop();
            if (profiles.add(profile)) {
                groups.getOrDefault(profile, List.of()).stream()
                        .limit(2 * LayerNames.PROFILES_MAX)
                        .toList()
                        .reversed()
                        .forEach(pending::push);
            }
        }
        return profiles;
    }

    private List<String> sentences() {
        List<String> sentences = new ArrayList<>(profileWarnings);
        paths.forEach((subject, found) ->
                sentences.add(subject.file() + ": " + subject.kind().format.formatted(listed(found))));
        return sentences;
    }

    private static String listed(Collection<String> paths) {
        int more = paths.size() - NAMES_SHOWN_MAX;
        return paths.stream().limit(NAMES_SHOWN_MAX).map(PlanReport::shown).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
