package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.edit.ReadableLayers.Gap;
import dev.parley.coordination.config.edit.ReadableLayers.Listing;
import dev.parley.coordination.config.layer.ApplicationSchema;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.Declarations;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.NearMiss;
import dev.parley.coordination.config.layer.RelatedEntries;
import dev.parley.coordination.config.layer.SimilarNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.ApplicationSchemas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the slips and the warnings of a change from its effect, for every way to write. One instance checks one change.
 *
 * <p>The check compares what services get before and after the change, but merges only the entries whose names overlap with the changed
 * ones. Most changes give existing names new values of the same types. Such a change overrides nothing new, so the check reads only the
 * changed layer. Any other change is compared together with the layers that it inherits from. For a shared layer, those are the layers of
 * all services, of which a write examines a bounded number, and a preview all.
 */
public final class EffectCheck {
    /** Why the warnings are wanted. */
    public enum Occasion {
        /** The change is being made, and its author is waiting. */
        WRITE,
        DRY_RUN,

        /** A plan also names the intended losses that a user may want to confirm. */
        PLAN
    }

    /**
     * @param leavesSpellings whether another spelling of a changed name keeps its value
     * @param dependencies the prefixes below which another change could give this one a slip
     * @param newNames as {@link NewNames} encodes them; empty if the change only gives existing names new values
     */
    public record Result(
            List<Slip> slips,
            List<PlanWarning> warnings,
            boolean leavesSpellings,
            List<String> dependencies,
            Bytes newNames) {}

    private static final Logger LOG = LoggerFactory.getLogger(EffectCheck.class);

    /** The numbers of layers that a check may list, and may read in addition to those of the changed services. */
    private static final int LAYERS_PER_WRITE = 64;

    /** For a new element of a list, or new text that spells a boolean, which often conflict with what services have. */
    private static final int LAYERS_PER_DOUBTFUL_WRITE = 1_000;

    private static final int LAYERS_PER_PREVIEW = 100_000;

    /** The layer itself, the three layers that it inherits from, the schema, and listings. */
    private static final int READS_PER_CHANGED_LAYER = 8;

    /** The sizes of the layers that a check may merge in addition to the changed entries. */
    private static final long MERGED_BYTES_PER_WRITE = 1 << 20;

    private static final long MERGED_BYTES_PER_PREVIEW = 32 << 20;

    /** A changed entry is merged before and after the change, and with several other layers. */
    private static final int MERGES_PER_CHANGE = 16;

    /** Each new layer is compared with all existing ones. */
    private static final int NEW_LAYERS_MAX = 100;

    private static final Pattern FLAG = Pattern.compile("\"(true|false|yes|no|on|off)\"", Pattern.CASE_INSENSITIVE);

    private final ReadableLayers stored;
    private final List<ConfigChange> changes;
    private final ChangeSource source;
    private final Occasion occasion;
    private final BiConsumer<List<ConfigLayer>, Runnable> withHeap;
    private final SortedMap<String, List<ConfigChange>> byLayer;
    private final NameSet settings;
    private final SortedMap<String, ChangedLayer> changed = new TreeMap<>();
    private final Map<String, ConfigLayer> unchanged = new HashMap<>();
    private final Set<List<String>> compared = new HashSet<>();
    private final ResultChecks checks;
    private final DroppedValues dropped;
    private final TypeChanges types;
    private final Slips slips = new Slips();
    private final Set<String> dependencies = new TreeSet<>();
    private final NewNames newNames = new NewNames();
    private final MissedServices missed;
    private final Findings newServices = new Findings();
    private int layersMax;
    private long mergedBytesLeft;

    /**
     * @param stored the configuration without the change
     * @param withHeap runs a merge of some layers, and charges the merge to the request's memory
     */
    public EffectCheck(
            ReadableLayers stored,
            List<ConfigChange> changes,
            ChangeSource source,
            Occasion occasion,
            BiConsumer<List<ConfigLayer>, Runnable> withHeap) {
        this.stored = stored;
        this.changes = changes;
        this.source = source;
        this.occasion = occasion;
        this.withHeap = withHeap;
        byLayer = ResultChecks.byLayer(changes);
        settings = new NameSet(changes.stream()
                .flatMap(change -> LayerPath.of(change.path()).stream())
                .map(path -> NameSet.settingOf(path.entry())));
        checks = new ResultChecks(changes);
        dropped = new DroppedValues(source, slips);
        types = new TypeChanges(source, slips);
        missed = new MissedServices(stored, source, slips);
        layersMax = occasion == Occasion.WRITE ? LAYERS_PER_WRITE : LAYERS_PER_PREVIEW;
        mergedBytesLeft = occasion == Occasion.WRITE ? MERGED_BYTES_PER_WRITE : MERGED_BYTES_PER_PREVIEW;
        for (ConfigChange change : changes) {
            mergedBytesLeft += (long) MERGES_PER_CHANGE
                    * (change.path().bytes().size()
                            + change.json().map(Bytes::size).orElse(0));
        }
    }

