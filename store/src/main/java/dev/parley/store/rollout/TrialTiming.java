package dev.parley.store.rollout;

/**
 * How often the instances of a roll-out report, and how long the cluster waits for them. The state machine decides by these figures, so
 * changing one needs a new format level.
 *
 * @param instances how many clients have read the new value
 * @param outageAge the age of the cluster's clock at the end of the last outage, or 0. Nobody could report before then, so every timeout
 *     starts again
 */
public record TrialTiming(long instances, long outageAge) {
    /** The leader ticks every second during a roll-out. A gap longer than this means that there was no majority or no leader. */
    public static final long OUTAGE_MILLIS = 5_000;

    /** How long an instance that is alive but has no verdict can delay the end of a stage. */
    public static final long UNDECIDED_MILLIS_MAX = 600_000;

    private static final long INTERVAL_MILLIS_MIN = 2_000;
    private static final long REPORTS_PER_SECOND_MAX = 200;
    private static final long SILENCE_SLACK_MILLIS = 11_000;
    private static final long RESTART_SLACK_MILLIS = 4_000;

    public long intervalMillis() {
        return Math.max(INTERVAL_MILLIS_MIN, instances * 1_000 / REPORTS_PER_SECOND_MAX);
    }

    /** The age at which the cluster gives up on a report that it has expected since {@code age}. */
    public long reportDeadline(long age) {
        return Math.max(age, outageAge) + 2 * intervalMillis() + SILENCE_SLACK_MILLIS;
    }

    /** The age by which a session must have reported to show that it runs beside the one that appeared at {@code age}. */
    public long restartDeadline(long age) {
        return Math.max(age, outageAge) + 2 * intervalMillis() + RESTART_SLACK_MILLIS;
    }

    /** Whether clients may still be reconnecting after an outage. */
    public boolean isRecovering(long age) {
        return outageAge > 0 && age < reportDeadline(outageAge);
    }
}
