package dev.parley.consistency.checker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Judges the availability of a cluster during a stall of one node's files, from requests that were repeated throughout the stall.
 *
 * <p>A gap is a period in which a healthy node acknowledged no write. No gap may last more than five seconds. An overloaded machine would
 * cause false alarms, so a gap is shortened by the time in which a healthy node was slow to answer {@code /livez}, which takes a processor
 * but neither a disk nor a quorum.
 */
public final class StallChecker {
    private static final Duration GAP_MAX = Duration.ofSeconds(5);
    private static final Duration PROMPT = Duration.ofMillis(500);

    /**
     * One request, with times on a monotonic clock.
     *
     * @param status 0 if there was no response
     */
    public record Probe(long sentMillis, long endedMillis, int status) {
        public boolean succeeded() {
            return status >= 200 && status < 300;
        }
    }

    /**
     * The requests of one round, each list in the order in which they were sent.
     *
     * @param stall names the victim and its stalled files, for the findings
     * @param fromMillis when the stall began
     * @param toMillis when the observation ended
     * @param writes the writes through each healthy node, by the node's name
     * @param liveness the requests for {@code /livez} to each healthy node
     * @param victimLiveness the requests for {@code /livez} to the victim
     */
    public record Observation(
            String stall,
            long fromMillis,
            long toMillis,
            Map<String, List<Probe>> writes,
            List<List<Probe>> liveness,
            List<Probe> victimLiveness) {}

    private record Gap(long fromMillis, long toMillis) {
        long millis() {
            return toMillis - fromMillis;
        }

        long overlapMillis(Probe probe) {
            return Math.max(0, Math.min(toMillis, probe.endedMillis()) - Math.max(fromMillis, probe.sentMillis()));
        }
    }

    private StallChecker() {}

    public static List<Finding> check(Observation seen) {
        List<Finding> findings = new ArrayList<>();
        new TreeMap<>(seen.writes()).forEach((node, writes) -> gaps(seen, writes).stream()
                .filter(gap -> gap.millis() - overloadedMillis(seen, gap) > GAP_MAX.toMillis())
                .forEach(gap -> findings.add(new Finding(
                        "stalled",
                        "",
                        "From " + (gap.fromMillis() - seen.fromMillis()) + " ms after the stall of " + seen.stall()
                                + " began, " + node + " acknowledged no write for " + gap.millis() + " ms."))));
        seen.victimLiveness().stream()
                .filter(probe -> !probe.succeeded())
                .limit(1)
                .forEach(probe -> findings.add(new Finding(
                        "not-live",
                        "",
                        "During the stall of " + seen.stall() + ", that node's /livez "
                                + (probe.status() == 0
                                        ? "did not respond."
                                        : "responded with " + probe.status() + "."))));
        return findings;
    }

    /** Returns the longest gap of any healthy node, without any allowance for an overloaded machine. */
    public static long longestGapMillis(Observation seen) {
        return seen.writes().values().stream()
                .flatMap(writes -> gaps(seen, writes).stream())
                .mapToLong(Gap::millis)
                .max()
                .orElse(0);
    }

    private static List<Gap> gaps(Observation seen, List<Probe> writes) {
        List<Gap> gaps = new ArrayList<>();
        long previous = seen.fromMillis();
        for (Probe write : writes) {
            if (write.succeeded() && write.endedMillis() > previous && write.endedMillis() <= seen.toMillis()) {
                gaps.add(new Gap(previous, write.endedMillis()));
                previous = write.endedMillis();
            }
        }
        gaps.add(new Gap(previous, seen.toMillis()));
        return gaps;
    }

    /** A request that was never answered is no excuse, because the node may hang. */
    private static long overloadedMillis(Observation seen, Gap gap) {
        return seen.liveness().stream()
                .mapToLong(probes -> probes.stream()
                        .filter(probe ->
                                probe.succeeded() && probe.endedMillis() - probe.sentMillis() > PROMPT.toMillis())
                        .mapToLong(gap::overlapMillis)
                        .sum())
                .max()
                .orElse(0);
    }
}
