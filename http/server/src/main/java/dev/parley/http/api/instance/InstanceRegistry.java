package dev.parley.http.api.instance;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.RemovalNotification;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.WaitingClients;
import dev.parley.http.fleet.ProgramScope;
import dev.parley.http.fleet.Sighting;
import dev.parley.http.fleet.Sighting.Details;
import dev.parley.http.fleet.Sighting.Report;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Request;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Remembers which instances read the configuration of their application from this node. The registry is kept in memory only, so a fleet that
 * waits in long polls costs the log nothing. Thread-safe.
 */
public final class InstanceRegistry implements WaitingClients {
    /** Roughly what an absent instance takes besides its strings, and what each of those takes besides its characters. */
    private static final int INSTANCE_BYTES = 200;

    private static final int STRING_BYTES = 48;

    /** About 30,000 instances. */
    private static final long CENSUS_BYTES_MAX = 14 << 20;

    /** An instance that is restarting, or that reads only when it starts, will still get a change. */
    private static final long RECENT_MILLIS = TimeUnit.DAYS.toMillis(1);

    private static final Details WITH_SESSION = new Details(true, ProgramScope.ALL, "", false, Report.NONE);

    /** @param traits what the instance reads, with a standing that says nothing */
    private record Instance(List<String> applications, List<String> profiles, ConfigClient client, Details traits) {
        int heapBytes() {
            return INSTANCE_BYTES
                    + Stream.of(
                                    applications,
                                    profiles,
                                    client.labels(),
                                    traits.scope().overrides(),
                                    List.of(client.name()
                                            + traits.path()
                                            + traits.scope().uses()))
                            .flatMap(List::stream)
                            .mapToInt(text -> STRING_BYTES + text.length())
                            .sum();
        }
    }

    /** @param sequence of the request, because a cancelled poll may be noticed only after its successor has ended */
    private record Absence(long sinceNanos, long sequence, Report report) {}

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
                latest.merge(sighting.key(), sighting, Sighting::preferred);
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
     * @param overflowed whether more instances were between two polls than the node can remember
     */
    record Roster(Map<String, List<Sighting>> byApplication, boolean truncated, boolean overflowed) {}

    private final String node;
    private final LongSupplier nanos;

    /** Bounded by the number of open requests. */
    private final Set<Visit> open = ConcurrentHashMap.newKeySet();

