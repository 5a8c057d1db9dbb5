package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.EntryPaths;
import dev.parley.coordination.config.edit.FileValue;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.LayerNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Among the documents of an application's base files, Spring lets the last active one win, whereas layers rank by profile. This class
 * reconciles the two orders where that is possible, and warns where it is not.
 */
final class DocumentOrder {
    /** For each setting, the layers that got it from a conditional document, with the values. */
    private final Map<String, Map<FileLayer, List<JsonNode>>> conditional = new HashMap<>();

    private final Consumer<String> warnings;
    private boolean hasWarnedOfProfiles;

    DocumentOrder(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** A document without a condition overrides all earlier documents, so their layers must not keep its settings. */
    void addUnconditional(FileDocument document) {
        for (FileValue value : document.values()) {
            String setting = EntryPaths.setting(value.path());
            for (FileLayer layer : conditional.getOrDefault(setting, Map.of()).keySet()) {
                layer.remove(setting);
                warnings.accept(document.file().name() + ": " + PlanReport.shown(setting) + " is left out of "
                        + layer.prefix() + ", because a later document without a profile overrides it, as in Spring");
            }
            conditional.remove(setting);
        }
    }

    void addConditional(FileDocument document, List<FileLayer> layers) {
        Map<String, List<JsonNode>> settings = document.values().stream()
                .collect(Collectors.groupingBy(
                        value -> EntryPaths.setting(value.path()),
                        LinkedHashMap::new,
                        Collectors.mapping(value -> JsonEquality.withoutScale(value.value()), Collectors.toList())));
        settings.forEach((setting, values) -> {
            Map<FileLayer, List<JsonNode>> byLayer =
                    conditional.computeIfAbsent(setting, absent -> new LinkedHashMap<>());
            layers.forEach(layer -> byLayer.put(layer, values));
            if (!hasWarnedOfProfiles) {
                byLayer.entrySet().stream()
                        .filter(earlier -> !earlier.getValue().equals(values))
                        .findFirst()
                        .ifPresent(earlier -> warnOfProfiles(document, setting, earlier.getKey(), layers.getFirst()));
            }
        });
    }

    /** One warning for each application is enough, because profiles such as dev and prod are never active together. */
    private void warnOfProfiles(FileDocument document, String setting, FileLayer earlier, FileLayer later) {
        String first = LayerNames.profileOf(earlier.prefix());
        String second = LayerNames.profileOf(later.prefix());
        if (first.equals(LayerNames.DEFAULT) || second.equals(LayerNames.DEFAULT)) {
            return;
        }
        hasWarnedOfProfiles = true;
        warnings.accept(document.file().name() + ": the documents for " + first + " and " + second + " both set "
                + PlanReport.shown(setting)
                + ". Spring prefers the later document and Parley the later profile, so a program that activates several"
                + " profiles must name them in the order of their documents: " + first + "," + second);
    }
}
