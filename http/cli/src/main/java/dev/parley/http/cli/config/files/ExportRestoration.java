package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.LayerDiff;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells whether files restore an export. What a cluster has accepted before is not judged again, but teams also keep an export in Git and
 * edit it, and then its files are ordinary ones.
 *
 * @param isExported by the names of the files, whether they are as the export wrote them
 * @param isVerified false for an export of version 1.5, which has no digests, and is therefore trusted only to fill what is empty
 */
record ExportRestoration(Map<String, Boolean> isExported, boolean isVerified) {
    static final ExportRestoration NONE = new ExportRestoration(Map.of(), true);

    static ExportRestoration of(ExportManifest manifest, List<ConfigFile> files) {
        if (manifest.ownDigest().isEmpty()) {
            return NONE;
        }
        Map<String, String> digests = manifest.digests();
        boolean isVerified = !digests.isEmpty();
        Map<String, Boolean> isExported = new HashMap<>();
        isExported.put(
                ExportManifest.NAME, !isVerified || manifest.ownDigest().equals(digests.get(ExportManifest.NAME)));
        for (ConfigFile file : files) {
            boolean matches = isVerified
                    ? ExportManifest.digest(new String(file.content(), StandardCharsets.UTF_8))
                            .equals(digests.get(file.name()))
                    : Files.isRegularFile(file.directory().resolve(ExportManifest.NAME));
            isExported.merge(file.name(), matches, Boolean::logicalAnd);
        }
        return new ExportRestoration(isExported, isVerified);
    }

    /** Whether files change something, and all of those come from the export. */
    boolean covers(List<FileDiff> layers, List<SchemaChange> schemas) {
        List<String> changing = layers.stream()
                .filter(layer -> !layer.writes().isEmpty())
                .flatMap(layer -> layer.files().files().stream())
                .toList();
        return !(changing.isEmpty() && schemas.isEmpty())
                && changing.stream().allMatch(this::includes)
                && schemas.stream().allMatch(this::covers)
                && (isVerified || layers.stream().allMatch(ExportRestoration::isEmpty));
    }

    boolean covers(SchemaChange schema) {
        return includes(schema.wanted().file()) && (isVerified || schema.kind() == LayerDiff.Kind.ADD);
    }

    private boolean includes(String file) {
        return isExported.getOrDefault(file, false);
    }

    private static boolean isEmpty(FileDiff layer) {
        return layer.items().size() >= layer.files().values().size()
                && layer.items().stream().allMatch(item -> item.kind() == LayerDiff.Kind.ADD);
    }
}
