package dev.parley.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What one service's configuration does if requests come one at a time. The service's schema forbids having both {@code x} and the shared
 * {@code y}, and the schema of {@code port} is a maximum.
 *
 * @param entries the JSON values by name, including the pseudo-entries {@link #SCHEMA} and {@link #PORT_MAX}
 */
record ServiceModel(Map<String, String> entries) {
    static final String SCHEMA = "_schema";
    static final String PORT_MAX = "port-max";
    static final String SHARED = "y";

    /** The names in the service's own layer. */
    static final List<String> OWN = List.of("host", "password", "port", "x");

    /** Stands for a deletion. */
    static final String ABSENT = "";

    ServiceModel with(Map<String, String> changes) {
        Map<String, String> after = new TreeMap<>(entries);
        after.putAll(changes);
        after.values().removeIf(ABSENT::equals);
        return new ServiceModel(after);
    }

    /** The type of the problem with which the changes are refused. */
    Optional<String> refusal(Map<String, String> changes) {
        ServiceModel after = with(changes);
        if (isSealed() && !after.isSealed() && after.entries.containsKey("password")) {
            return Optional.of("would-unseal");
        }
        if (after.entries.containsKey(PORT_MAX)
                && Integer.parseInt(after.get("port")) > Integer.parseInt(after.get(PORT_MAX))) {
            return Optional.of(changes.containsKey(PORT_MAX) ? "schema-violated" : "rejected");
        }
        return after.entries.keySet().containsAll(List.of(SCHEMA, "x", SHARED))
                ? Optional.of("rejected")
                : Optional.empty();
    }

    /** The changes that give the own layer the values of another state. */
    Map<String, String> rollbackTo(ServiceModel past) {
        return OWN.stream()
                .filter(name -> !get(name).equals(past.get(name)))
                .collect(Collectors.toMap(name -> name, past::get));
    }

    String get(String name) {
        return entries.getOrDefault(name, ABSENT);
    }

    private boolean isSealed() {
        return get("password").contains("parley-sealed:");
    }
}
