package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.http.cli.config.files.format.Conversion;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the parsers have noticed in the files of one command, and what can be judged only against the stored values. */
final class FileNotes {
    /** By identity, because two documents can have equal values that were typed differently. */
    private final Map<FileValue, Map<String, Conversion>> conversions = new IdentityHashMap<>();

    private final Map<String, String> skippedDocuments = new LinkedHashMap<>();

    void addConversions(List<FileValue> document, Map<String, Conversion> byName) {
        document.forEach(value -> conversions.put(value, byName));
    }

    /** The conversions in the value's document, by their names. */
    Map<String, Conversion> conversionsAround(FileValue value) {
        return conversions.getOrDefault(value, Map.of());
    }

    /** @param sentence the cause and the remedy */
    void addSkippedDocument(ConfigFile file, String sentence) {
        skippedDocuments.putIfAbsent(file.name(), sentence);
    }

    /** A sentence for each name of a file. */
    Map<String, String> skippedDocuments() {
        return skippedDocuments;
    }
}
