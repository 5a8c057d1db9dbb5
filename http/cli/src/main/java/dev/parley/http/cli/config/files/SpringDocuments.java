package dev.parley.http.cli.config.files;

import com.google.common.base.CharMatcher;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.format.Diagnostics;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.store.data.Texts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Resolves Spring's instructions in a file: for which profiles each document is active, and which other files it imports. */
final class SpringDocuments {
    private static final String ON_PROFILE = "spring.config.activate.on-profile";
    private static final String LEGACY_PROFILES = "spring.profiles";
    private static final String ON_PLATFORM = "spring.config.activate.on-cloud-platform";
    private static final String IMPORT = "spring.config.import";

    private static final Pattern NOT_OR_AND = Pattern.compile("[!&]");
    private static final CharMatcher PARENTHESES = CharMatcher.anyOf("() \t");
    private static final int IMPORT_DEPTH_MAX = 20;
    private static final int LIST_ELEMENTS_MAX = 1_000;
    private static final int CONDITION_CHARS_SHOWN = 200;

    /** Each profile of a document gets a copy of its values, so the size of the files does not bound their number. */
    private static final int VALUES_MAX = 1_000_000;

    interface Imports {
        /** @return empty if there is no such file relative to the importer */
        Optional<ConfigFile> load(ConfigFile importer, String location, FileFormat format);
    }

    /**
     * A document without Spring's instructions.
     *
     * @param profiles the document applies if one of them is active; empty if it always applies
     * @param ranksByPosition whether Spring lets any later document override this one. The file of a profile, and a document with the
     *     older {@code spring.profiles}, rank by their profile instead, as layers do
     */
    record Active(FileDocument document, Set<String> profiles, boolean ranksByPosition) {}

    /** What an imported file inherits from the document that imports it. */
    private record Context(Set<String> profiles, boolean ranksByPosition, int depth) {}

    private record Visit(Path file, Set<String> profiles) {}

    private final List<String> profiles;
    private final boolean skipsDocuments;
    private final Imports imports;
    private final Consumer<String> warnings;
    private final FileNotes notes = new FileNotes();
    private long values;

    /** @param skipsDocuments whether a document that no layer can hold is left out rather than refused */
    SpringDocuments(List<String> profiles, boolean skipsDocuments, Imports imports, Consumer<String> warnings) {
        this.profiles = profiles;
        this.skipsDocuments = skipsDocuments;
        this.imports = imports;
        this.warnings = warnings;
    }

    static SpringDocuments withoutImports(List<String> profiles, Consumer<String> warnings) {
        return new SpringDocuments(profiles, false, (importer, location, format) -> Optional.empty(), warnings);
    }

    FileNotes notes() {
        return notes;
    }

    /** Notes that a document of the file is left out. That is doubtful unless the user has asked for it. */
    void skip(ConfigFile file, String cause, String remedy) {
        if (skipsDocuments) {
            diagnostics(file).warn("a document is left out, because " + cause);
        } else {
            notes.addSkippedDocument(
                    file,
                    file.name() + ": a document would be left out, because " + cause + "; " + remedy
                            + ", or leave it out with --skip-documents");
        }
    }

    /** The profiles that file names may end in. */
    List<String> profiles() {
        return profiles;
    }

    /**
     * @param profile of the file itself
     * @return the documents of the file and of its imports, weakest first
     */
    List<Active> of(ConfigFile file, String profile) {
        boolean isBase = profile.equals(LayerNames.BASE);
        return read(file, new Context(isBase ? Set.of() : Set.of(profile), isBase, 0), new HashSet<>());
    }

    private List<Active> read(ConfigFile file, Context context, Set<Visit> visited) {
        Path path = file.path().toAbsolutePath().normalize();
        if (visited.contains(new Visit(path, Set.of())) || !visited.add(new Visit(path, context.profiles()))) {
            return List.of();
        }
        if (context.depth() > IMPORT_DEPTH_MAX) {
            throw diagnostics(file).error("imports are nested more than " + IMPORT_DEPTH_MAX + " levels deep");
        }
        // Spring imports a file once, at its strongest position, so documents and imports are visited from last to
        // first.
        List<Active> strongestFirst = new ArrayList<>();
        for (Active active : activeDocuments(file, context).reversed()) {
            strongestFirst.addAll(
                    file.format().hasProfileDocuments()
                            ? withImports(active, context.depth() + 1, visited)
                            : List.of(active));
        }
        return strongestFirst.reversed();
    }

    private List<Active> activeDocuments(ConfigFile file, Context context) {
        List<Active> documents = FileDocument.allOf(file, notes, warnings).stream()
                .flatMap(document -> activate(document, context).stream())
                .toList();
        for (Active active : documents) {
            values += (1L + active.document().values().size())
                    * Math.max(1, active.profiles().size());
        }
        if (values > VALUES_MAX) {
            throw diagnostics(file)
                    .error("with this file, the layers have more than " + VALUES_MAX + " values in total");
        }
        return documents;
    }