    /** Never throws. What the check could not examine becomes a {@linkplain ReadableLayers#gap gap}. */
    public Result run() {
        stored.allow(layersMax + READS_PER_CHANGED_LAYER * byLayer.size());
        attempt(() -> byLayer.forEach(this::checkLayer));
        if (source != ChangeSource.STORED) {
            attempt(() -> changed.values().forEach(this::compareOwnService));
            attempt(() -> checkUnseenElements(layer -> true));
            attempt(() -> changed.values().forEach(this::compareOtherReaders));
            // Of the layers that other services read, only a shared environment can hide their lists.
            attempt(() ->
                    checkUnseenElements(layer -> LayerNames.applicationOf(layer).equals(LayerNames.SHARED)
                            && !LayerNames.profileOf(layer).equals(LayerNames.BASE)));
            stored.allow(LAYERS_PER_WRITE);
            attempt(() -> changes.forEach(missed::check));
        }
        if (source != ChangeSource.STORED || occasion == Occasion.PLAN) {
            attempt(this::checkNewNames);
        }
        List<PlanWarning> warnings = Stream.of(
                        dropped.warning().stream(),
                        types.warning().stream(),
                        missed.warning().stream(),
                        checks.warnings().stream(),
                        newServices
                                .warning(
                                        PlanWarning.Type.UNKNOWN_PATH,
                                        list -> "the change creates a new service: " + list)
                                .stream())
                .flatMap(some -> some)
                .toList();
        return new Result(
                slips.toList(), warnings, checks.leavesSpellings(), List.copyOf(dependencies), newNames.toPairs());
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (UnrepresentableConfig tooLarge) {
            stored.note(Gap.LIMIT);
        } catch (RuntimeException bug) {
            LOG.error("The check of a change's effect failed, so the change was checked only in part", bug);
            stored.note(Gap.LIMIT);
        }
    }

    private void checkUnseenElements(Predicate<String> isConcerned) {
        stored.gap()
                .ifPresent(why -> byLayer.forEach((prefix, ofLayer) -> {
                    if (isConcerned.test(prefix)) {
                        Optional<NameSet> own = Optional.ofNullable(changed.get(prefix))
                                .map(layer -> new NameSet(layer.formerValues().keySet().stream()));
                        dropped.checkUnseenElements(prefix, ofLayer, own, why);
                    }
                }));
    }

    private void merging(List<ConfigLayer> layers, Runnable merge) {
        try {
            withHeap.accept(layers, merge);
        } catch (UnrepresentableConfig tooLarge) {
            stored.note(Gap.LIMIT);
        }
    }

    private void checkLayer(String prefix, List<ConfigChange> ofLayer) {
        if (!stored.mayRead(prefix)) {
            stored.note(Gap.PERMISSION);
            return;
        }
        var related = new RelatedEntries(ofLayer.stream()
                .map(change -> change.path().toString().substring(prefix.length()))
                .toList());
        stored.layer(prefix, entry -> related.includes(entry) || (byLayer.size() > 1 && isAffected(entry)))
                .ifPresent(before -> merging(List.of(before, LayerEditor.writtenBy(before, ofLayer)), () -> {
                    checks.checkSpellings(before, ofLayer);
                    if (occasion == Occasion.PLAN) {
                        checks.checkLosses(before, stored.sizeOf(prefix), ofLayer);
                    }
                    if (source != ChangeSource.STORED) {
                        var layer = ChangedLayer.of(before.only(this::isAffected), ofLayer);
                        missed.checkDeletions(layer);
                        changed.put(prefix, layer);
                        layer.dependencies().forEach(dependencies::add);
                        layer.newSettings().forEach(newNames::addSetting);
                    }
                }));
    }

    private boolean isAffected(String entry) {
        return settings.overlaps(NameSet.settingOf(entry));
    }

    private void compareOwnService(ChangedLayer layer) {
        if (layer.keepsShape()) {
            types.checkWithin(layer, Map.of());
        } else {
            compare(LayerNames.applicationOf(layer.prefix()), ownProfile(layer));
        }
    }

