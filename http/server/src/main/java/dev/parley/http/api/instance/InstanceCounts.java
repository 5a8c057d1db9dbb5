package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.rollout.InstanceAccess;
import dev.parley.coordination.config.rollout.InstanceStates;
import dev.parley.coordination.config.rollout.InstanceStates.State;
import dev.parley.http.api.instance.InstanceRegistry.Roster;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.AccessKind;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Combines the nodes' censuses, and counts the instances that one caller may see by application and state. */
final class InstanceCounts {
    /** Roughly what a sighting takes until the response is written. */
    private static final int SIGHTING_BYTES = 400;

    private final ApiRequest request;
    private final Map<String, Map<String, Sighting>> byApplication = new TreeMap<>();
    private final InstanceAccess access;
    private boolean isTruncated;

    InstanceCounts(ApiRequest request) {
        this.request = request;
        this.access = new InstanceAccess(request.caller()::may);
    }

    /** An instance that has just moved appears in two censuses, and counts once. */
    void add(Roster census) {
        isTruncated |= census.truncated();
        census.byApplication().forEach((application, sightings) -> sightings.stream()
                .filter(sighting -> access.mayCount(application, sighting))
                .forEach(sighting -> {
                    request.heap().require(SIGHTING_BYTES);
                    byApplication
                            .computeIfAbsent(application, absent -> new HashMap<>())
                            .merge(sighting.key(), sighting, Sighting::preferred);
                }));
    }

    /** Writes the counts into an object that has begun. */
    void write(JsonWriter json, InstanceLookups lookups) {
        json.name("truncated").bool(isTruncated).name("items").array();
        byApplication.forEach((application, sightings) -> {
            InstanceStates states = lookups.statesOf(application);
            Map<State, Long> counts = sightings.values().stream()
                    .collect(Collectors.groupingBy(
                            sighting -> states.of(sighting).state(), Collectors.counting()));
            json.object().name("application").text(application);
            for (State state : EnumSet.complementOf(EnumSet.of(State.GONE))) {
                json.name(state.name().toLowerCase(Locale.ROOT)).number(counts.getOrDefault(state, 0L));
            }
            json.end();
        });
        request.caller().markFiltered(json.endArray(), AccessKind.CONFIG);
    }
}
