package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.FileFinder.Level;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.node.config.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options of {@code plan} and {@code apply} that say which files go into which layers. */
final class FileOptions {
    @Option(
            names = "--env",
            split = ",",
            converter = OneLine.class,
            paramLabel = "<environment>",
            description = "Recognize these comma-separated environments at the end of file names. With prod,"
                    + " orders-prod.yml holds the prod values of orders.")
    List<String> profiles = new ArrayList<>();

    @Option(
            names = "--to",
            converter = OneLine.class,
            paramLabel = "<prefix>",
            description = "Store a single file below this prefix instead of in a layer. Use / for the root.")
    Optional<String> to = Optional.empty();

    @Option(
            names = "--prune",
            description = "Delete the entries of the files' layers that are not in the files. Secrets are kept.")
    boolean prune;

    @Option(
            names = "--prune-layers",
            description = "Delete the layers that no longer have a file, within the services and environments"
                    + " being applied. Secrets are kept.")
    boolean pruneLayers;

    @Option(
            names = "--order",
            description =
                    "Give the order of the files also to the stored maps that are still sorted and do not change.")
    boolean reorders;

    @Option(
            names = "--service",
            converter = OneLine.class,
            paramLabel = "<service>",
            description = "Assign files with generic names, such as .env, appsettings.json, values.yaml and"
                    + " application.yml, to this service.")
    Optional<String> application = Optional.empty();

    @Option(
            names = "--folders",
            converter = OneLine.class,
            paramLabel = "<layout>",
            description = "Also read subdirectories, and interpret their names by this layout: service, env,"
                    + " service/env or env/service.")
    Optional<String> folders = Optional.empty();

    @Option(
            names = "--format",
            converter = OneLine.class,
            paramLabel = "<format>",
            description = "Read standard input or the named files in this format: yaml, properties, env, json or toml.")
    Optional<String> format = Optional.empty();

    @Option(
            names = "--skip-documents",
            description =
                    "Skip the Spring documents that no layer can hold, such as one for !prod, instead of failing.")
    boolean skipDocuments;

