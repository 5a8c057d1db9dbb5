package dev.parley.consistency.cli;

import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Option;

/** The seed of a run. */
final class SeedOption {

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the random choice of operations and faults. Default: a new seed each time.")
    private Long given;

    /** Returns the seed that was given, or a new one. */
    long seed() {
        return given == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : given;
    }

    /** Whether this seed was given, or none. */
    boolean allows(long seed) {
        return given == null || given == seed;
    }
}
