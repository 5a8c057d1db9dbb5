package dev.parley.http.node.config;

import java.time.Duration;
import java.util.Optional;

/**
 * How a cluster maintains its voters by itself.
 *
 * @param replaceAfter how long a voter may be down before another node gets its vote
 */
public record VoterSettings(int wanted, Duration replaceAfter) {

    /** Returns empty if the voters only change by command. */
    static Optional<VoterSettings> from(ConfigSources sources) {
        Duration replaceAfter =
                sources.duration(Setting.CLUSTER_REPLACE_AFTER, Duration.ofSeconds(1), Duration.ofDays(7));
        Optional<Integer> wanted = sources.text(Setting.CLUSTER_VOTERS).map(Integer::parseInt);
        if (wanted.filter(count -> count != 3 && count != 5).isPresent()) {
            throw sources.broken(Setting.CLUSTER_VOTERS, "3 or 5");
        }
        return wanted.map(count -> new VoterSettings(count, replaceAfter));
    }
}
