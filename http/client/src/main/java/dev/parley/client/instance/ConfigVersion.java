package dev.parley.client.instance;

import java.util.Map;
import java.util.Set;

/** One delivery of values, which verdicts refer to. Versions are compared by identity, because equal values can be delivered twice. */
public final class ConfigVersion {
    /** How a version was delivered, which decides how it is reported. */
    public enum Origin {
        /** By a node that takes the verdict from the next poll. */
        POLL,

        /** By a watch, which needs separate reports. */
        LEGACY,

        /** By an anonymous read, in place of legacy values that still contain a roll-out which this client has rejected. */
        SUBSTITUTE
    }

    final Origin origin;
    final boolean isStable;

    // Only LegacyReports reads these three.
    final long revision;
    final Map<String, String> layers;
    final Set<Long> rollouts;

    /** A 304 replaces it, because it also carries the node's receipt for the reports. */
    volatile String etag;

    /** Is set when the program accepts the values. */
    volatile RestartNeed restart = RestartNeed.NONE;

    public ConfigVersion(
            Origin origin,
            String etag,
            boolean isStable,
            long revision,
            Map<String, String> layers,
            Set<Long> rollouts) {
        this.origin = origin;
        this.etag = etag;
        this.isStable = isStable;
        this.revision = revision;
        this.layers = layers;
        this.rollouts = rollouts;
    }

    /** Whether the values contain nothing of an unfinished roll-out, and may therefore be cached. */
    public boolean isStable() {
        return isStable;
    }
}