    private Optional<Active> activate(FileDocument document, Context context) {
        Active unconditional = new Active(document, context.profiles(), context.ranksByPosition());
        if (!document.file().format().hasProfileDocuments()) {
            return Optional.of(unconditional);
        }
        if (!document.valuesOf(ON_PLATFORM).isEmpty()) {
            skip(
                    document.file(),
                    "a layer cannot depend on the cloud platform, as " + ON_PLATFORM + " does",
                    "give the document a profile instead");
            return Optional.empty();
        }
        boolean isLegacy = !document.listOf(LEGACY_PROFILES).stream().allMatch(String::isEmpty);
        if (document.valuesOf(ON_PROFILE).isEmpty()) {
            return isLegacy ? conditional(document, LEGACY_PROFILES, context) : Optional.of(unconditional);
        }
        if (isLegacy) {
            throw diagnostics(document.file())
                    .error("a document has both " + LEGACY_PROFILES + " and " + ON_PROFILE + "; remove one");
        }
        return conditional(document, ON_PROFILE, context);
    }

    private Optional<Active> conditional(FileDocument document, String key, Context context) {
        String condition = String.join(", ", document.listOf(key));
        String shown = Texts.shortened(condition, CONDITION_CHARS_SHOWN);
        if (NOT_OR_AND.matcher(condition).find()) {
            return unsupported(document, "the profile expression " + shown + " cannot be stored in a layer");
        }
        Set<String> active = new LinkedHashSet<>();
        for (String alternative : bounded(document, key, List.of(condition.split("[,|]", LIST_ELEMENTS_MAX + 1)))) {
            String profile = PARENTHESES.trimFrom(alternative);
            if (!LayerNames.isProfile(profile)) {
                return unsupported(
                        document, "a profile in " + key + " must be " + LayerNames.RULE + ", but was '" + shown + "'");
            }
            active.add(profile);
        }
        if (!context.profiles().isEmpty()) {
            active.retainAll(context.profiles());
        }
        if (active.isEmpty()) {
            return unsupported(
                    document,
                    "a document for " + shown + " in the file of " + String.join(", ", context.profiles())
                            + " applies only if both profiles are active, which no layer can express");
        }
        return Optional.of(
                new Active(document.without(key), active, context.ranksByPosition() && key.equals(ON_PROFILE)));
    }

    private Optional<Active> unsupported(FileDocument document, String cause) {
        Diagnostics diagnostics = diagnostics(document.file());
        if (!skipsDocuments) {
            throw diagnostics.error(
                    cause + "; list the profiles to which the document applies, or leave it out with --skip-documents");
        }
        diagnostics.warn("a document is left out, because " + cause);
        return Optional.empty();
    }

    /**
     * A location that was followed is removed, because a program that gets its configuration as a file would look for that location again.
     *
     * @return the imported documents and then the importing one, strongest first
     */
    private List<Active> withImports(Active importer, int depth, Set<Visit> visited) {
        FileDocument document = importer.document();
        List<String> locations = bounded(document, IMPORT, document.listOf(IMPORT)).stream()
                .filter(text -> !text.isEmpty())
                .toList();
        List<Active> strongestFirst = new ArrayList<>();
        List<String> remaining = new ArrayList<>();
        for (String text : locations.reversed()) {
            Optional<ImportLocation> location = ImportLocation.parse(text);
            Optional<ConfigFile> file =
                    location.flatMap(found -> imports.load(document.file(), found.path(), found.format()));
            location.ifPresent(found -> strongestFirst.addAll(
                    profileVariants(importer, found, depth, visited).reversed()));
            if (file.isPresent()) {
                strongestFirst.addAll(
                        read(file.get(), new Context(importer.profiles(), importer.ranksByPosition(), depth), visited)
                                .reversed());
            } else {
                reportUnfollowed(diagnostics(document.file()), text, location);
                remaining.addFirst(text);
            }
        }
        FileDocument rest = document;
        if (remaining.size() < locations.size()) {
            rest = remaining.isEmpty()
                    ? document.without(IMPORT)
                    : document.without(IMPORT).with(IMPORT, String.join(",", remaining));
        }
        strongestFirst.add(new Active(rest, importer.profiles(), importer.ranksByPosition()));
        return strongestFirst;
    }

    /** An import of {@code queue.yml} also brings {@code queue-prod.yml} while {@code prod} is active. */
    private List<Active> profileVariants(Active importer, ImportLocation location, int depth, Set<Visit> visited) {
        List<Active> documents = new ArrayList<>();
        for (String profile : importer.profiles().isEmpty() ? profiles : importer.profiles()) {
            imports.load(importer.document().file(), location.pathFor(profile), location.format())
                    .ifPresent(
                            file -> documents.addAll(read(file, new Context(Set.of(profile), false, depth), visited)));
        }
        return documents;
    }

    private static void reportUnfollowed(Diagnostics diagnostics, String text, Optional<ImportLocation> location) {
        if (location.isEmpty()) {
            diagnostics.warn(
                    IMPORT + " of " + ImportLocation.shown(text)
                            + " is stored but not followed; Parley imports only files by a path relative to the importing file");
        } else if (!location.get().isOptional()) {
            throw diagnostics.error(IMPORT + " names " + location.get().path()
                    + ", but there is no such file; correct the path, or put optional: before it");
        }
    }

    private List<String> bounded(FileDocument document, String key, List<String> elements) {
        if (elements.size() > LIST_ELEMENTS_MAX) {
            throw diagnostics(document.file()).error(key + " has more than " + LIST_ELEMENTS_MAX + " elements");
        }
        return elements;
    }

    private Diagnostics diagnostics(ConfigFile file) {
        return new Diagnostics(file.name(), warnings);
    }
}
