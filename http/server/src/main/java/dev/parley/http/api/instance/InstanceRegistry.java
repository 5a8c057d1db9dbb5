package dev.parley.http.api.instance;

import dev.parley.coordination.config.fleet.MissingInstances;
import dev.parley.coordination.config.fleet.ProgramScope;
import dev.parley.coordination.config.fleet.Sighting;
import dev.parley.coordination.config.fleet.Sighting.Details;
import dev.parley.coordination.config.fleet.Sighting.Report;
import dev.parley.http.api.read.ConfigClients;
import dev.parley.http.api.read.WaitingClients;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.Target;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers which instances read the configuration of their application from this node. The registry is kept in memory only, so a fleet that
 * waits in long polls costs the log nothing. Where it must drop instances, it takes those of the user who has the most. Thread-safe.
 */
public final class InstanceRegistry implements WaitingClients {
    /** Roughly what an absent instance takes besides its strings, and what each of those takes besides its characters. */
    private static final int INSTANCE_BYTES = 200;

    private static final int STRING_BYTES = 48;

    /** About 30,000 instances. */
    private static final long CENSUS_BYTES_MAX = CountedLimit.CONNECTED_INSTANCE_BYTES.max();

    /** An instance that is restarting, or that reads only when it starts, will still get a change. */
    private static final long RECENT_MILLIS = TimeUnit.DAYS.toMillis(1);

    /** Every node fills up with the names of former instances in time, so only these absences count as use of the limit. */
    private static final long MEASURED_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final long GONE_NANOS = TimeUnit.MILLISECONDS.toNanos(Sighting.GONE_AFTER_MILLIS);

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

        /** A roster lists the instance under each of its applications. */
        long rosterBytes() {
            return (long) heapBytes() * applications.size();
        }