    private final Cache<Instance, Absence> absences = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MemoryBudget.ABSENT_INSTANCES.bytes())
            .weigher((Instance instance, Absence absence) ->
                    instance.heapBytes() + absence.report().reason().length())
            .removalListener(this::noticeLoss)
            .build();

    /** Until then, an instance that was evicted between two polls may be missing. */
    private volatile long incompleteUntilNanos;

    private final AtomicLong sequences = new AtomicLong();

    public InstanceRegistry(String node, LongSupplier nanos) {
        this.node = node;
        this.nanos = nanos;
        this.incompleteUntilNanos = nanos.getAsLong();
    }

    private void noticeLoss(RemovalNotification<Instance, Absence> removal) {
        Instance instance = removal.getKey();
        Absence absence = removal.getValue();
        if (removal.wasEvicted()
                && instance != null
                && absence != null
                && instance.traits().session()) {
            long goneNanos = absence.sinceNanos() + TimeUnit.MILLISECONDS.toNanos(Sighting.GONE_AFTER_MILLIS);
            if (goneNanos - incompleteUntilNanos > 0) {
                incompleteUntilNanos = goneNanos;
            }
        }
    }

    /** One request of an instance. */
    public final class Visit {
        private final Instance instance;
        private final long sequence = sequences.incrementAndGet();
        private volatile Report report = Report.NONE;

        private Visit(Instance instance) {
            this.instance = instance;
        }

        /** The request has passed the permission checks. May be called repeatedly. */
        void admit(Report latest) {
            report = latest;
            if (open.add(this)) {
                absences.invalidate(instance);
            }
        }

        public void end() {
            if (open.contains(this)) {
                absences.asMap()
                        .merge(
                                instance,
                                new Absence(nanos.getAsLong(), sequence, report),
                                BinaryOperator.maxBy(Comparator.comparingLong(Absence::sequence)));
                open.remove(this);
            }
        }

        /** Ends the visit with the response, or for a stream when that is closed. */
        private Answer during(Supplier<Answer> response) {
            boolean isStream = false;
            try {
                Answer answer = response.get();
                isStream = answer.stream().isPresent();
                return answer.guarded(stream -> new ObservedStream(stream, this::end), UnaryOperator.identity());
            } finally {
                if (!isStream) {
                    end();
                }
            }
        }

        private Sighting sighting() {
            return InstanceRegistry.this.sighting(instance, 0, report);
        }
    }

    Visit visit(
            List<String> applications,
            List<String> profiles,
            ConfigClient client,
            boolean hasSession,
            ProgramScope scope) {
        Details traits = scope.equals(ProgramScope.ALL)
                ? (hasSession ? WITH_SESSION : Details.NONE)
                : new Details(hasSession, scope, "", false, Report.NONE);
        return new Visit(new Instance(applications, profiles, client, traits));
    }

    /** Begins the visit of a named client that waits for changes of a path or a prefix, and has the permission to. */
    public Optional<Visit> visitOfPaths(Request request, Params params, KeyRange range) {
        return ConfigClients.client(request, params).map(client -> {
            boolean hasSession = SessionRead.sessionOf(request).isPresent();
            var traits = new Details(
                    hasSession,
                    ProgramScope.ALL,
                    range.start().utf8(),
                    range.onlyKey().isEmpty(),
                    Report.NONE);
            var visit = new Visit(new Instance(List.of(Sighting.NO_APPLICATION), List.of(), client, traits));
            visit.admit(Report.NONE);
            return visit;
        });
    }

    @Override
    public Answer during(Request request, Params params, KeyRange range, Supplier<Answer> response) {
        return visitOfPaths(request, params, range)
                .map(visit -> visit.during(response))
                .orElseGet(response);
    }

    String node() {
        return node;
    }

    List<Sighting> sightings(Selection selection) {
        return selection.page(snapshot(selection::includes).values().stream());
    }

    Roster roster() {
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        long bytes = 0;
        for (Map.Entry<Instance, Sighting> entry : snapshot(instance -> true).entrySet()) {
            Instance instance = entry.getKey();
            if (entry.getValue().hasGone()) {
                continue;
            }
            bytes += (long) instance.heapBytes() * instance.applications().size();
            if (bytes > CENSUS_BYTES_MAX) {
                return new Roster(byApplication, true, false);
            }
            instance.applications().forEach(application -> byApplication
                    .computeIfAbsent(application, absent -> new ArrayList<>())
                    .add(entry.getValue()));
        }
        return new Roster(byApplication, false, incompleteUntilNanos - nanos.getAsLong() > 0);
    }

    /** One anonymous, connected stand-in for each target that was read recently, so the size does not grow with the fleet. */
    Roster recentReaders() {
        List<Target> targets = snapshot(instance -> !instance.profiles().isEmpty()).entrySet().stream()
                .filter(entry -> entry.getValue().absentMillis() < RECENT_MILLIS)
                .map(Map.Entry::getKey)
                .flatMap(instance -> instance.applications().stream()
                        .map(application -> Target.of(application, instance.profiles())))
                .distinct()
                .limit(Limits.TARGETS_MAX)
                .toList();
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        targets.forEach(target -> byApplication
                .computeIfAbsent(target.application(), absent -> new ArrayList<>())
                .add(new Sighting("", List.of(), target.profiles(), node, 0, null)));
        return new Roster(byApplication, targets.size() == Limits.TARGETS_MAX, false);
    }

    private Map<Instance, Sighting> snapshot(Predicate<Instance> selected) {
        Map<Instance, Visit> latest = new HashMap<>();
        Consumer<Visit> add = visit -> {
            if (selected.test(visit.instance)) {
                latest.merge(visit.instance, visit, (one, other) -> one.sequence > other.sequence ? one : other);
            }
        };
        open.forEach(add);
        Map<Instance, Sighting> sightings = new HashMap<>();
        absences.asMap().forEach((instance, absence) -> {
            if (selected.test(instance)) {
                long millis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - absence.sinceNanos());
                sightings.put(instance, sighting(instance, millis, absence.report()));
            }
        });
        open.forEach(add); // finds the instances that have renewed their poll in the meantime
        latest.forEach((instance, visit) -> sightings.put(instance, visit.sighting()));
        return sightings;
    }

    private Sighting sighting(Instance instance, long absentMillis, Report report) {
        ConfigClient client = instance.client();
        return new Sighting(
                client.name(),
                client.labels(),
                instance.profiles(),
                node,
                absentMillis,
                instance.traits().with(report));
    }
}
