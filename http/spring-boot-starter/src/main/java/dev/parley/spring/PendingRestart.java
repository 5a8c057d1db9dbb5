package dev.parley.spring;

import dev.parley.spring.EnvironmentSnapshot.Fingerprint;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The changed properties that the service would use only after a restart. The starter provides this bean, and reports the properties to the
 * cluster, where a roll-out of one of them waits until an instance has started with it.
 */
public final class PendingRestart {
    private record Use(PropertyConsumer consumer, ConfigurationPropertyName name) {}

    private record Gap(Fingerprint inUse, Fingerprint configured) {}

    private Map<Use, Gap> gaps = new HashMap<>();

    PendingRestart() {}

    /** Returns the properties, including the changed ones that their placeholders refer to. */
    public Set<String> names() {
        return Collections.unmodifiableSet(report().keySet());
    }

    /**
     * Declares that the service has put this property, and those below it, into use by itself. Call it from a synchronous listener for {@link
     * ConfigChangedEvent}, after each change of the property.
     */
    public synchronized void markApplied(String name) {
        Predicate<ConfigurationPropertyName> isApplied = EnvironmentDiff.isAtOrBelow(name);
        gaps.keySet().removeIf(use -> isApplied.test(use.name()));
    }

    /**
     * Records a refresh. A property that has changed back to the value in use needs no restart any more.
     *
     * @param stale for each affected consumer, the properties that it has not put into use
     */
    synchronized void update(
            EnvironmentDiff diff, Map<PropertyConsumer, List<ConfigurationPropertyName>> stale, UndoLog undo) {
        Map<Use, Gap> previous = gaps;
        undo.add(() -> restore(previous));
        Map<Use, Fingerprint> inUse = new HashMap<>();
        previous.forEach((use, gap) -> inUse.put(use, gap.inUse()));
        stale.forEach((consumer, names) -> names.forEach(
                name -> inUse.putIfAbsent(new Use(consumer, name), diff.before().fingerprintWithOrder(name))));
        gaps = new HashMap<>();
        inUse.forEach((use, value) -> gaps.put(use, new Gap(value, diff.after().fingerprintWithOrder(use.name()))));
        gaps.values().removeIf(gap -> gap.inUse().equals(gap.configured()));
    }

    private synchronized void restore(Map<Use, Gap> previous) {
        gaps = previous;
    }

    /** Returns each name with the values that wait for the restart. */
    synchronized Map<String, ?> report() {
        Map<String, Set<Fingerprint>> report = new TreeMap<>();
        gaps.forEach((use, gap) -> Stream.concat(
                        Stream.of(use.name()), gap.inUse().differingReferences(gap.configured()).stream())
                .forEach(name -> report.computeIfAbsent(name.toString(), absent -> new HashSet<>())
                        .add(gap.configured())));
        return report;
    }
}
