package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.LayerAccess;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.view.ConfigAck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which instances a caller may know of. An object of this class serves one request. */
public final class InstanceAccess {
    private final Predicate<Need> may;

    /** Checking a layer takes as long as the caller's list of permissions, so it is not repeated for each instance. */
    private final Map<String, Boolean> isReadableByLayer = new HashMap<>();

    public InstanceAccess(Predicate<Need> may) {
        this.may = may;
    }

    /** @param profiles which the listed instances all have; empty for every instance of the application */
    public static List<Need> toList(String application, List<String> profiles) {
        Stream<String> prefixes = profiles.isEmpty()
                ? Stream.of(application + "/")
                : profiles.stream().map(profile -> LayerNames.prefix(application, profile));
        return prefixes.map(LayerAccess::toRead).toList();
    }

    /** {@link AckReasons} decides whether the caller also sees the reason. */
    public static boolean maySee(Predicate<Need> may, ConfigAck ack) {
        return may.test(Need.of(Verb.READ, AccessKind.CONFIG, ack.scope().range()));
    }

    /** The caller could list the same instances, one profile at a time. */
    public boolean mayCount(String application, Sighting sighting) {
        return sighting.profiles().stream()
                .map(profile -> LayerNames.prefix(application, profile))
                .anyMatch(layer -> isReadableByLayer.computeIfAbsent(layer, this::mayRead));
    }

    private boolean mayRead(String layer) {
        return may.test(LayerAccess.toRead(layer));
    }
}
