package dev.parley.http.api.config;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.ConfigClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Remembers which instances read the configuration of their application from this node. The registry is kept in memory only, so a fleet that
 * waits in long polls costs the log nothing. Thread-safe.
 */
public final class InstanceRegistry {
    /** Roughly what an absent instance takes besides its strings, and what each of those takes besides its characters. */
    private static final int INSTANCE_BYTES = 160;

    private static final int STRING_BYTES = 48;

    /** About 25,000 instances. */
    private static final long CENSUS_BYTES_MAX = 10 << 20;

    private record Instance(List<String> applications, List<String> profiles, ConfigClient client) {
        int heapBytes() {
            return INSTANCE_BYTES
                    + Stream.of(applications, profiles, client.labels(), List.of(client.name()))
                            .flatMap(List::stream)
                            .mapToInt(text -> STRING_BYTES + text.length())
                            .sum();
        }
    }

    /**
     * What one node knows about an instance. Nodes exchange durations instead of times, because their clocks may differ.
     *
     * @param absentMillis since its last request ended; 0 while a request is open
     */
    record Sighting(String name, List<String> labels, List<String> profiles, String node, long absentMillis) {
        /** Identifies the instance within its application, and orders the list. */
        String key() {
            return name + "," + String.join(",", profiles);
        }
    }

    /**
     * Selects one page of instances.
     *
     * @param profiles which an instance must all have
     * @param after the {@linkplain Sighting#key key} at which the previous page ended, or empty
     */
    record Selection(String application, List<String> profiles, String after, int limit) {
        /** The most recent sighting of each instance, in order. One more than the limit shows that another page follows. */
        List<Sighting> page(Stream<Sighting> sightings) {
            SortedMap<String, Sighting> latest = new TreeMap<>();
            sightings.filter(sighting -> sighting.key().compareTo(after) > 0).forEach(sighting -> {
                latest.merge(
                        sighting.key(),
                        sighting,
                        BinaryOperator.minBy(Comparator.comparingLong(Sighting::absentMillis)));
                if (latest.size() > limit + 1) {
                    latest.pollLastEntry();
                }
            });
            return List.copyOf(latest.values());
        }

        private boolean includes(Instance instance) {
            return instance.applications().contains(application)
                    && instance.profiles().containsAll(profiles);
        }
    }

    /**
     * The instances of all applications that are connected to one node, or were a moment ago.
     *
     * @param truncated whether instances were left out to limit the size
     */
    record Census(Map<String, List<Sighting>> byApplication, boolean truncated) {}

    private final String node;
    private final LongSupplier nanos;

    /** Bounded by the number of open requests. */
    private final Set<Visit> open = ConcurrentHashMap.newKeySet();

    private final Cache<Instance, Long> absentSinceNanos = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MemoryBudget.ABSENT_INSTANCES.bytes())
            .weigher((Instance instance, Long since) -> instance.heapBytes())
            .build();

    public InstanceRegistry(String node, LongSupplier nanos) {
        this.node = node;
        this.nanos = nanos;
    }

    /** One request of an instance. */
    final class Visit {
        private final Instance instance;

        private Visit(Instance instance) {
            this.instance = instance;
        }

        /** The request has passed the permission checks. May be called repeatedly. */
        void admit() {
            if (open.add(this)) {
                absentSinceNanos.invalidate(instance);
            }
        }

        void end() {
            if (open.contains(this)) {
                absentSinceNanos.put(instance, nanos.getAsLong());
                open.remove(this);
            }
        }
    }

    Visit visit(ApplicationReads.Query query, ConfigClient client) {
        return new Visit(new Instance(query.applications(), query.profiles(), client));
    }

    String node() {
        return node;
    }

    List<Sighting> sightings(Selection selection) {
        // The second pass over the open requests finds instances that renewed their poll in the meantime.
        return selection.page(Stream.of(present(selection), absent(selection), present(selection))
                .flatMap(Function.identity()));
    }

    Census census() {
        Map<Instance, Long> absentMillis = new HashMap<>();
        open.forEach(visit -> absentMillis.put(visit.instance, 0L));
        absentSinceNanos
                .asMap()
                .forEach((instance, since) ->
                        absentMillis.putIfAbsent(instance, TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - since)));
        open.forEach(visit -> absentMillis.put(visit.instance, 0L)); // a second pass, as in sightings
        absentMillis.values().removeIf(millis -> millis >= InstanceStates.GONE_AFTER_MILLIS);

        Map<String, List<Sighting>> byApplication = new HashMap<>();
        long bytes = 0;
        for (Map.Entry<Instance, Long> entry : absentMillis.entrySet()) {
            Instance instance = entry.getKey();
            bytes += (long) instance.heapBytes() * instance.applications().size();
            if (bytes > CENSUS_BYTES_MAX) {
                return new Census(byApplication, true);
            }
            Sighting sighting = sighting(instance, entry.getValue());
            instance.applications().forEach(application -> byApplication
                    .computeIfAbsent(application, absent -> new ArrayList<>())
                    .add(sighting));
        }
        return new Census(byApplication, false);
    }

    private Stream<Sighting> present(Selection selection) {
        return open.stream()
                .map(visit -> visit.instance)
                .filter(selection::includes)
                .map(instance -> sighting(instance, 0));
    }

    private Stream<Sighting> absent(Selection selection) {
        return absentSinceNanos.asMap().entrySet().stream()
                .filter(entry -> selection.includes(entry.getKey()))
                .map(entry ->
                        sighting(entry.getKey(), TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - entry.getValue())));
    }

    private Sighting sighting(Instance instance, long absentMillis) {
        return new Sighting(
                instance.client().name(), instance.client().labels(), instance.profiles(), node, absentMillis);
    }
}
