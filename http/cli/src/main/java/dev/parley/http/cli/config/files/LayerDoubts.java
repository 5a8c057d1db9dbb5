package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NearMiss;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.http.cli.config.files.format.FileFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files that would fill another layer than the one they were written for. */
final class LayerDoubts {
    private static final String SERVICE_NAME = "spring.application.name";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^:}]*+(?::(.*))?}");

    private static final Set<String> USUAL_ENVIRONMENTS = Set.of(
            "dev", "development", "local", "test", "qa", "uat", "stage", "staging", "preprod", "prod", "production");

    private final List<String> listed;
    private final FileDoubts doubts;
    private final Consumer<String> warnings;
    private final Set<String> storedLayers;
    private final Set<String> storedServices = new HashSet<>();
    private final Set<String> storedEnvironments = new HashSet<>();
    private final Set<String> services;

    /** In lower case, because {@code --env live} does not make {@code shop.Live.json} the file of an environment. */
    private final Set<String> environments = new HashSet<>(USUAL_ENVIRONMENTS);

    /** The services that have a file whose name or folder names an environment. */
    private final Set<String> servicesWithEnvironments = new HashSet<>();

    private final Map<Path, Boolean> hasListedFileByDirectory = new HashMap<>();

    /** The only environment of {@code --env}, if the command has no use for that option. */
    private final Optional<String> unusedEnvironment;

    /**
     * @param storedLayers the prefixes of those that the user may read
     */
    LayerDoubts(
            FileSet files,
            FileOptions options,
            List<String> storedLayers,
            FileDoubts doubts,
            Consumer<String> warnings) {
        this.listed = options.profiles;
        this.doubts = doubts;
        this.warnings = warnings;
        this.storedLayers = Set.copyOf(storedLayers);
        this.services = files.applications();
        for (String prefix : storedLayers) {
            storedServices.add(LayerNames.applicationOf(prefix));
            storedEnvironments.add(LayerNames.profileOf(prefix));
        }
        storedEnvironments.forEach(name -> environments.add(name.toLowerCase(Locale.ROOT)));
        listed.forEach(name -> environments.add(name.toLowerCase(Locale.ROOT)));
        for (FileLayer layer : files.layers()) {
            if (LayerNames.isLayer(layer.prefix()) && layer.sources().stream().anyMatch(this::namesEnvironment)) {
                servicesWithEnvironments.add(LayerNames.applicationOf(layer.prefix()));
            }
        }
        // Nobody means one file for a list of environments, and --prune-layers takes its scope from --env.
        // Pipelines pass the same --env for every directory, including those that have only base files.
        boolean isUnused = listed.size() == 1
                && !options.namesOnlyDirectories()
                && !options.pruneLayers
                && servicesWithEnvironments.isEmpty()
                && files.layers().stream().allMatch(layer -> layer.prefix().endsWith("/" + LayerNames.BASE + "/"));
        unusedEnvironment = listed.stream().findFirst().filter(name -> isUnused && !name.equals(LayerNames.BASE));
    }

    private boolean namesEnvironment(ConfigFile file) {
        return file.scope().profile().isPresent()
                || file.scope().split(file.stem(), listed).profile().isPresent();
    }

    /**
     * @param isDerived whether the layer comes from the file's name, rather than from {@code --to}
     * @param isFirst whether the layer holds none of the files' values yet
     */
    void check(FileChange change, boolean isDerived, boolean isFirst) {
        if (!change.hasEffect() || !LayerNames.isLayer(change.prefix())) {
            return;
        }
        String service = LayerNames.applicationOf(change.prefix());
        boolean isGuessed = isDerived && change.file().scope().application().isEmpty();
        if (service.equals(LayerNames.SHARED)) {
            checkShared(change, isDerived, isGuessed && isFirst);
        } else if (isGuessed
                && isFirst
                && !storedServices.contains(service)
                && !ownName(change).equals(Optional.of(service))) {
            checkNewService(change.file(), service);
        }
        if (isDerived && LayerNames.profileOf(change.prefix()).equals(LayerNames.BASE)) {
            checkBase(change, service);
        }
    }

    /** Every Spring Boot service has an application.yml of its own, but here that file name means the layer of all services. */
    private void checkShared(FileChange change, boolean isDerived, boolean isFirstGuess) {
        Optional<String> name = ownName(change);
        if (name.isPresent() || isFirstGuess && change.file().directory().endsWith("src/main/resources")) {
            String service = name.filter(LayerNames::isApplication).orElse("<service>");
            add(
                    change.file(),
                    (name.isPresent() ? "sets " + SERVICE_NAME : "is among the sources of one service")
                            + ", but would fill " + change.prefix() + ", which every service reads; "
                            + (isDerived
                                    ? "add --service " + service
                                    : "use --to " + LayerNames.prefix(service, LayerNames.profileOf(change.prefix()))));
        }
    }

    /** The service that the change names. A placeholder without a default lets every service supply its own name. */
    private static Optional<String> ownName(FileChange change) {
        return change.scalars().stream()
                .filter(scalar -> PropertyNames.relaxed(scalar.name()).equals(PropertyNames.relaxed(SERVICE_NAME)))
                .map(scalar -> scalar.value().asString(""))
                .findFirst()
                .flatMap(name -> {
                    Matcher placeholder = PLACEHOLDER.matcher(name);
                    return placeholder.matches() ? Optional.ofNullable(placeholder.group(1)) : Optional.of(name);
                })
                .filter(name -> !name.isEmpty() && !name.equals(LayerNames.SHARED));
    }

    private void checkNewService(ConfigFile file, String service) {
        String creates = "would create the service " + service + "; ";
        if (FileLayers.UNLIKELY_APPLICATION.matcher(service).matches() || listed.contains(service)) {
            add(file, creates + "name the file's service with --service");
            return;
        }
        for (int at = service.length() - 2; at > 0; at--) {
            if ("-._".indexOf(service.charAt(at)) < 0) {
                continue;
            }
            String other = service.substring(0, at);
            String suffix = service.substring(at + 1);
            boolean isSeparated = service.charAt(at) != '_';
            Optional<String> meant = environmentMeantBy(other, suffix)
                    .filter(name -> !servicesWithEnvironments.contains(service))
                    .filter(name -> !isSeparated || !environments.contains(suffix.toLowerCase(Locale.ROOT)));
            if (meant.isPresent()) {
                add(
                        file,
                        creates + "if the file is for " + other + " in " + meant.get() + ", its name must begin with "
                                + other + "-" + meant.get());
                return;
            }
            if (!isSeparated) {
                continue;
            }
            String remedy = "if " + suffix + " is an environment of " + other + ", add it to --env";
            // With load-test-prod.yml, load-test is a service.
            boolean isEnvironment = environments.contains(suffix.toLowerCase(Locale.ROOT))
                    && !servicesWithEnvironments.contains(service);
            if (isEnvironment || other.equals(LayerNames.SHARED)) {
                add(file, creates + remedy + ", as in --env " + suffix);
                return;
            }
            // A service such as orders-api beside orders is ordinary.
            if (services.contains(other)) {
                warnings.accept(file.name() + " is read as the service " + service + "; " + remedy);
                return;
            }
        }
    }

    /** Services such as orders-rest exist beside the environment test, so only swapped or repeated letters count as a mistake. */
    private Optional<String> environmentMeantBy(String service, String suffix) {
        boolean isKnown = services.contains(service) || storedServices.contains(service);
        return listed.stream()
                .filter(name -> isKnown && NearMiss.of(suffix).resembles(NearMiss.of(name)))
                .filter(name -> lettersOf(name).equals(lettersOf(suffix)))
                .findFirst();
    }

    private static Set<Integer> lettersOf(String name) {
        return name.toLowerCase(Locale.ROOT).chars().boxed().collect(Collectors.toSet());
    }

    /** A base file beside the files of environments is meant for all of them, whatever their folder is called. */
    private void checkBase(FileChange change, String service) {
        ConfigFile file = change.file();
        String folder = FileFinder.name(file.directory());
        boolean isEnvironment = listed.contains(folder)
                || storedLayers.contains(LayerNames.prefix(service, folder))
                || service.equals(LayerNames.SHARED) && storedEnvironments.contains(folder);
        if (isEnvironment
                && !folder.equals(LayerNames.BASE)
                && !folder.equals(service)
                && !namesEnvironment(file)
                && !servicesWithEnvironments.contains(service)) {
            add(
                    file,
                    "is in the directory " + folder + ", but would fill " + change.prefix()
                            + ", which applies to every environment; pass the parent directory with --folders env --env "
                            + folder + ", or the file with --to " + LayerNames.prefix(service, folder));
            return;
        }
        unusedEnvironment
                .filter(_ -> !hasListedFileByDirectory.computeIfAbsent(file.directory(), this::hasListedFile))
                .ifPresent(environment -> add(
                        file,
                        "would fill " + change.prefix() + ", which applies to every environment, because --env only"
                                + " recognizes file names that end in -" + environment + "; replace --env with --to "
                                + LayerNames.prefix(service, environment)
                                + ", or leave it out to change all environments"));
    }

    /** A command may name only some files of a directory, such as those that a commit has changed. */
    private boolean hasListedFile(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(FileFinder::name)
                    .filter(name -> FileFormat.of(name).isPresent())
                    .map(FileFormat::stemOf)
                    .anyMatch(stem -> listed.contains(stem)
                            || FileScope.Stem.of(stem, listed).profile().isPresent());
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    private void add(ConfigFile file, String predicate) {
        doubts.add(Doubt.WRONG_LAYER, file.name() + " " + predicate);
    }
}
