package dev.parley.coordination.config.layer;

import dev.parley.store.data.LayerPath;
import java.util.Optional;

/**
 * The entry {@code <service>/_declared/<environment>} says that a layer exists although it has no entries. No environment can have that
 * name, so no program reads the entry. As an ordinary entry, it has a history, and is renamed, exported and deleted with its service.
 */
public final class Declarations {
    private static final String SEGMENT = "_declared";

    private Declarations() {}

    /** @param environment {@link LayerNames#BASE} to declare only the service */
    public static String pathOf(String service, String environment) {
        return LayerNames.prefix(service, SEGMENT) + environment;
    }

    /** Whether this is the prefix of one service's declarations. */
    public static boolean isPrefix(String prefix) {
        return split(prefix).filter(parts -> parts.entry().isEmpty()).isPresent();
    }

    /** The environment that the entry at this path declares. */
    public static Optional<String> environmentOf(String path) {
        return split(path).map(LayerPath::entry).filter(LayerNames::isProfile);
    }

    private static Optional<LayerPath> split(String path) {
        return LayerPath.split(path)
                .filter(parts -> parts.profile().equals(SEGMENT) && LayerNames.isApplication(parts.application()));
    }
}