    @Option(
            names = "--exclude",
            converter = OneLine.class,
            paramLabel = "<glob>",
            description = "Skip the files and subdirectories whose name or relative path matches this"
                    + " pattern. May be repeated.")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--expand",
            description = "Expand variable references in an env file, using the earlier lines of that file.")
    boolean expand;

    @Parameters(
            arity = "1..*",
            paramLabel = "<file>",
            description = "YAML, properties, env, JSON or TOML files, or a directory that contains them. Use - for"
                    + " standard input.")
    List<Path> arguments = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    CommandSpec spec = CommandSpec.create();

    private ExportManifest manifest = ExportManifest.empty();

    private ExportRestoration restoration = ExportRestoration.NONE;

    private FileNotes notes = new FileNotes();

    /** What the parsers have noticed in the files that were read. */
    FileNotes notes() {
        return notes;
    }

    /** Empty unless the files that were read belong to an export. */
    ExportManifest manifest() {
        return manifest;
    }

    ExportRestoration restoration() {
        return restoration;
    }

    /** @throws ConfigException when a file is missing or cannot be used */
    FileSet read(InputStream standardInput, Consumer<String> warnings) {
        check();
        FileLoader loader = new FileLoader(arguments, standardInput);
        readManifest(loader);
        List<String> known = Stream.concat(profiles.stream(), manifest.profiles().stream())
                .distinct()
                .toList();
        FileFinder finder =
                new FileFinder(loader, known, excludes.stream().map(this::glob).toList(), warnings);
        try {
            for (Path argument : arguments) {
                find(argument, finder);
            }
        } catch (IOException unreadable) {
            throw new ConfigException(FileFailure.sentence(unreadable));
        }
        List<ConfigFile> files = finder.files().stream()
                .map(file -> expand ? file.expanded() : file)
                .toList();
        // These options send the values to other layers than those that have accepted them.
        restoration = to.isPresent() || application.isPresent()
                ? ExportRestoration.NONE
                : ExportRestoration.of(manifest, files);
        SpringDocuments documents = new SpringDocuments(known, skipDocuments, loader, warnings);
        notes = documents.notes();
        if (to.isEmpty() || files.isEmpty()) {
            FileSet all = manifest.complete(FileSet.of(files, finder.skipped(), documents, warnings));
            if (application.isEmpty()
                    && excludes.isEmpty()
                    && arguments.stream().allMatch(Files::isDirectory)) {
                manifest.requireSecretsIn(all);
            }
            return all;
        }
        return new FileSet(
                List.of(FileLayers.below(prefix(), files.getFirst(), documents, warnings)), Map.of(), List.of());
    }

    private void readManifest(FileLoader loader) {
        try {
            manifest = ExportManifest.find(arguments, loader);
        } catch (IOException unreadable) {
            throw new ConfigException(FileFailure.sentence(unreadable));
        }
        if (to.isPresent()
                || application.isPresent()
                || excludes.stream().anyMatch(pattern -> glob(pattern).matches(Path.of(ExportManifest.NAME)))) {
            manifest = manifest.withoutContent();
        }
    }

    private void find(Path argument, FileFinder finder) throws IOException {
        FileScope scope = new FileScope(application, Optional.empty());
        String name = FileFinder.name(argument);
        if (Files.isDirectory(argument)) {
            finder.addDirectory(argument, levels(), scope);
        } else if (to.isEmpty()
                && application.isEmpty()
                && Files.exists(argument)
                && finder.hasUnlistedEnding(argument, scope)) {
            // The shell expands config/* to shop.env.example, too.
            finder.skip(name, argument);
        } else if (to.isEmpty()
                && application.isEmpty()
                && format.isPresent()
                && FileFormat.of(name).isEmpty()) {
            throw usage(argument + " has no file name from which to derive a layer; add --service or --to");
        } else {
            finder.addNamed(argument, format.map(this::formatNamed), scope);
        }
    }

    ConfigException nothingFound() {
        return new ConfigException("found no file with entries in "
                + arguments.stream().map(Path::toString).collect(Collectors.joining(", ")) + "; files must end in "
                + FileFormat.extensions()
                + " unless --format is given, .env files need --service or --to, and subdirectories need --folders");
    }

    /** Only a directory shows that a file is absent. A command that names files may simply have left the others out. */
    boolean namesOnlyDirectories() {
        return arguments.stream().allMatch(Files::isDirectory);
    }

    private List<Level> levels() {
        if (folders.isEmpty()) {
            return List.of();
        }
        return switch (folders.get()) {
            case "service" -> List.of(Level.APPLICATION);
            case "env" -> List.of(Level.PROFILE);
            case "service/env" -> List.of(Level.APPLICATION, Level.PROFILE);
            case "env/service" -> List.of(Level.PROFILE, Level.APPLICATION);
            default ->
                throw usage(
                        "--folders must be service, env, service/env or env/service, but was '" + folders.get() + "'");
        };
    }

    private PathMatcher glob(String pattern) {
        try {
            return FileSystems.getDefault().getPathMatcher("glob:" + pattern.replaceFirst("/$", ""));
        } catch (IllegalArgumentException malformed) {
            throw usage("--exclude must be a glob such as '*.json', but was '" + pattern + "'");
        }
    }

    /** sops calls the env format dotenv. */
    private FileFormat formatNamed(String name) {
        return FileFormat.ofExtension(name.equals("dotenv") ? ".env" : "." + name)
                .orElseThrow(
                        () -> usage("--format must be yaml, properties, env, json or toml, but was '" + name + "'"));
    }

    private void check() {
        for (String profile : profiles) {
            if (!LayerNames.isProfile(profile)) {
                throw usage("an environment must be " + LayerNames.RULE + ", but was '" + profile + "'");
            }
        }
        if (application.isPresent() && !LayerNames.isApplication(application.get())) {
            throw usage("--service must be " + LayerNames.RULE + ", but was '" + application.get() + "'");
        }
        if (levels().contains(Level.APPLICATION) && application.isPresent()) {
            throw usage("--service cannot be combined with --folders " + folders.orElseThrow());
        }
        if ((folders.isPresent() || !excludes.isEmpty()) && !namesOnlyDirectories()) {
            throw usage("with --folders or --exclude, every argument must be a directory");
        }
        if (format.isPresent() && arguments.stream().anyMatch(Files::isDirectory)) {
            throw usage("--format applies to files and pipes, and cannot be used with a directory");
        }
        // "--service shop --env prod -" reads as if the pipe went to prod, but its values would reach every profile.
        if (to.isEmpty()
                && !profiles.isEmpty()
                && format.isPresent()
                && arguments.stream().anyMatch(argument -> FileFormat.of(FileFinder.name(argument))
                        .isEmpty())) {
            throw usage(
                    "--env needs file names; to fill one environment from a pipe, use --to <service>/<environment>/");
        }
        if (to.isPresent()) {
            checkSinglePrefix();
        }
    }

    private void checkSinglePrefix() {
        if (!profiles.isEmpty()) {
            throw usage("--to cannot be combined with --env");
        }
        if (application.isPresent() || pruneLayers) {
            throw usage("--to cannot be combined with --service or --prune-layers");
        }
        if (arguments.size() > 1 || Files.isDirectory(arguments.getFirst())) {
            throw usage("--to takes exactly one file");
        }
        // An unset shell variable in --to "$PREFIX/" must not delete the whole configuration.
        if (prune && prefix().isEmpty()) {
            throw usage("--prune cannot be combined with --to /, because it could delete the whole configuration");
        }
    }

    private String prefix() {
        String given = to.orElseThrow();
        if (given.isEmpty() || given.equals("/")) {
            return "";
        }
        return given.endsWith("/") ? given : given + "/";
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
