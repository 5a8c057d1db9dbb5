package dev.parley.http.node.config;

import dev.parley.store.command.EntryCodec;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * @param logBytesMax bytes of the replicated log that are not trimmed
 * @param reserveBytes of the disk
 * @param formatLevelMax empty unless the operator holds the format level
 */
public record StorageSettings(
        long memtableBytes,
        Duration flushInterval,
        long logBytesMax,
        long reserveBytes,
        Duration stallTimeout,
        Duration scrubInterval,
        OptionalInt formatLevelMax) {
    static StorageSettings from(ConfigSources sources) {
        return new StorageSettings(
                sources.bytes(Setting.STORAGE_MEMTABLE_BYTES, 1 << 20, 1 << 30),
                sources.duration(Setting.STORAGE_FLUSH_INTERVAL, Duration.ofMillis(100), Duration.ofHours(1)),
                sources.bytes(Setting.LOG_BYTES_MAX, 1 << 20, 1L << 36),
                sources.bytes(Setting.STORAGE_RESERVE, 1, 1L << 40),
                sources.duration(Setting.STORAGE_STALL_TIMEOUT, Duration.ofSeconds(1), Duration.ofMinutes(10)),
                sources.duration(Setting.STORAGE_SCRUB_INTERVAL, Duration.ofSeconds(1), Duration.ofDays(365)),
                formatLevelMax(sources));
    }

    private static OptionalInt formatLevelMax(ConfigSources sources) {
        if (!sources.isGiven(Setting.CLUSTER_FORMAT_LEVEL_MAX)) {
            return OptionalInt.empty();
        }
        int level = sources.number(Setting.CLUSTER_FORMAT_LEVEL_MAX);
        // A higher level would hold nothing, so a typo would make the upgrade final.
        if (level > EntryCodec.FORMAT_LEVEL) {
            throw sources.broken(Setting.CLUSTER_FORMAT_LEVEL_MAX, "at most the level that parley --version shows");
        }
        if (level < EntryCodec.LOWEST_SERVED_LEVEL) {
            throw sources.broken(
                    Setting.CLUSTER_FORMAT_LEVEL_MAX,
                    "at least " + EntryCodec.LOWEST_SERVED_LEVEL
                            + " (to leave a lower level, raise or remove the setting on all nodes first)");
        }
        return OptionalInt.of(level);
    }
}
