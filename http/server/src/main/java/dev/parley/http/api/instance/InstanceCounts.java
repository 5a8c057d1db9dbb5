package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.api.instance.InstanceRegistry.Roster;
import dev.parley.http.api.instance.InstanceStates.State;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonWriter;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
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

    /** Checking a layer takes as long as the caller's list of permissions, so it is not repeated for each instance. */
    private final Map<String, Boolean> isReadableByLayer = new HashMap<>();

    private boolean isTruncated;

    InstanceCounts(ApiRequest request) {
        this.request = request;
    }

    /** An instance that has just moved appears in two censuses, and counts once. */
    void add(Roster census) {
        isTruncated |= census.truncated();
        census.byApplication().forEach((application, sightings) -> sightings.stream()
                .filter(sighting -> isVisible(application, sighting))
                .forEach(sighting -> {
                    request.heap().require(SIGHTING_BYTES);
                    byApplication
                            .computeIfAbsent(application, absent -> new HashMap<>())
                            .merge(sighting.key(), sighting, Sighting::preferred);
                }));
    }

    /** The caller could list the same instances, one profile at a time. */
    private boolean isVisible(String application, Sighting sighting) {
        return sighting.profiles().stream()
                .map(profile -> LayerNames.prefix(application, profile))
                .anyMatch(layer -> isReadableByLayer.computeIfAbsent(layer, this::mayRead));
    }

    private boolean mayRead(String layer) {
        return request.caller().may(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(layer))));
    }

    /** Writes the counts into an object that has begun. */
    void write(JsonWriter json, OpenRead read, LayerDigests digests, ExposureCache exposures) {
        json.name("truncated").bool(isTruncated).name("items").array();
        byApplication.forEach((application, sightings) -> {
            var states = new InstanceStates(request, read, digests, exposures, application);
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
