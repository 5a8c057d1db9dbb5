package dev.parley.coordination.config.read;

import com.google.common.collect.ImmutableSetMultimap;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NearMiss;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollouts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells a mistyped service or environment from one that is rightly empty. Thread-safe.
 *
 * <p>A name is known if a layer has it in its prefix, even one that is only declared or that a roll-out is creating, if a service's schema
 * lists it, or if instances have used it recently. The cheap evidence comes first, so only a name that would otherwise be refused makes the
 * node ask its peers.
 */
public final class KnownNames {
    private static final Set<String> BUILT_IN = Set.of(LayerNames.BASE, LayerNames.DEFAULT);

    private final LayerCatalog catalog = new LayerCatalog();
    private final InstanceDirectory directory;

    private final AtomicLong surveysBegun = new AtomicLong();
    private final ReentrantLock surveyLock = new ReentrantLock();
    private LiveInstances lastSurvey = new LiveInstances(Map.of(), true);

    public KnownNames(InstanceDirectory directory) {
        this.directory = directory;
    }

    /**
     * The first name that is unknown and resembles a known one. A read that has found a layer for each name costs nothing here. If a running
     * node does not say in time which names its instances use, all names pass, because a program that starts cannot insist.
     *
     * @param found the layers that the caller has already read
     */
    public Optional<UnknownName> mistyped(
            StateView view,
            List<String> services,
            List<String> environments,
            List<ConfigLayer> found,
            Predicate<Need> may) {
        return firstUnused(
                view, nearMisses(view, services, environments, found, may), services, LiveInstances::isComplete);
    }

    /** As {@link #mistyped}, but whether or not all nodes respond, because a freeze is needed most when they do not. */
    public Optional<UnknownName> mistypedScope(
            StateView view, String service, List<String> environments, Predicate<Need> may) {
        List<String> services = List.of(service);
        return firstUnused(view, nearMisses(view, services, environments, List.of(), may), services, readers -> true);
    }

    private Stream<UnknownName> nearMisses(
            StateView view,
            List<String> services,
            List<String> environments,
            List<ConfigLayer> found,
            Predicate<Need> may) {
        List<String> emptyServices = services.stream()
                .filter(service -> !service.equals(LayerNames.SHARED)
                        && found.stream().noneMatch(layer -> layer.prefix().startsWith(service + "/")))
                .toList();
        List<String> emptyEnvironments = environments.stream()
                .filter(environment -> !BUILT_IN.contains(environment)
                        && found.stream().noneMatch(layer -> layer.prefix().endsWith("/" + environment + "/")))
                .toList();
        if (emptyServices.isEmpty() && emptyEnvironments.isEmpty()) {
            return Stream.empty();
        }
        return catalog.of(view).stream().flatMap(layers -> {
            Predicate<String> isReadable = layer -> may.test(toRead(layer));
            // One team may say prod and another production, so a usual name is compared only with the reader's own
            // layers.
            Predicate<String> isOwn = isReadable.and(layer ->
                    layer.startsWith(LayerNames.SHARED + "/") || services.contains(LayerNames.applicationOf(layer)));
            Stream<UnknownName> suspects = Stream.concat(
                    emptyServices.stream().flatMap(name -> withoutLayer(true, name, layers, isReadable).stream()),
                    emptyEnvironments.stream().flatMap(name -> {
                        boolean isUsual = LayerNames.USUAL_PROFILES.contains(name);
                        return withoutLayer(false, name, layers, isUsual ? isOwn : isReadable).stream();
                    }));
            return suspects.filter(name -> name.meant().isPresent());
        });
    }

