package dev.parley.consistency.scenario;

import dev.parley.consistency.run.Scenario;

/**
 * A build of the node that is wrong on purpose, and the scenario that must find it invalid and the right build valid.
 *
 * @param name of the patch in {@code consistency-tests/variants}
 * @param mistake what the wrong build does, for people
 * @param quick whether {@code convict --quick} runs it
 */
public record Variant(String name, String mistake, boolean quick, Scenario scenario) {}
