package dev.parley.http.cli.moving.consul;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.moving.consul.SpringConsulLayout.Placed;
import dev.parley.http.node.config.ConfigException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Looks for signs that the applications read an export in another way than the command's options say. */
final class ConsulLayoutCheck {
    private static final List<String> USUAL_SEPARATORS = List.of("/", "-", "_", ".");
    private static final Predicate<String> IS_ENVIRONMENT = Pattern.compile(
                    "(?i)(local|docker|dev|develop|development|test|testing|qa|sit|uat|stg|stage|staging|pre|preprod|pro|prd|prod|production|live)\\d*")
            .asMatchPredicate();

    /** An entry that would go into a base layer, but seems to belong to a profile. */
    private record Suspect(Placed placed, String profile) {}

    private final SpringConsulLayout layout;
    private final List<Placed> entries;

    private ConsulLayoutCheck(SpringConsulLayout layout, List<ConsulEntry> all) {
        this.layout = layout;
        entries = all.stream().flatMap(entry -> layout.place(entry).stream()).toList();
    }

    /**
     * @return the layout, with the apparent profiles if it has a separator and lists none
     * @throws ConfigException if the document of one environment would become readable in all environments
     */
    static SpringConsulLayout checked(SpringConsulLayout given, List<ConsulEntry> entries, Consumer<String> warnings) {
        SpringConsulLayout layout = given;
        if (given.separator().isPresent() && given.profiles().isEmpty()) {
            layout = given.withProfiles(profilesOf(new ConsulLayoutCheck(given, entries)
                    .suspects(given.separator().get())));
            if (USUAL_SEPARATORS.contains(given.separator().get())) {
                warnings.accept("the separator also occurs within names, so the environments were guessed: "
                        + (layout.profiles().isEmpty() ? "none" : String.join(", ", layout.profiles()))
                        + "; if that is wrong or incomplete, list them with --env");
            }
        }
        var check = new ConsulLayoutCheck(layout, entries);
        layout.separator()
                .map(List::of)
                .orElse(USUAL_SEPARATORS)
                .forEach(separator -> check.checkProfiles(separator, warnings));
        check.checkDataKeys(warnings);
        check.checkPrefix(warnings);
        String shared = layout.defaultContext();
        if (!shared.equals(LayerNames.SHARED)
                && entries.stream().noneMatch(entry -> entry.key().startsWith(given.prefix() + shared))) {
            warnings.accept("the export has no keys of the default context " + shared + "; check its spelling");
        }
        return layout;
    }

    private void checkProfiles(String separator, Consumer<String> warnings) {
        List<Suspect> suspects = suspects(separator);
        if (suspects.isEmpty()) {
            return;
        }
        String keys = ConsulEntry.summary(
                suspects.stream().map(suspect -> suspect.placed().entry()).toList());
        String profiles = String.join(",", profilesOf(suspects));
        String advice = layout.separator().isPresent()
                ? "add " + profiles + " to --env"
                : "add --env-separator " + separator + " --env " + profiles;
        if (separator.equals("/")
                && suspects.stream()
                        .anyMatch(suspect -> IS_ENVIRONMENT.test(suspect.profile()) && isDocument(suspect.placed()))) {
            throw new ConfigException("nothing was written, because every environment could read " + keys
                    + " of single environments; " + advice + ", or use --env-separator , if these are ordinary values");
        }
        warnings.accept(keys + " may belong to environments, but went into "
                + (separator.equals("/") ? "base layers, which every environment reads" : "separate services")
                + "; if so, " + advice);
    }

    private void checkDataKeys(Consumer<String> warnings) {
        List<Placed> documents = entries.stream()
                .filter(placed -> !layout.dataKeys().contains(placed.name()) && isDocument(placed))
                .toList();
        if (!documents.isEmpty()) {
            warnings.accept(
                    ConsulEntry.summary(documents.stream().map(Placed::entry).toList())
                            + " may hold whole documents; to import their properties, add an option such as --data-key "
                            + ConsulEntry.quoted(documents.getFirst().name()));
        }
    }

    private void checkPrefix(Consumer<String> warnings) {
        entries.stream()
                .map(Placed::context)
                .filter(IS_ENVIRONMENT)
                .sorted()
                .findFirst()
                .ifPresent(context -> warnings.accept(
                        context + " is read as a service; if it is an environment, import it alone with --prefix "
                                + layout.prefix() + context + "/, and rename the directories " + LayerNames.BASE
                                + " to " + context));
    }

    private List<Suspect> suspects(String separator) {
        return entries.stream()
                .filter(placed -> placed.profile().isEmpty())
                .flatMap(placed -> (separator.equals("/")
                                ? profileInName(placed)
                                : profileInContext(placed.context(), separator))
                        .filter(LayerNames::isProfile).map(profile -> new Suspect(placed, profile)).stream())
                .toList();
    }

    private Optional<String> profileInName(Placed placed) {
        String[] parts = placed.name().split("/", 2);
        if (layout.dataKeys().contains(placed.name()) || IS_ENVIRONMENT.test(placed.context())) {
            return Optional.empty();
        }
        boolean isProfile = IS_ENVIRONMENT.test(parts[0])
                ? parts.length > 1 || isDocument(placed)
                : parts.length > 1 && layout.dataKeys().contains(parts[1]) && isDocument(placed);
        return isProfile ? Optional.of(parts[0]) : Optional.empty();
    }

    private Optional<String> profileInContext(String context, String separator) {
        for (int at = context.lastIndexOf(separator); at > 0; at = context.lastIndexOf(separator, at - 1)) {
            String application = context.substring(0, at);
            String profile = context.substring(at + separator.length());
            if (IS_ENVIRONMENT.test(profile)
                    || application.equals(layout.defaultContext())
                    || !USUAL_SEPARATORS.contains(separator)) {
                return Optional.of(profile);
            }
        }
        return Optional.empty();
    }

    private boolean isDocument(Placed placed) {
        return layout.dataKeys().stream().anyMatch(key -> placed.name().endsWith("/" + key))
                ? ConsulDocuments.fileFor(placed.entry()).isPresent()
                : ConsulDocuments.isLikely(placed.entry());
    }

    private static List<String> profilesOf(List<Suspect> suspects) {
        return suspects.stream().map(Suspect::profile).distinct().sorted().toList();
    }
}
