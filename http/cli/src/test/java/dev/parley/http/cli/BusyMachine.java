package dev.parley.http.cli;

import java.util.Map;

/**
 * Settings for the nodes of tests. Several clusters share the processors, so a healthy leader can be kept waiting for longer than the
 * default election timeout, while the tests expect elections only where they cause them. The consistency suite runs with the default.
 */
public final class BusyMachine {
    public static final Map<String, String> ENVIRONMENT = Map.of("PARLEY_ZOOKEEPER_EMBEDDED_ELECTION_TIMEOUT", "2s");

    private BusyMachine() {}
}
