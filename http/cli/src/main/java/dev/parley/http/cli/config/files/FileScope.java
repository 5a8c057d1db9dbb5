package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a file's folders and {@code --service} say about its layer. The file's name supplies the rest. */
public record FileScope(Optional<String> application, Optional<String> profile) {
    static final FileScope NONE = new FileScope(Optional.empty(), Optional.empty());

    /** What Spring, .NET, Helm, dotenv and node-config call the main file of any application. */
    private static final List<String> GENERIC_STEMS =
            List.of("application", "appsettings", "values", "config", "settings", "default", "");

    private static final String SCHEMA_SUFFIX = ".schema";

    /** A file name without its extension, split before the profile. */
    record Stem(String base, Optional<String> profile) {
        /** The longest listed profile that follows a dash or a dot wins. */
        static Stem of(String stem, List<String> profiles) {
            return profiles.stream()
                    .filter(profile -> stem.endsWith("-" + profile) || stem.endsWith("." + profile))
                    .max(Comparator.comparingInt(String::length))
                    .map(profile ->
                            new Stem(stem.substring(0, stem.length() - profile.length() - 1), Optional.of(profile)))
                    .orElseGet(() -> new Stem(stem, Optional.empty()));
        }
    }

    FileScope withApplication(String name) {
        return new FileScope(Optional.of(name), profile);
    }

    FileScope withProfile(String name) {
        return new FileScope(application, Optional.of(name));
    }

    /** The {@code orders} of {@code orders.schema.json}; empty for a file that is no schema. */
    static Optional<String> schemaStem(String stem, FileFormat format) {
        return format.isJson() && stem.toLowerCase(Locale.ROOT).endsWith(SCHEMA_SUFFIX)
                ? Optional.of(stem.substring(0, stem.length() - SCHEMA_SUFFIX.length()))
                : Optional.empty();
    }

    /** The folder of an application also holds files such as {@code Chart.yaml} and {@code package.json}, which are not its settings. */
    boolean accepts(String stem, List<String> profiles) {
        return application.isEmpty() || isMainStem(split(stem, profiles).base());
    }

    /** The {@code Staging} of {@code appsettings.Staging}. */
    Optional<String> suffixAfterMainStem(String stem) {
        return IntStream.range(0, stem.length() - 1)
                .filter(at -> "-.".indexOf(stem.charAt(at)) >= 0 && isMainStem(stem.substring(0, at)))
                .mapToObj(at -> stem.substring(at + 1))
                .findFirst();
    }

    private boolean isMainStem(String stem) {
        return application.filter(stem::equalsIgnoreCase).isPresent()
                || GENERIC_STEMS.contains(stem.toLowerCase(Locale.ROOT));
    }

    Stem split(String stem, List<String> listed) {
        List<String> profiles = Stream.concat(listed.stream(), profile.stream()).toList();
        if (application.filter(stem::equals).isPresent()) {
            return new Stem(stem, Optional.empty());
        }
        return application.isPresent() && profiles.contains(stem)
                ? new Stem("", Optional.of(stem))
                : Stem.of(stem, profiles);
    }

    /** @throws ConfigException when the name gives no layer, or contradicts the folder */
    String destinationOf(String file, String stem, List<String> profiles) {
        if (!accepts(stem, profiles)) {
            throw new ConfigException(file + ": the file name does not say which layer of " + application.orElseThrow()
                    + " it fills; add its environment to --env, or name a prefix with --to");
        }
        Stem parts = split(stem, profiles);
        String name = application.orElse(parts.base());
        if (!LayerNames.isApplication(name)) {
            throw new ConfigException(file + ": the file name must begin with a service's name (" + LayerNames.RULE
                    + "); name the service with --service, or a prefix with --to");
        }
        String ofFolder = profile.orElse(LayerNames.BASE);
        String ofName = parts.profile().orElse(ofFolder);
        if (!ofFolder.equals(LayerNames.BASE) && !ofFolder.equals(ofName)) {
            throw new ConfigException(file + ": the directory is for the environment " + ofFolder
                    + ", but the file name is for " + ofName);
        }
        return LayerNames.prefix(name, ofName);
    }
}
