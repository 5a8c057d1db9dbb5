package dev.parley.http.cli.config.files;

import com.google.common.hash.Hashing;
import dev.parley.http.cli.config.files.format.Diagnostics;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.LayerPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code _export.json}, which holds what the other files of an export cannot express. {@code plan} and {@code apply} read it
 * together with the files in its directory.
 *
 * @param profiles the profiles that file names end in
 * @param objects the paths of entries that are objects, which would otherwise come back as one entry for each member
 * @param secrets the {@linkplain OpenedSecrets locations} of the secrets that were exported as plain text
 * @param entries the entries that have no file, by their full paths
 * @param schemas the schemas of prefixes
 * @param digests of the files as they were exported, including this one, by their names. Version 1.5 neither writes nor reads them
 * @param ownDigest of this file as it was read; empty if there is no such file
 */
record ExportManifest(
        List<String> profiles,
        SortedSet<String> objects,
        SortedSet<String> secrets,
        Map<String, JsonNode> entries,
        Map<String, JsonNode> schemas,
        Map<String, String> digests,
        String ownDigest) {
    /** No application can have this name, so it never collides with the file of a layer. */
    static final String NAME = "_export.json";

    /** Written before all other files, and replaced after them. */
    static final String INCOMPLETE = "{\"incomplete\": true}\n";

    private static final int VERSION = 1;
    private static final String DIGESTS = "digests";

    static ExportManifest empty() {
        return empty("");
    }

    private static ExportManifest empty(String ownDigest) {
        return new ExportManifest(
                new ArrayList<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                ownDigest);
    }

    /** Reads the manifest that lies in or beside the arguments of a command, if there is one. */
    static ExportManifest find(List<Path> arguments, FileLoader loader) throws IOException {
        List<Path> named = arguments.stream()
                .filter(argument -> !argument.equals(FileLoader.STANDARD_INPUT))
                .map(argument -> (Files.isDirectory(argument) ? argument.resolve(NAME) : argument)
                        .toAbsolutePath()
                        .normalize())
                .toList();
        List<Path> found = named.stream()
                .map(file -> file.resolveSibling(NAME))
                .distinct()
                .filter(Files::isRegularFile)
                .toList();
        if (found.isEmpty()) {
            return empty();
        }
        if (found.size() > 1) {
            throw new ConfigException(
                    found.get(0) + " and " + found.get(1) + " belong to different exports; apply one export at a time");
        }
        ExportManifest manifest = parse(loader.read(NAME, found.getFirst()));
        // A command that names single files must not change anything outside of their layers.
        return named.contains(found.getFirst()) ? manifest : manifest.withoutContent();
    }

    /** Keeps only what describes the other files. */
    ExportManifest withoutContent() {
        return new ExportManifest(profiles, objects, secrets, Map.of(), Map.of(), digests, ownDigest);
    }

    static ExportManifest parse(byte[] content) {
        JsonNode json = FileFormat.JSON.parse(content, new Diagnostics(NAME, warning -> {})).stream()
                .findFirst()
                .orElseGet(JsonNodeFactory.instance::objectNode);
        if (json.has("incomplete")) {
            throw new ConfigException(NAME + ": the export was interrupted; export again into an empty directory");
        }
        if (json.path("version").asInt(0) != VERSION) {
            throw new ConfigException(NAME + ": the field version must be " + VERSION
                    + "; a newer release of Parley may have written this file");
        }
        ExportManifest manifest = empty(digestOfManifest(new String(content, StandardCharsets.UTF_8)));
        field(json, "profiles", JsonNode::isArray).forEach(profile -> manifest.profiles.add(profile.asString("")));
        field(json, "objects", JsonNode::isArray).forEach(path -> manifest.objects.add(path.asString("")));
        field(json, "secrets", JsonNode::isArray).forEach(location -> manifest.secrets.add(location.asString("")));
        field(json, "entries", JsonNode::isObject).forEachEntry(manifest.entries::put);
        field(json, "schemas", JsonNode::isObject).forEachEntry(manifest.schemas::put);
        json.path(DIGESTS).forEachEntry((name, digest) -> manifest.digests.put(name, digest.asString("")));
        return manifest;
    }

    private static JsonNode field(JsonNode json, String name, Predicate<JsonNode> hasType) {
        if (!hasType.test(json.path(name))) {
            throw new ConfigException(NAME + ": the field " + name + " is missing or has the wrong type");
        }
        return json.path(name);
    }

    String text() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("version", VERSION);
        profiles.forEach(json.putArray("profiles")::add);
        objects.forEach(json.putArray("objects")::add);
        secrets.forEach(json.putArray("secrets")::add);
        json.putObject("entries").setAll(entries);
        json.putObject("schemas").setAll(schemas);
        ObjectNode listed = json.putObject(DIGESTS);
        digests.forEach(listed::put);
        listed.put(NAME, digestOfManifest(json.toPrettyString()));
        return json.toPrettyString() + "\n";
    }

    /** Ignores carriage returns, which Git may add or remove. */
    static String digest(String text) {
        return Hashing.sha256()
                .hashString(text.replace("\r", ""), StandardCharsets.UTF_8)
                .toString();
    }

    /** Covers the text before the digests, which come last. */
    private static String digestOfManifest(String text) {
        return digest(text.substring(0, Math.max(0, text.lastIndexOf('"' + DIGESTS + '"'))));
    }

    /** Returns what the files and this manifest define together. */
    FileSet complete(FileSet files) {
        Map<String, FileLayer> layers = new TreeMap<>();
        for (FileLayer layer : files.layers()) {
            layer.keepAsObjects(objects.tailSet(layer.prefix()).stream()
                    .takeWhile(path -> path.startsWith(layer.prefix()))
                    .map(path -> path.substring(layer.prefix().length()))
                    .toList());
            layers.put(layer.prefix(), layer);
        }
        byPrefix(entries).forEach((prefix, values) -> {
            FileLayer other = layers.put(prefix, FileLayer.verbatim(prefix, NAME, values));
            if (other != null) {
                throw new ConfigException(NAME + " and " + other.origin() + " both define values for " + prefix
                        + "; move the values into one of the files");
            }
        });
        return new FileSet(List.copyOf(layers.values()), files.schemas(), files.skipped());
    }

    /** A secret that is missing may have been moved, and would be stored as plain text at its new path. */
    void requireSecretsIn(FileSet files) {
        SortedSet<String> missing = new TreeSet<>(secrets);
        for (FileLayer layer : files.layers()) {
            layer.entries()
                    .forEach((path, value) -> missing.removeAll(
                            OpenedSecrets.scalars(layer.prefix() + path, value).keySet()));
        }
        if (!missing.isEmpty()) {
            throw new ConfigException(NAME + " lists the secret " + missing.first()
                    + ", which no file contains; if you moved or deleted the secret, update that list");
        }
    }

    /** Groups entries by up to two leading segments of their paths, and makes the paths relative. */
    static Map<String, Map<String, JsonNode>> byPrefix(Map<String, JsonNode> entries) {
        Map<String, Map<String, JsonNode>> groups = new TreeMap<>();
        entries.forEach((path, value) -> {
            String prefix = LayerPath.split(path)
                    .map(LayerPath::layer)
                    .orElseGet(() -> path.substring(0, path.indexOf('/') + 1));
            groups.computeIfAbsent(prefix, absent -> new TreeMap<>()).put(path.substring(prefix.length()), value);
        });
        return groups;
    }
}
