package dev.parley.http.node.config;

import dev.parley.coordination.secret.SealingKeys;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** The settings that should agree between nodes, because the result would otherwise depend on which node leads or is asked. */
final class SharedSettings {
    private static final String UNSET = "not set";

    private static final List<Setting> BY_VALUE = List.of(
            Setting.CLUSTER_VOTERS,
            Setting.CLUSTER_REPLACE_AFTER,
            Setting.TLS_MODE,
            Setting.TLS_CLIENT_CERTIFICATES,
            Setting.TLS_COMMON_NAME_AS_USER,
            Setting.SPRING_STALE_READS,
            Setting.AUDIT_LEVEL,
            Setting.AUDIT_WHEN_FULL,
            Setting.HOOKS_HOSTS,
            Setting.HOOKS_NETWORKS,
            Setting.ETCD_VERSION,
            Setting.ZOOKEEPER_SESSION_TIMEOUT,
            Setting.LOG_BYTES_MAX,
            Setting.COMPACTION_AGE,
            Setting.COMPACTION_REVISIONS,
            Setting.LIMITS_KEY_BYTES,
            Setting.LIMITS_VALUE_BYTES,
            Setting.LIMITS_OPERATIONS,
            Setting.LIMITS_REQUEST_BYTES);

    /** Their values may differ between machines, or hold a password. */
    private static final List<Setting> BY_PRESENCE = List.of(Setting.HOOKS_SECRET_FILE, Setting.PROMETHEUS_URL);

    private SharedSettings() {}

    /** Equal values get the same text, however they were written. */
    static Map<String, String> from(ConfigSources sources, SealingKeys keys) {
        Map<String, String> values = new TreeMap<>();
        BY_VALUE.forEach(setting -> values.put(setting.key(), valueOf(setting, sources)));
        BY_PRESENCE.forEach(setting -> values.put(setting.key(), sources.isGiven(setting) ? "set" : UNSET));
        values.put(
                Setting.CONFIG_KEY_FILE.key(),
                sorted(keys.ids().stream().map(id -> "key " + id).toList()));
        return Collections.unmodifiableMap(values);
    }

    private static String valueOf(Setting setting, ConfigSources sources) {
        if (setting.kind().isList()) {
            return sorted(sources.list(setting));
        }
        Optional<String> text = sources.text(setting);
        return switch (setting.kind()) {
            case DURATION -> text.flatMap(Units::duration).map(Units::format).orElse(UNSET);
            case BYTES -> text.flatMap(Units::bytes).map(Units::formatBytes).orElse(UNSET);
            default -> text.orElse(UNSET);
        };
    }

    private static String sorted(List<String> items) {
        return items.isEmpty() ? UNSET : String.join(",", new TreeSet<>(items));
    }
}
