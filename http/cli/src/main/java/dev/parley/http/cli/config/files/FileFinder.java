package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that a command line names, directly or by their directory. */
final class FileFinder {
    /** What the names of the folders at one depth stand for. */
    enum Level {
        APPLICATION,
        PROFILE
    }

    private static final Set<String> BASE_FOLDERS = Set.of(LayerNames.BASE, "base", "common");

    /** By custom, files with these suffixes are templates or belong to one developer, so skipping them needs no warning. */
    private static final Pattern NO_PROFILE = Pattern.compile("(.*\\.)?(example|sample|template|dist|local)");

    private final FileLoader loader;
    private final List<String> profiles;
    private final List<PathMatcher> excludes;
    private final Consumer<String> warnings;

    /** By absolute path, so that a file counts once when two arguments cover it. */
    private final Map<Path, ConfigFile> files = new LinkedHashMap<>();

    private final Map<Path, String> skipped = new LinkedHashMap<>();

    FileFinder(FileLoader loader, List<String> profiles, List<PathMatcher> excludes, Consumer<String> warnings) {
        this.loader = loader;
        this.profiles = profiles;
        this.excludes = excludes;
        this.warnings = warnings;
    }

    List<ConfigFile> files() {
        return List.copyOf(files.values());
    }

    /** The names of the files and folders that were not read. The name of a folder ends in a slash. */
    List<String> skipped() {
        return skipped.entrySet().stream()
                .filter(entry -> !files.containsKey(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Adds a file or a pipe that the user named. */
    void addNamed(Path file, Optional<FileFormat> givenFormat, FileScope scope) throws IOException {
        boolean isStandardInput = file.equals(FileLoader.STANDARD_INPUT);
        if (!isStandardInput && !Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        String name = name(file);
        Optional<FileFormat> ownFormat = FileFormat.of(name);
        if (ownFormat.isPresent()) {
            add(name, file, FileFormat.stemOf(name), givenFormat.orElse(ownFormat.get()), scope);
        } else if (isStandardInput || !Files.isRegularFile(file) || file.startsWith("/dev")) {
            String pipe = isStandardInput ? "standard input" : file.toString();
            FileFormat format = givenFormat.orElseThrow(
                    () -> new ConfigException(pipe + ": name the format of a pipe with --format"));
            add(pipe, file, "", format, scope);
        } else if (givenFormat.isPresent()) {
            add(name, file, name, givenFormat.get(), scope);
        } else {
            skip(name, file);
        }
    }

    /** @param levels how deep to search, and what the folders at each depth stand for */
    void addDirectory(Path directory, List<Level> levels, FileScope scope) throws IOException {
        // With "--folders env config/prod", the files for production would otherwise go to every environment.
        if (search(directory, "", levels, scope) == 0 && !levels.isEmpty()) {
            throw new ConfigException(
                    directory + " has no subdirectory to read; with --folders, name the directory that contains the"
                            + " subdirectories");
        }
    }

    /** @return how many of the directory's own folders were searched */
    private int search(Path directory, String parent, List<Level> levels, FileScope scope) throws IOException {
        int searched = 0;
        for (Path entry : list(directory)) {
            String name = parent + name(entry);
            if (excludes.stream().anyMatch(glob -> glob.matches(Path.of(name)) || glob.matches(entry.getFileName()))) {
                skip(Files.isDirectory(entry) ? name + "/" : name, entry);
                continue;
            }
            if (!Files.isDirectory(entry)) {
                addFound(name, entry, scope);
                continue;
            }
            Optional<FileScope> inner =
                    levels.stream().findFirst().flatMap(level -> scopeOfFolder(name(entry), level, scope));
            if (inner.isPresent()) {
                search(entry, name + "/", levels.subList(1, levels.size()), inner.get());
                searched++;
            } else {
                skip(name + "/", entry);
            }
        }
        return searched;
    }

    private Optional<FileScope> scopeOfFolder(String folder, Level level, FileScope outer) {
        if (level == Level.APPLICATION) {
            return Optional.of(folder).filter(LayerNames::isApplication).map(outer::withApplication);
        }
        if (BASE_FOLDERS.contains(folder) && !profiles.contains(folder)) {
            return Optional.of(outer.withProfile(LayerNames.BASE));
        }
        boolean isProfile = profiles.isEmpty() ? LayerNames.isProfile(folder) : profiles.contains(folder);
        return isProfile ? Optional.of(outer.withProfile(folder)) : Optional.empty();
    }

    private void addFound(String name, Path file, FileScope scope) throws IOException {
        Optional<FileFormat> format = FileFormat.of(name(file));
        // Opening a named pipe would block. A broken link is opened, so that it causes an error.
        boolean isSpecial = Files.exists(file) && !Files.isRegularFile(file);
        if (format.isEmpty() || isSpecial || isHidden(name(file), scope)) {
            skip(name, file);
            return;
        }
        String stem = FileFormat.stemOf(name(file));
        if (scope.accepts(FileScope.schemaStem(stem, format.get()).orElse(stem), profiles)
                && !hasUnlistedEnding(file, scope)) {
            add(name, file, stem, format.get(), scope);
            return;
        }
        skip(name, file);
        scope.suffixAfterMainStem(stem)
                .filter(suffix -> !NO_PROFILE.matcher(suffix).matches())
                .ifPresent(suffix ->
                        warnings.accept(name + " is not read; if " + suffix + " is an environment, add it to --env"));
    }

    /** Tells {@code shop.env.bak} and {@code shop.env.example} from {@code shop.env.production}. */
    boolean hasUnlistedEnding(Path file, FileScope scope) {
        String name = name(file);
        return FileFormat.ofExtension(name).isEmpty()
                && FileFormat.of(name).isPresent()
                && scope.split(FileFormat.stemOf(name), profiles).profile().isEmpty();
    }

    /** Among the files of several applications, a {@code .env} belongs to a developer. Other hidden files belong to tools. */
    private static boolean isHidden(String name, FileScope scope) {
        return name.startsWith(".")
                && !(name.startsWith(".env") && scope.application().isPresent());
    }

    private void add(String name, Path file, String stem, FileFormat format, FileScope scope) throws IOException {
        Path absolute = file.toAbsolutePath().normalize();
        if (!files.containsKey(absolute) && !name.equals(ExportManifest.NAME)) {
            var loaded = new ConfigFile(name, file, stem, format, scope, loader.read(name, file), false);
            files.put(absolute, NacosLists.named(loaded, warnings));
        }
    }

    void skip(String name, Path file) {
        skipped.put(file.toAbsolutePath().normalize(), name);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> listing = Files.list(directory)) {
            return listing.sorted().toList();
        }
    }

    static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
