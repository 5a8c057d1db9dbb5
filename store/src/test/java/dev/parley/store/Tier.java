package dev.parley.store;

/** Decides how often slow tests repeat themselves. Only the Maven profile "exhaustive", which {@code .ci/run --all} uses, runs every case. */
public final class Tier {
    private Tier() {}

    public static boolean isExhaustive() {
        return Boolean.getBoolean("test.exhaustive");
    }

    /** Returns how many of a random test's seeds this build runs: all of them, or a quarter. */
    public static int seeds(int all) {
        return isExhaustive() ? all : Math.ceilDiv(all, 4);
    }
}
