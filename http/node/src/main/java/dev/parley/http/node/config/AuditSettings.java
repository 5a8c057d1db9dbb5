package dev.parley.http.node.config;

import dev.parley.http.audit.AuditLevel;
import dev.parley.http.audit.AuditWriter.WhenFull;
import java.util.Optional;

/** @param level empty: the usual one, while the cluster has rights */
public record AuditSettings(Optional<AuditLevel> level, WhenFull whenFull) {
    static AuditSettings from(ConfigSources sources) {
        return new AuditSettings(
                sources.text(Setting.AUDIT_LEVEL).flatMap(AuditLevel::named),
                sources.required(Setting.AUDIT_WHEN_FULL).equals("refuse") ? WhenFull.REFUSE : WhenFull.DROP);
    }
}
