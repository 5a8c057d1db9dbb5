package dev.parley.coordination.config.read;

import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NearMiss;
import dev.parley.coordination.config.layer.SimilarNames;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells a mistyped service or environment from one that is rightly empty. Thread-safe.
 *
 * <p>A name is known if a layer has it in its prefix, even one that is only declared or that a roll-out is creating, if a service's schema
 * lists it, or if instances have used it recently. If an environment resembles one of the reader's own, other services do not make it known.
 * The cheap evidence comes first, so only a name that would otherwise be refused makes the
 * node ask its peers.
 */
public final class KnownNames {
    /** @param isWitness selects the services whose roll-outs and instances can show that the name is in use */
    private record Suspect(UnknownName name, Predicate<String> isWitness) {
        static Suspect of(boolean isService, String name, Optional<String> meant) {
            return new Suspect(new UnknownName(isService, name, meant), service -> true);
        }

        boolean isUsedBy(String service, List<String> environments) {
            return name.isService()
                    ? service.equals(name.name())
                    : environments.contains(name.name()) && isWitness.test(service);
        }
    }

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
        List<Suspect> suspects = nearMisses(view, services, environments, found, may);
        return firstUnused(view, suspects.stream(), services, LiveInstances::isComplete);
    }

    /** As {@link #mistyped}, but whether or not all nodes respond, because a freeze is needed most when they do not. */
    public Optional<UnknownName> mistypedScope(
            StateView view, String service, List<String> environments, Predicate<Need> may) {
        List<String> services = List.of(service);
        List<Suspect> suspects = nearMisses(view, services, environments, List.of(), may);
        return firstUnused(view, suspects.stream(), services, readers -> true);
    }

    private List<Suspect> nearMisses(
            StateView view,
            List<String> services,
            List<String> environments,
            List<ConfigLayer> found,
            Predicate<Need> may) {
        List<String> emptyServices = new ArrayList<>(services);
        List<String> emptyEnvironments = new ArrayList<>(environments);
        emptyServices.removeIf(LayerNames.SHARED::equals);
        emptyEnvironments.removeIf(LayerNames::isBuiltIn);
        for (ConfigLayer layer : found) {
            emptyServices.removeIf(LayerNames.applicationOf(layer.prefix())::equals);
            emptyEnvironments.removeIf(LayerNames.profileOf(layer.prefix())::equals);
        }
        if (emptyServices.isEmpty() && emptyEnvironments.isEmpty()) {
            return List.of();
        }
        Predicate<String> isReadable = layer -> may.test(toRead(layer));
        List<Suspect> suspects = new ArrayList<>(0);
        catalog.of(view).ifPresent(names -> {
            for (String name : emptyServices) {
                names.serviceMeantBy(name, isReadable)
                        .ifPresent(meant -> suspects.add(Suspect.of(true, name, Optional.of(meant))));
            }
            for (String name : emptyEnvironments) {
                if (names.isConfusableEnvironment(name)) {
                    nearMiss(names, services, environments, name, isReadable).ifPresent(suspects::add);
                }
            }
        });
        return suspects;
    }

    /** @param active all environments of the read */
    private static Optional<Suspect> nearMiss(
            SimilarNames names,
            List<String> services,
            List<String> active,
            String environment,
            Predicate<String> isReadable) {
        List<String> owners = services.stream()
                .filter(name -> !name.equals(LayerNames.SHARED))
                .toList();
        Predicate<String> isOwn = service -> service.equals(LayerNames.SHARED) || owners.contains(service);
        // A reader that also names the resembling environment misses none of its values.
        Predicate<String> isMissed = isReadable.and(layer -> !active.contains(LayerNames.profileOf(layer)));
        // One team may say prod and another production, so a usual name is not compared with those of other services.
        Predicate<String> isComparable = NearMiss.isUsualEnvironment(environment)
                ? isReadable.and(layer -> isOwn.test(LayerNames.applicationOf(layer)))
                : isReadable;
        // A name that another service has is no typing mistake, but a usual one may be the wrong word for this service.
        boolean isDoubtful = !names.hasEnvironment(environment) || NearMiss.isUsualEnvironment(environment);
        return names.ownEnvironmentMeantBy(owners, environment, isMissed)
                .filter(_ -> isDoubtful)
                .map(meant -> new Suspect(new UnknownName(false, environment, Optional.of(meant)), isOwn))
                .or(() -> names.anyEnvironmentMeantBy(environment, isComparable)
                        .map(meant -> Suspect.of(false, environment, Optional.of(meant))));
    }

    /**
     * The first environment that is unknown, whether or not it resembles another. For a caller who may not read all of the configuration,
     * that would reveal which names others use, so only a mistyped one counts. A new cluster is protected before it gets values,
     * so the usual names pass until it has an environment.
     */
    public Optional<UnknownName> unknownEnvironment(StateView view, List<String> environments, Predicate<Need> may) {
        boolean readsAll = may.test(Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.ALL));
        return catalog.of(view).flatMap(names -> {
            boolean hasNone = names.byService().inverse().keySet().stream().allMatch(LayerNames::isBuiltIn);
            Stream<Suspect> suspects = environments.stream()
                    .filter(name -> !names.hasEnvironment(name) && !(hasNone && NearMiss.isUsualEnvironment(name)))
                    .map(name -> Suspect.of(
                            false, name, names.anyEnvironmentMeantBy(name, layer -> may.test(toRead(layer)))))
                    .filter(suspect -> readsAll || suspect.name().meant().isPresent());
            return firstUnused(view, suspects, names.byService().keySet(), readers -> true);
        });
    }

    private static Need toRead(String prefix) {
        return Need.of(Verb.READ, AccessKind.CONFIG, KeyRange.prefix(Bytes.utf8(prefix)));
    }

    /**
     * @param services whose schemas count
     * @param isConclusive whether a survey of the nodes suffices to call a name unused
     */
    private Optional<UnknownName> firstUnused(
            StateView view,
            Stream<Suspect> suspects,
            Collection<String> services,
            Predicate<LiveInstances> isConclusive) {
        List<Suspect> left = suspects.filter(suspect -> !isInRollout(view, suspect))
                .filter(suspect -> suspect.name().isService()
                        || services.stream()
                                .noneMatch(service ->
                                        isInSchema(view, service, suspect.name().name())))
                .toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        LiveInstances readers = recentReaders(view);
        return left.stream()
                .filter(suspect -> isConclusive.test(readers) && !isRead(readers, suspect))
                .map(Suspect::name)
                .findFirst();
    }

    private static boolean isInRollout(StateView view, Suspect suspect) {
        return Rollouts.underWay(view).stream()
                .flatMap(id -> Rollouts.find(view, id).stream())
                .flatMap(rollout -> rollout.paths().stream())
                .flatMap(path -> LayerPath.of(path).stream())
                .anyMatch(path -> suspect.isUsedBy(path.application(), List.of(path.profile())));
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

    private static boolean isRead(LiveInstances readers, Suspect suspect) {
        return readers.byApplication().entrySet().stream()
                .anyMatch(service -> suspect.isUsedBy(
                        service.getKey(),
                        service.getValue().stream()
                                .flatMap(instance -> instance.profiles().stream())
                                .toList()));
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
