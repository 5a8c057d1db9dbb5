package dev.parley.consistency.checker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of a supervised program that writes a line, called a tick, many times a second. A tick names the node, the run, and the uptime of
 * the machine in seconds, which all local processes and containers share.
 *
 * @param firstMillis the uptime at the first tick
 * @param lastMillis the uptime at the latest tick
 */
public record ProgramInstance(String node, long firstMillis, long lastMillis) {
    private static final Pattern TICK = Pattern.compile("(\\S+) (\\S+) (\\d+)\\.(\\d\\d)");

    /** Returns the instances that wrote these ticks, in the order in which they started. Half-written lines are ignored. */
    public static List<ProgramInstance> parse(List<String> ticks) {
        Map<String, ProgramInstance> byRun = new HashMap<>();
        for (String line : ticks) {
            Matcher tick = TICK.matcher(line);
            if (tick.matches()) {
                long millis = Long.parseLong(tick.group(3) + tick.group(4)) * 10;
                byRun.merge(tick.group(2), new ProgramInstance(tick.group(1), millis, millis), ProgramInstance::span);
            }
        }
        return byRun.values().stream()
                .sorted(Comparator.comparingLong(ProgramInstance::firstMillis)
                        .thenComparingLong(ProgramInstance::lastMillis))
                .toList();
    }

    private ProgramInstance span(ProgramInstance other) {
        return new ProgramInstance(
                node, Math.min(firstMillis, other.firstMillis), Math.max(lastMillis, other.lastMillis));
    }

    /** Finds the instances of a singleton that still ran after their successor had started. The list must come from {@link #parse}. */
    public static List<Finding> overlaps(String name, List<ProgramInstance> instances) {
        List<Finding> findings = new ArrayList<>();
        for (int i = 1; i < instances.size(); i++) {
            ProgramInstance earlier = instances.get(i - 1);
            ProgramInstance successor = instances.get(i);
            long overlap = earlier.lastMillis - successor.firstMillis;
            if (overlap > 0) {
                findings.add(new Finding(
                        "two-instances",
                        name,
                        "The singleton " + name + " still ran on " + earlier.node + " " + overlap
                                + " ms after its successor had started on " + successor.node + "."));
            }
        }
        return findings;
    }
}
