package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.edit.LayerDiff;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NumberKeys;
import dev.parley.coordination.config.layer.PropertyNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Warns where Spring would get something else from one layer than from the layer's files. Only a file shows that Spring may be a reader, so
 * a node cannot give these warnings. They name paths, never values.
 */
final class SpringWarnings {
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

    private SpringWarnings(FileLayer layer) {
        springFiles = layer.sources().stream()
                .filter(file -> LayerNames.isLayer(layer.prefix())
                        && file.format().hasProfileDocuments()
                        && !FileLayers.UNLIKELY_APPLICATION.matcher(file.stem()).matches())
                .map(ConfigFile::name)
                .collect(Collectors.toSet());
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

    private List<String> sentences() {
        List<String> sentences = new ArrayList<>();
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
