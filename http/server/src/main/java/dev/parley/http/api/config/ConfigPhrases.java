package dev.parley.http.api.config;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.audit.AuditText;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.ValuePaths;
import java.util.List;

/** How the audit log names the values that a request concerns. It gets their paths, and never their content. */
public final class ConfigPhrases {
    private ConfigPhrases() {}

    /** One path, or for example "3 values of orders in prod (db.host, pool, timeout)". */
    public static String values(List<Key> keys) {
        return ValuePaths.ofKeys(keys).phrase(ConfigPhrases::named);
    }

    private static String named(List<String> paths) {
        if (paths.size() == 1) {
            return AuditText.name(paths.getFirst());
        }
        String count = paths.size() + " values";
        String layer = commonPrefix(paths, 2);
        if (LayerNames.isLayer(layer)) {
            return count + " of " + LayerNames.applicationOf(layer) + " in " + LayerNames.profileOf(layer)
                    + namesBelow(layer, paths);
        }
        String service = commonPrefix(paths, 1);
        return count
                + (service.isEmpty() ? "" : " of " + AuditText.name(service.substring(0, service.length() - 1)))
                + namesBelow(service, paths);
    }

    static String release(List<ConfigChange> changes) {
        boolean onlyDeletes = changes.stream().allMatch(change -> change.json().isEmpty());
        return (onlyDeletes ? "delete " : "change ") + valuesOf(changes);
    }

    static String rollback(List<ConfigChange> changes, long revision) {
        return "roll back " + valuesOf(changes) + " to revision " + revision;
    }

    public static String valuesOf(List<ConfigChange> changes) {
        return values(changes.stream().map(ConfigChange::path).toList());
    }

    /** For example "orders in prod". */
    static String target(ApplicationReads.Query query) {
        return AuditText.list(query.applications()) + " in " + AuditText.list(query.profiles());
    }

    /** The first segments with their slashes, if all paths share them, and otherwise nothing. */
    private static String commonPrefix(List<String> paths, int segments) {
        String first = paths.isEmpty() ? "" : paths.getFirst();
        String[] parts = first.split("/", segments + 1);
        String prefix = parts.length > segments ? first.substring(0, first.length() - parts[segments].length()) : "";
        return paths.stream().allMatch(path -> path.startsWith(prefix)) ? prefix : "";
    }

    private static String namesBelow(String prefix, List<String> paths) {
        List<String> names =
                paths.stream().map(path -> path.substring(prefix.length())).toList();
        return " (" + AuditText.list(names) + ")";
    }
}
