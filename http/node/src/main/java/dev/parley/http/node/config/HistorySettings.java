package dev.parley.http.node.config;

import java.time.Duration;

/**
 * What the cluster keeps of its history.
 *
 * @param age zero: however old
 * @param revisions zero: however much
 */
public record HistorySettings(Duration age, long revisions) {
    static HistorySettings from(ConfigSources sources) {
        return new HistorySettings(
                sources.duration(Setting.COMPACTION_AGE, Duration.ZERO, Duration.ofHours(1_000_000)),
                sources.text(Setting.COMPACTION_REVISIONS).map(Long::parseLong).orElse(0L));
    }
}
