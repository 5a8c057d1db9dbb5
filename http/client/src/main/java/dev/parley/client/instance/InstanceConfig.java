package dev.parley.client.instance;

import java.util.Map;
import java.util.Set;

/** What a session needs to know about the values that it delivers. */
public interface InstanceConfig {
    long revision();

    /** The paths and prefixes that were read, each with a text that changes when its entries do. A prefix ends with a slash. */
    Map<String, String> layers();

    /** The variables of these values for which the program's own environment wins. */
    default Set<String> overrides() {
        return Set.of();
    }
}
