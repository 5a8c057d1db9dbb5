package dev.parley.consistency.checker;

/** Scales random tests like the store's class of the same name, which this black-box suite must not have on its class path. */
final class Tier {
    private Tier() {}

    static int seeds(int all) {
        return Boolean.getBoolean("test.exhaustive") ? all : Math.ceilDiv(all, 4);
    }
}