    private static List<String> ownProfile(ChangedLayer layer) {
        String profile = LayerNames.profileOf(layer.prefix());
        return profile.equals(LayerNames.BASE) ? List.of() : List.of(profile);
    }

    private void compareOtherReaders(ChangedLayer layer) {
        if (layer.keepsShape()) {
            return;
        }
        String application = LayerNames.applicationOf(layer.prefix());
        boolean isShared = application.equals(LayerNames.SHARED);
        List<String> own = ownProfile(layer);
        boolean changesElements = layer.changesElements();
        if (!own.isEmpty() && !isShared) {
            combinationsOf(application).stream()
                    .filter(profiles -> profiles.containsAll(own))
                    .forEach(profiles -> compare(application, profiles));
            return;
        }
        // A base layer affects stronger layers only through its indexes, which can turn their lists into maps.
        if (own.isEmpty() && !changesElements) {
            return;
        }
        boolean isDoubtful = changesElements
                || layer.written().stream()
                        .anyMatch(value -> FLAG.matcher(value.json().utf8()).matches());
        if (isDoubtful && layersMax < LAYERS_PER_DOUBTFUL_WRITE) {
            stored.allow(LAYERS_PER_DOUBTFUL_WRITE - layersMax);
            layersMax = LAYERS_PER_DOUBTFUL_WRITE;
        }
        Listing readers = stored.listAll(isShared ? "" : application + "/", layersMax);
        if (!readers.isComplete()) {
            stored.note(Gap.LIMIT);
        }
        if (readers.isComplete() || isDoubtful) {
            compareAll(readers.prefixes(), own);
        }
    }

    /** @param own the profile of the changed layer; empty for a base layer, which every profile reads */
    private void compareAll(List<String> layers, List<String> own) {
        List<String> shared =
                own.isEmpty() ? stored.list(LayerNames.SHARED + "/", layersMax).prefixes() : List.of();
        for (String prefix : layers) {
            String application = LayerNames.applicationOf(prefix);
            if (stored.isExhausted() || mergedBytesLeft <= 0) {
                stored.note(Gap.LIMIT);
                return;
            } else if (!own.isEmpty()) {
                compare(application, own);
            } else {
                Stream.concat(Stream.of(prefix), shared.stream())
                        .forEach(layer -> compare(application, List.of(LayerNames.profileOf(layer))));
            }
        }
    }

    private List<List<String>> combinationsOf(String application) {
        return stored.valueAt(ApplicationSchemas.pathOf(application).toString())
                .map(ApplicationSchema::profilesOf)
                .orElse(List.of());
    }

    private void compare(String application, List<String> profiles) {
        List<String> prefixes = LayerNames.prefixes(List.of(application), profiles);
        if (!compared.add(prefixes)) {
            return;
        }
        if (mergedBytesLeft <= 0) {
            stored.note(Gap.LIMIT);
            return;
        }
        // Other services' layers are not kept, so that the memory does not grow with their number.
        unchanged
                .keySet()
                .removeIf(
                        prefix -> !prefix.startsWith(LayerNames.SHARED + "/") && !prefix.startsWith(application + "/"));
        List<ConfigLayer> before = new ArrayList<>();
        List<ConfigLayer> after = new ArrayList<>();
        for (String prefix : prefixes) {
            Optional<ChangedLayer> layer = Optional.ofNullable(changed.get(prefix));
            before.add(layer.map(ChangedLayer::before).orElseGet(() -> unchangedLayer(prefix)));
            after.add(layer.map(ChangedLayer::after).orElse(before.getLast()));
        }
        List<ChangedLayer> changedLayers =
                prefixes.stream().filter(changed::containsKey).map(changed::get).toList();
        boolean onlyInherits = !application.equals(LayerNames.SHARED)
                && before.stream()
                        .filter(layer ->
                                LayerNames.applicationOf(layer.prefix()).equals(application))
                        .allMatch(layer -> layer.entries().isEmpty() && !changed.containsKey(layer.prefix()));
        if (onlyInherits) {
            compare(LayerNames.SHARED, profiles);
            return;
        }
        List<ConfigLayer> both = Stream.concat(before.stream(), after.stream()).toList();
        both.forEach(layer -> layer.entries()
                .forEach((entry, json) -> mergedBytesLeft -= layer.prefix().length() + entry.length() + json.size()));
        merging(both, () -> {
            MergedConfig result = MergedConfig.of(after);
            dropped.check(MergedConfig.of(before), result, changedLayers);
            for (ChangedLayer layer : changedLayers) {
                if (!layer.equals(changedLayers.getFirst()) && layer.changesElements()) {
                    // The list that an element would replace may arrive in the same release.
                    List<ConfigLayer> without = new ArrayList<>(after);
                    without.set(prefixes.indexOf(layer.prefix()), layer.before());
                    dropped.check(MergedConfig.of(without), result, List.of(layer));
                }
                var inherited = TypeChanges.inheritedBy(prefixes.indexOf(layer.prefix()), result.definitions());
                types.checkInherited(layer, inherited, result);
                if (layer.prefix().equals(prefixes.getLast()) && profiles.equals(ownProfile(layer))) {
                    types.checkWithin(layer, inherited);
                    dropped.checkInheritedElements(layer, result);
                }
            }
        });
    }

