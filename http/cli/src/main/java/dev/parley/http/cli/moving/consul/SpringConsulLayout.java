package dev.parley.http.cli.moving.consul;

import dev.parley.coordination.config.layer.LayerNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings below {@code spring.cloud.consul.config} that say where an application finds its keys. An export does not contain them.
 *
 * @param prefix the folder that contains all entries, with its slash; empty for the root
 * @param separator between an application and a profile. Commas and colons always separate them, because no name can contain those.
 * @param profiles the names that may follow the separator, which tell {@code shop-prod} from {@code shop-api}
 * @param dataKeys the names of the keys that hold a whole document
 * @param defaultContext the folder that all applications read
 */
record SpringConsulLayout(
        String prefix,
        Optional<String> separator,
        List<String> profiles,
        List<String> dataKeys,
        String defaultContext) {
    static final String DATA_KEY = "data";

    private static final Pattern IN_FOLDER = Pattern.compile("([^/,:]+)(?:(?:,|::?)([^/]+))?/(.*[^/])", Pattern.DOTALL);

    /**
     * An entry in the folder of an application.
     *
     * @param context the application's name in Consul
     * @param name the rest of the key
     */
    record Placed(ConsulEntry entry, String context, Optional<String> profile, String name) {}

    SpringConsulLayout withProfiles(List<String> others) {
        return new SpringConsulLayout(prefix, separator, others, dataKeys, defaultContext);
    }

    /** Empty if the entry is not in a folder. */
    Optional<Placed> place(ConsulEntry entry) {
        Matcher parts = IN_FOLDER.matcher(entry.key().substring(prefix.length()));
        if (!parts.matches()) {
            return Optional.empty();
        }
        var placed = new Placed(entry, parts.group(1), Optional.ofNullable(parts.group(2)), parts.group(3));
        if (placed.profile().isPresent() || separator.isEmpty()) {
            return Optional.of(placed);
        }
        return profiles.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .flatMap(profile -> inProfile(placed, separator.get(), profile).stream())
                .findFirst()
                .or(() -> Optional.of(placed));
    }

    private Optional<Placed> inProfile(Placed placed, String sign, String profile) {
        String context = placed.context();
        String name = placed.name();
        if (context.endsWith(sign + profile)) {
            context = context.substring(0, context.length() - sign.length() - profile.length());
        } else if (sign.equals("/") && name.startsWith(profile + "/")) {
            name = name.substring(profile.length() + 1);
        } else if (sign.equals("/") && name.equals(profile) && ConsulDocuments.isLikely(placed.entry())) {
            name = dataKeys.getFirst(); // some applications use the active profile as their data key
        } else {
            return Optional.empty();
        }
        return Optional.of(new Placed(placed.entry(), context, Optional.of(profile), name));
    }

    /** Parley's name for a context. Empty for the folder {@code application} if Consul does not share it, because Parley would. */
    Optional<String> applicationOf(String context) {
        return context.equals(defaultContext)
                ? Optional.of(LayerNames.SHARED)
                : Optional.of(context).filter(name -> !name.equals(LayerNames.SHARED));
    }

    /** As {@link #applicationOf}, for a key such as {@code orders-prod.yml} of the format {@code FILES}. */
    Optional<String> fileOf(String name) {
        for (String context : List.of(defaultContext, LayerNames.SHARED)) {
            if (name.startsWith(context + ".") || name.startsWith(context + "-")) {
                return applicationOf(context).map(application -> application + name.substring(context.length()));
            }
        }
        return Optional.of(name);
    }
}
