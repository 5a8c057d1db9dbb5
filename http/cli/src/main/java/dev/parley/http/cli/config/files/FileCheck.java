package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.edit.LayerDiff;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs the rules that find {@link FileDoubts} in the files of one command. */
final class FileCheck {
    private final FileSet files;
    private final FileOptions options;
    private final Consumer<String> warnings;
    private final ConvertedScalars converted;

    /** Changes the values of the files where YAML's text is to be kept, so it must precede their comparison. */
    FileCheck(FileSet files, FileOptions options, StoredEntries stored, Consumer<String> warnings) {
        this.files = files;
        this.options = options;
        this.warnings = warnings;
        this.converted = ConvertedScalars.settle(
                files.layers(),
                options.notes(),
                prefix -> stored.mayRead(prefix) ? stored.below(prefix) : Map.of(),
                warnings);
    }

    /**
     * @param storedLayers the prefixes of those that the user may read
     * @param restores whether the changes are a {@link ExportRestoration}
     */
    FileDoubts of(List<FileDiff> diffs, List<String> storedLayers, boolean restores) {
        var doubts = new FileDoubts();
        var layers = new LayerDoubts(files, options, storedLayers, doubts, warnings);
        var groups = new ProfileGroups(files, storedLayers);
        var references = new UnexpandedReferences(files.layers());
        Map<String, Boolean> hasEffect = new HashMap<>();
        boolean fillsLayer = false;
        for (FileDiff diff : diffs) {
            boolean isFirst = diff.items().stream()
                            .filter(item -> item.kind() == LayerDiff.Kind.ADD)
                            .count()
                    >= diff.files().values().size();
            for (FileChange change : FileChange.allOf(diff)) {
                new ValueDoubts(change, doubts).check(converted, restores);
                references.check(change, doubts);
                if (!restores) {
                    layers.check(change, options.to.isEmpty(), isFirst);
                }
                hasEffect.merge(change.file().name(), change.hasEffect(), Boolean::logicalOr);
                fillsLayer |= isFirst && change.hasEffect();
            }
            if (!restores) {
                groups.check(diff, doubts);
            }
        }
        // An imported file whose documents are all skipped belongs to no layer, so it counts as new with a new layer.
        for (var skipped : options.notes().skippedDocuments().entrySet()) {
            doubts.add(
                    Doubt.SKIPPED_DOCUMENT, hasEffect.getOrDefault(skipped.getKey(), fillsLayer), skipped.getValue());
        }
        return doubts;
    }

    /** For files that cannot be compared. The keys of a misread file clash with stored ones, and pruning those would be the wrong remedy. */
    FileDoubts ofFormats() {
        var doubts = new FileDoubts();
        files.layers().stream()
                .filter(layer -> layer.sources().stream()
                        .anyMatch(
                                file -> file.format().misnamedAs(file.content()).isPresent()))
                .flatMap(layer -> FileChange.allOf(FileDiff.between(layer, Map.of(), false)).stream())
                .forEach(change -> new ValueDoubts(change, doubts).checkFormat());
        return doubts;
    }
}