    private ConfigLayer unchangedLayer(String prefix) {
        return unchanged.computeIfAbsent(prefix, absent -> stored.layer(prefix, this::isAffected)
                .orElseGet(() -> new ConfigLayer(prefix, Map.of())));
    }

    private void checkNewNames() {
        List<String> created = new ArrayList<>();
        Set<String> vacated = new HashSet<>();
        byLayer.forEach((prefix, ofLayer) -> {
            boolean writes = ofLayer.stream().anyMatch(change -> change.json().isPresent());
            if (writes && stored.isKnownEmpty(prefix)) {
                created.add(prefix);
            } else if (!writes && ofLayer.size() >= stored.sizeOf(prefix)) {
                vacated.add(prefix);
            }
        });
        if (created.isEmpty()) {
            return;
        }
        Listing all = stored.list("", layersMax);
        Set<String> existing = new TreeSet<>(all.prefixes());
        if (!all.isComplete()) {
            stored.note(Gap.LIMIT);
            // A service's own layers show whether it is new, and which environments it has.
            for (String application :
                    created.stream().map(LayerNames::applicationOf).distinct().toList()) {
                Listing own = stored.list(application + "/", LAYERS_PER_WRITE);
                if (!own.isComplete()) {
                    return;
                }
                existing.addAll(own.prefixes());
            }
        }
        var names = SimilarNames.ofLayers(existing);
        // A rename that corrects a name must not suggest the old one.
        Predicate<String> remains = layer -> !vacated.contains(layer);
        created.stream().limit(NEW_LAYERS_MAX).forEach(layer -> checkNewLayer(layer, names, remains));
    }

    private void checkNewLayer(String layer, SimilarNames names, Predicate<String> remains) {
        String service = LayerNames.applicationOf(layer);
        String environment = LayerNames.profileOf(layer);
        String path =
                Objects.requireNonNull(byLayer.get(layer)).getFirst().path().toString();
        String entry = path.substring(layer.length());
        names.serviceMeantBy(service, remains).ifPresent(other -> {
            // Services such as carts and cards do exist side by side, so only a shared setting makes the mistake
            // certain.
            boolean isCertain = source == ChangeSource.ENTRIES
                    && Stream.of(environment, LayerNames.BASE)
                            .anyMatch(its -> stored.valueAt(LayerNames.prefix(other, its) + entry)
                                    .isPresent());
            if (isCertain) {
                addNewLayer(
                        path,
                        "the service " + service + " beside " + other,
                        LayerNames.prefix(other, environment) + entry);
            } else {
                newServices.add(service, " (did you mean " + other + "?)");
            }
        });
        if (source == ChangeSource.ENTRIES && !names.hasService(service)) {
            newNames.addService(service);
        }
        if (source != ChangeSource.STORED) {
            newNames.addEnvironment(service, environment);
            Set<String> readers =
                    service.equals(LayerNames.SHARED) ? names.byService().keySet() : Set.of(service);
            names.ownEnvironmentMeantBy(readers, environment, remains)
                    .or(() -> NearMiss.isUsualEnvironment(environment)
                            ? Optional.empty()
                            : names.anyEnvironmentMeantBy(environment, remains))
                    .ifPresent(other -> addNewLayer(
                            path,
                            "the environment " + environment + " beside " + other,
                            LayerNames.prefix(service, other) + entry));
        }
    }

    private void addNewLayer(String path, String what, String meant) {
        LayerPath parts = LayerPath.of(path).orElseThrow();
        boolean isDeclared = Stream.of(parts.application(), LayerNames.SHARED)
                .anyMatch(service -> stored.valueAt(Declarations.pathOf(service, parts.profile()))
                        .isPresent());
        if (!isDeclared) {
            slips.add(
                    Slip.Kind.NEW_LAYER,
                    path,
                    "The path " + path + " would create " + what + ", and no instance reads it. Did you mean " + meant
                            + "?",
                    Optional.of(meant));
        }
    }
}
