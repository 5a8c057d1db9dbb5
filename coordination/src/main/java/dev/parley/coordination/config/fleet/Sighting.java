package dev.parley.coordination.config.fleet;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows about an instance. Nodes exchange sightings as JSON, with durations instead of times, because their clocks may differ.
 *
 * @param profiles empty for a client that reads paths without layers
 * @param absentMillis since its last request ended; 0 while a request is open
 * @param details null if the sighting only stands for a target, whose instances are not listed
 */
public record Sighting(
        String name,
        List<String> labels,
        List<String> profiles,
        String node,
        long absentMillis,
        @Nullable Details details) {
    /** Long enough for an instance to renew its poll, or to move to another node. */
    public static final long GONE_AFTER_MILLIS = 10_000;

    /** The application under which clients without layers are listed. */
    public static final String NO_APPLICATION = "";

    /** What the latest poll of an instance said, from the least to the most alarming. */
    public enum Standing {
        LEFT,
        /** The instance does not report in its polls. */
        UNREPORTED,
        CURRENT,
        BEHIND,
        REJECTED
    }

    /**
     * @param reason for a rejection, or for the lack of a verdict
     * @param revision at which the node last compared the instance's version with the configuration
     * @param ownLayers whose values the reason can quote; a node of version 1.4 or earlier sends none
     */
    public record Report(Standing standing, String reason, long revision, List<String> ownLayers) {
        public static final Report NONE = new Report(Standing.UNREPORTED, "", 0, List.of());

        public Report {
            ownLayers = Objects.requireNonNullElse(ownLayers, List.of());
        }
    }

    /**
     * @param session whether the instance has promised to keep reporting
     * @param path the path or prefix that a client without layers reads
     */
    public record Details(boolean session, ProgramScope scope, String path, boolean prefix, Report report) {
        public static final Details NONE = new Details(false, ProgramScope.ALL, "", false, Report.NONE);

        public Details with(Report latest) {
            return new Details(session, scope, path, prefix, latest);
        }

        /** What the instance uses, in the form of {@link TargetParts}. The cluster records that only for sessions. */
        String part() {
            if (session && prefix) {
                return TargetParts.of(path);
            }
            return session && !scope.uses().isEmpty() ? scope.part() : TargetParts.EVERYTHING;
        }

        KeyRange range() {
            Bytes text = Bytes.utf8(path);
            return prefix || Key.ruleBrokenBy(text).isPresent()
                    ? KeyRange.prefix(text)
                    : KeyRange.single(new Key(text));
        }
    }

    /** Identifies the instance within its application, and orders the list. */
    public String key() {
        return name + "," + String.join(",", profiles);
    }

    public Details known() {
        return details == null ? Details.NONE : details;
    }

    public boolean hasGone() {
        return absentMillis >= GONE_AFTER_MILLIS || known().report().standing() == Standing.LEFT;
    }

    /** Of two sightings of one instance, which may have moved or have several bindings, the one that describes it better. */
    public static Sighting preferred(Sighting one, Sighting other) {
        if (one.absentMillis() != other.absentMillis()) {
            return one.absentMillis() < other.absentMillis() ? one : other;
        }
        return one.known().report().standing().compareTo(other.known().report().standing()) >= 0 ? one : other;
    }
}