    /**
     * The first environment that is unknown, whether or not it resembles another. For a caller who may not read all of the configuration,
     * that would reveal which names others use, so only a mistyped one counts. A new cluster is protected before it gets values,
     * so the usual names pass until it has an environment.
     */
    public Optional<UnknownName> unknownEnvironment(StateView view, List<String> environments, Predicate<Need> may) {
        boolean readsAll = may.test(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.ALL));
        return catalog.of(view).flatMap(layers -> {
            boolean hasNone = BUILT_IN.containsAll(layers.byService().inverse().keySet());
            Stream<UnknownName> suspects = environments.stream()
                    .filter(name -> !BUILT_IN.contains(name) && !(hasNone && LayerNames.USUAL_PROFILES.contains(name)))
                    .flatMap(name -> withoutLayer(false, name, layers, layer -> may.test(toRead(layer))).stream())
                    .filter(name -> readsAll || name.meant().isPresent());
            return firstUnused(view, suspects, layers.byService().keySet(), readers -> true);
        });
    }

    private static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(prefix)));
    }

    /** @param isCandidate selects, by their prefixes, the layers whose names may be suggested */
    private static Optional<UnknownName> withoutLayer(
            boolean isService, String name, LayerCatalog.Layers layers, Predicate<String> isCandidate) {
        ImmutableSetMultimap<String, String> byName =
                isService ? layers.byService() : layers.byService().inverse();
        if (byName.containsKey(name)) {
            return Optional.empty();
        }
        NearMiss given = NearMiss.of(name);
        Optional<String> meant = (isService ? layers.services() : layers.environments())
                .stream()
                        .filter(given::resembles)
                        .map(NearMiss::name)
                        .filter(known -> byName.get(known).stream()
                                .map(other ->
                                        isService ? LayerNames.prefix(known, other) : LayerNames.prefix(other, known))
                                .anyMatch(isCandidate))
                        .min(String::compareTo);
        return Optional.of(new UnknownName(isService, name, meant));
    }

    /**
     * @param services whose schemas count
     * @param isConclusive whether a survey of the nodes suffices to call a name unused
     */
    private Optional<UnknownName> firstUnused(
            StateView view,
            Stream<UnknownName> suspects,
            Collection<String> services,
            Predicate<LiveInstances> isConclusive) {
        List<UnknownName> left = suspects.filter(name -> !isInRollout(view, name))
                .filter(name -> name.isService()
                        || services.stream().noneMatch(service -> isInSchema(view, service, name.name())))
                .toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        LiveInstances readers = recentReaders(view);
        return left.stream()
                .filter(name -> isConclusive.test(readers) && !isRead(readers, name))
                .findFirst();
    }

    private static boolean isInRollout(StateView view, UnknownName name) {
        return Rollouts.underWay(view).stream()
                .flatMap(id -> Rollouts.find(view, id).stream())
                .flatMap(rollout -> rollout.paths().stream())
                .flatMap(path -> LayerPath.of(path).stream())
                .anyMatch(path -> name.name().equals(name.isService() ? path.application() : path.profile()));
    }

    private static boolean isInSchema(StateView view, String service, String environment) {
        return view
                .liveAt(
                        Keyspace.CONFIG,
                        ApplicationSchemas.pathOf(service),
                        view.position().revision())
                .map(schema -> ConfigEntry.of(schema).json())
                .filter(schema -> schema.utf8().contains(ApplicationSchema.PROFILES))
                .stream()
                .flatMap(schema -> ApplicationSchema.profilesOf(schema).stream())
                .anyMatch(combination -> combination.contains(environment));
    }

    private static boolean isRead(LiveInstances readers, UnknownName name) {
        return name.isService()
                ? readers.byApplication().containsKey(name.name())
                : readers.byApplication().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(instance -> instance.profiles().contains(name.name()));
    }

    /** A mistyped fleet starts again and again, so all callers that arrive during one survey of the nodes share the next one. */
    private LiveInstances recentReaders(StateView view) {
        long begunBefore = surveysBegun.get();
        return Turns.exempt(() -> {
            surveyLock.lock();
            try {
                if (surveysBegun.compareAndSet(begunBefore, begunBefore + 1)) {
                    lastSurvey = directory.recentReaders(view);
                }
                return lastSurvey;
            } finally {
                surveyLock.unlock();
            }
        });
    }
}