        /** The prefixes of the paths that the instance reads. */
        Set<String> reads() {
            return MissingInstances.prefixesOf(applications, traits.path());
        }
    }

    private record Seen(Instance instance, String holder, Sighting sighting) {}

    /** @param sequence of the request, because a cancelled poll may be noticed only after its successor has ended */
    private record Absence(long sinceNanos, long sequence, Report report) {
        int reportBytes() {
            return report.reason().length()
                    + report.ownLayers().stream()
                            .mapToInt(layer -> STRING_BYTES + layer.length())
                            .sum();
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
     * @param missing whose instances these two concern
     */
    record Roster(
            Map<String, List<Sighting>> byApplication,
            boolean truncated,
            boolean overflowed,
            List<MissingInstances> missing) {}

    private final String node;
    private final LongSupplier nanos;
    private final BooleanSupplier isEnforced;

    /** Bounded by the number of open requests. */
    private final Set<Visit> open = ConcurrentHashMap.newKeySet();

    private final HolderAccount connectedBytes = new HolderAccount();

    /** Guarded by itself. */
    private final HeldItems<Instance, Absence> absences =
            new HeldItems<>(MemoryBudget.ABSENT_INSTANCES.bytes(), this::noticeLoss);

    private final InstanceLosses losses = new InstanceLosses();
    private final AtomicLong sequences = new AtomicLong();

    /** @param isEnforced whether access control is; otherwise a client could give any user's name */
    public InstanceRegistry(String node, LongSupplier nanos, BooleanSupplier isEnforced) {
        this.node = node;
        this.nanos = nanos;
        this.isEnforced = isEnforced;
    }

    private void noticeLoss(HeldItems.Item<Instance, Absence> evicted) {
        if (evicted.key().traits().session()) {
            losses.add(
                    evicted.holder(),
                    evicted.key().reads(),
                    nanos.getAsLong(),
                    evicted.value().sinceNanos() + GONE_NANOS);
        }
    }

    /** What each user's open requests take in a roster. */
    public HolderAccount connectedBytes() {
        return connectedBytes;
    }

    /** What each user's instances take that were connected within the last hour, and are not now. */
    public HolderAccount absentBytes() {
        long now = nanos.getAsLong();
        Map<String, Long> byHolder = absent().stream()
                .filter(absence -> now - absence.value().sinceNanos() < MEASURED_NANOS)
                .collect(Collectors.groupingBy(HeldItems.Item::holder, Collectors.summingLong(HeldItems.Item::size)));
        var account = new HolderAccount();
        byHolder.forEach(account::add);
        return account;
    }

    private List<HeldItems.Item<Instance, Absence>> absent() {
        synchronized (absences) {
            return absences.items();
        }
    }

    /** One request of an instance. */
    public final class Visit {
        private final Instance instance;
        private final String holder;
        private final long rosterBytes;
        private final long sequence = sequences.incrementAndGet();
        private volatile Report report = Report.NONE;

        private Visit(Instance instance, String user) {
            this.instance = instance;
            this.holder = isEnforced.getAsBoolean() ? user : "";
            this.rosterBytes = instance.rosterBytes();
        }

        /** The request has passed the permission checks. May be called repeatedly. */
        void admit(Report latest) {
            report = latest;
            if (open.add(this)) {
                connectedBytes.add(holder, rosterBytes);
                synchronized (absences) {
                    absences.remove(instance);
                }
            }
        }

        public void end() {
            if (!open.contains(this)) {
                return;
            }
            var absence = new Absence(nanos.getAsLong(), sequence, report);
            long bytes = instance.heapBytes() + absence.reportBytes();
            synchronized (absences) {
                if (absences.get(instance)
                        .filter(later -> later.sequence() > sequence)
                        .isEmpty()) {
                    absences.put(new HeldItems.Item<>(instance, absence, holder, bytes));
                }
            }
            if (open.remove(this)) {
                connectedBytes.add(holder, -rosterBytes);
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
            String user,
            List<String> applications,
            List<String> profiles,
            ConfigClient client,
            boolean hasSession,
            ProgramScope scope) {
        Details traits = scope.equals(ProgramScope.ALL)
                ? (hasSession ? WITH_SESSION : Details.NONE)
                : new Details(hasSession, scope, "", false, Report.NONE);
        return new Visit(new Instance(applications, profiles, client, traits), user);
    }

    /** Begins the visit of a named client that waits for changes of a path or a prefix, and has the permission to. */
    public Optional<Visit> visitOfPaths(ApiRequest request, Params params, KeyRange range) {
        return ConfigClients.client(request, params).map(client -> {
            boolean hasSession = SessionRead.sessionOf(request).isPresent();
            var traits = new Details(
                    hasSession,
                    ProgramScope.ALL,
                    range.start().utf8(),
                    range.onlyKey().isEmpty(),
                    Report.NONE);
            var visit = new Visit(
                    new Instance(List.of(Sighting.NO_APPLICATION), List.of(), client, traits), request.user());
            visit.admit(Report.NONE);
            return visit;
        });
    }

    @Override
    public Answer during(ApiRequest request, Params params, KeyRange range, Supplier<Answer> response) {
        return visitOfPaths(request, params, range)
                .map(visit -> visit.during(response))
                .orElseGet(response);
    }

    String node() {
        return node;
    }

    List<Sighting> sightings(Selection selection) {
        return selection.page(snapshot(selection::includes).stream().map(Seen::sighting));
    }

    Roster roster() {
        long now = nanos.getAsLong();
        var omitted = new InstanceLosses();
        var listed = new HeldItems<Instance, Sighting>(
                CENSUS_BYTES_MAX, item -> omitted.add(item.holder(), item.key().reads(), now, now + GONE_NANOS));
        snapshot(instance -> true).stream()
                .filter(seen -> !seen.sighting().hasGone())
                .forEach(seen -> listed.put(new HeldItems.Item<>(
                        seen.instance(),
                        seen.sighting(),
                        seen.holder(),
                        seen.instance().rosterBytes())));
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        listed.items().forEach(item -> item.key().applications().forEach(application -> byApplication
                .computeIfAbsent(application, absent -> new ArrayList<>())
                .add(item.value())));
        List<MissingInstances> truncated = omitted.at(now);
        List<MissingInstances> overflowed = losses.at(now);
        return new Roster(
                byApplication,
                !truncated.isEmpty(),
                !overflowed.isEmpty(),
                Stream.concat(truncated.stream(), overflowed.stream()).toList());
    }

    /** One anonymous, connected stand-in for each target that was read recently, so the size does not grow with the fleet. */
    Roster recentReaders() {
        long now = nanos.getAsLong();
        var omitted = new InstanceLosses();
        var targets = new HeldItems<Target, Instance>(
                Limits.TARGETS_MAX,
                item -> omitted.add(item.holder(), item.value().reads(), now, now + GONE_NANOS));
        for (Seen seen : snapshot(instance -> !instance.profiles().isEmpty())) {
            if (seen.sighting().absentMillis() < RECENT_MILLIS) {
                Instance instance = seen.instance();
                instance.applications()
                        .forEach(application -> targets.put(new HeldItems.Item<>(
                                Target.of(application, instance.profiles()), instance, seen.holder(), 1)));
            }
        }
        Map<String, List<Sighting>> byApplication = new HashMap<>();
        targets.items().forEach(target -> byApplication
                .computeIfAbsent(target.key().application(), absent -> new ArrayList<>())
                .add(new Sighting("", List.of(), target.key().profiles(), node, 0, null)));
        List<MissingInstances> truncated = omitted.at(now);
        return new Roster(byApplication, !truncated.isEmpty(), false, truncated);
    }

    private Collection<Seen> snapshot(Predicate<Instance> selected) {
        Map<Instance, Visit> latest = new HashMap<>();
        Consumer<Visit> add = visit -> {
            if (selected.test(visit.instance)) {
                latest.merge(visit.instance, visit, (one, other) -> one.sequence > other.sequence ? one : other);
            }
        };
        open.forEach(add);
        Map<Instance, Seen> seen = new HashMap<>();
        for (HeldItems.Item<Instance, Absence> absence : absent()) {
            Instance instance = absence.key();
            if (selected.test(instance)) {
                long millis = TimeUnit.NANOSECONDS.toMillis(
                        nanos.getAsLong() - absence.value().sinceNanos());
                seen.put(
                        instance,
                        new Seen(
                                instance,
                                absence.holder(),
                                sighting(instance, millis, absence.value().report())));
            }
        }
        open.forEach(add); // finds the instances that have renewed their poll in the meantime
        latest.forEach((instance, visit) -> seen.put(instance, new Seen(instance, visit.holder, visit.sighting())));
        return seen.values();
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
