package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.Property;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.config.layer.SettingNames;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which values a promotion copies. It compares what the application gets in each profile, whichever layer supplies a value and
 * however that layer spells its name, and writes only to the application's own layer of the target profile.
 */
public final class Promotion {
    /** Why a setting is still different after the promotion. */
    public enum Reason {
        NOT_SELECTED,
        SECRET,
        INHERITED,
        ONLY_IN_TARGET
    }

    /**
     * A setting that the two profiles disagree about. A missing node stands for an absent value.
     *
     * @param path where the target layer has or gets the setting
     * @param targetLayer the layer that supplies the target's value; empty if there is none
     */
    public record Difference(String name, String path, JsonNode source, JsonNode target, String targetLayer) {}

    public record Remaining(Difference difference, Reason reason) {}

    public record Result(
            String layer,
            List<ConfigChange> changes,
            List<Difference> promoted,
            List<Remaining> remaining,
            List<PlanWarning> warnings) {}

    /** Seals the secrets in a value of one layer for another layer. */
    public interface Resealer {
        Bytes reseal(Bytes json, String source, String target);
    }

    private final String sourceLayer;
    private final String targetLayer;
    private final ConfigLayer storedSource;
    private final ConfigLayer storedTarget;
    private final LayerValues targetValues;
    private final SortedMap<String, NamedSetting> source;
    private final SortedMap<String, NamedSetting> target;
    private final SpellingIndex<NamedSetting> sourceSpellings;
    private final SpellingIndex<NamedSetting> targetSpellings;

    /** For a variable such as {@code HOSTS_0}, the lists of the source of which it is an element. */
    private final Map<String, List<NamedSetting>> sourceLists = new HashMap<>();

    private final Set<String> selected = new TreeSet<>();

    /** The selected sections. The empty name stands for everything. */
    private final Set<String> sections = new HashSet<>();

    /**
     * @param sourceStack the layers of the source profile, weakest first; the last one is the application's own
     * @throws UnrepresentableConfig if a profile is too large to be read
     */
    public Promotion(List<ConfigLayer> sourceStack, List<ConfigLayer> targetStack) {
        sourceLayer = sourceStack.getLast().prefix();
        storedSource = sourceStack.getLast();
        storedTarget = targetStack.getLast();
        targetLayer = storedTarget.prefix();
        targetValues = new LayerValues(storedTarget);
        source = NamedSetting.of(MergedConfig.of(sourceStack).properties());
        target = NamedSetting.of(MergedConfig.of(targetStack).properties());
        sourceSpellings = new SpellingIndex<>(source.values(), NamedSetting::name);
        targetSpellings = new SpellingIndex<>(target.values(), NamedSetting::name);
        source.values().stream()
                .filter(NamedSetting::isList)
                .forEach(list -> sourceSpellings.elementsOf(list.name()).forEach(element -> sourceLists
                        .computeIfAbsent(element.name(), absent -> new ArrayList<>())
                        .add(list)));
    }

    /**
     * Selects one setting, or what the source layer itself sets in a section.
     *
     * @throws PlanRefusal if the source has neither
     */
    public void select(String nameOrPath) {
        String name = source.containsKey(nameOrPath) ? nameOrPath : PropertyNames.of(nameOrPath.replaceFirst("/$", ""));
        if (source.containsKey(name)) {
            selected.add(name);
        } else if (below(source, name).anyMatch(this::isOwn)) {
            sections.add(name);
        } else if (!sourceSpellings.named(name).isEmpty()) {
            selected.add(strongest(sourceSpellings.named(name)).name());
        } else {
            boolean isOnlyInTarget =
                    target.containsKey(name) || below(target, name).findAny().isPresent();
            throw new PlanRefusal(
                    PlanRefusal.Reason.UNKNOWN_NAME,
                    "The layer " + sourceLayer + " has no value or section named " + nameOrPath + "."
                            + (isOnlyInTarget
                                    ? " The environment " + profileOf(targetLayer)
                                            + " still has it, and a promotion deletes nothing."
                                    : ""));
        }
    }

    /** Selects everything that the source layer itself sets, except secrets. */
    public void selectAll() {
        sections.add("");
    }

    private static Stream<NamedSetting> below(SortedMap<String, NamedSetting> settings, String section) {
        return Stream.of('.', '[')
                .flatMap(separator ->
                        settings.subMap(section + separator, section + (char) (separator + 1)).values().stream());
    }

    private boolean isInSection(String name) {
        return sections.contains("")
                || IntStream.range(0, name.length())
                        .anyMatch(end ->
                                ".[".indexOf(name.charAt(end)) >= 0 && sections.contains(name.substring(0, end)));
    }

    private boolean isOwn(NamedSetting setting) {
        return setting.layer().equals(sourceLayer);
    }

    private static NamedSetting strongest(Collection<NamedSetting> spellings) {
        return Collections.max(spellings, Comparator.comparingInt(NamedSetting::rank));
    }

    /** @throws PlanRefusal if a selected value cannot be stored in the target layer */
    public Result plan(Resealer resealer) {
        var editor = new LayerEditor(storedTarget);
        List<Difference> promoted = new ArrayList<>();
        List<Remaining> remaining = new ArrayList<>();
        Set<String> matched = new HashSet<>();
        for (NamedSetting setting : source.values()) {
            List<NamedSetting> counterparts = counterparts(setting);
            Set<String> separate = separateInTarget(setting);
            targetSpellings.named(setting.name()).stream()
                    .map(NamedSetting::name)
                    .filter(name -> !separate.contains(name))
                    .forEach(matched::add);
            counterparts.forEach(other -> matched.add(other.name()));
            if ((isEqual(setting, counterparts) && !isReordered(setting, counterparts)) || isOverridden(setting)) {
                continue;
            }
            Optional<Reason> reason = reasonToSkip(setting, counterparts);
            if (reason.isPresent()) {
                remaining.add(new Remaining(difference(setting, counterparts), reason.get()));
            } else {
                requireStillSealed(setting, counterparts);
                requireOneValue(setting);
                editor.assign(resealed(setting, resealer), target.containsKey(setting.name()), separate);
                promoted.add(difference(setting, counterparts));
            }
        }
        target.values().stream()
                .filter(setting -> !matched.contains(setting.name()))
                .map(setting -> new Difference(
                        setting.name(),
                        setting.layer() + setting.path(),
                        MissingNode.getInstance(),
                        setting.value(),
                        setting.layer()))
                .forEach(difference -> remaining.add(new Remaining(difference, Reason.ONLY_IN_TARGET)));
        List<ConfigChange> changes = editor.changes();
        return new Result(
                targetLayer, changes, changes.isEmpty() ? List.of() : promoted, remaining, warnings(remaining));
    }

    /** Adds the change that gives the target the {@linkplain PromotedOrder source's order}. */
    public Result withOrder(Result values) {
        if (storedSource.order().isEmpty()) {
            return values;
        }
        ConfigLayer after = storedTarget.with(LayerEditor.editsOf(storedTarget, values.changes()));
        OrderComparison order = PromotedOrder.of(storedSource, storedTarget, after, this::isInSection);
        String path = targetLayer + KeyOrder.ENTRY;
        List<ConfigChange> changes = new ArrayList<>(values.changes());
        order.newOrder().ifPresent(changed -> changes.add(new ConfigChange(Key.of(path), Optional.of(changed.json()))));
        List<Difference> promoted = new ArrayList<>(values.promoted());
        order.reorderings()
                .forEach(map -> promoted.add(new Difference(
                        map.label(),
                        path,
                        StrictJson.stored(KeyOrder.of(map.to()).json()),
                        StrictJson.stored(KeyOrder.of(map.from()).json()),
                        targetLayer)));
        return new Result(targetLayer, changes, promoted, values.remaining(), values.warnings());
    }

    /** The target's settings from which a program would read this one: its exact name, and the spellings of the strongest layer. */
    private List<NamedSetting> counterparts(NamedSetting setting) {
        Set<NamedSetting> spellings = targetSpellings.related(setting.name(), setting.isList());
        Set<String> separate = separateInTarget(setting);
        spellings.removeIf(other -> separate.contains(other.name()));
        String layer = spellings.isEmpty() ? "" : strongest(spellings).layer();
        return spellings.stream()
                .filter(other -> other.layer().equals(layer) || other.name().equals(setting.name()))
                .sorted(Comparator.comparing((NamedSetting other) -> hasValueOf(other, setting))
                        .thenComparing(other -> -other.rank()))
                .toList();
    }

    private static boolean isEqual(NamedSetting setting, List<NamedSetting> counterparts) {
        return !counterparts.isEmpty() && counterparts.stream().allMatch(other -> hasValueOf(other, setting));
    }

    /** The order of the maps inside a list counts once both layers have an order. */
    private boolean isReordered(NamedSetting setting, List<NamedSetting> counterparts) {
        return !storedSource.order().isEmpty()
                && !storedTarget.order().isEmpty()
                && counterparts.stream()
                        .filter(other -> other.name().equals(setting.name()))
                        .anyMatch(other -> !JsonEquality.sameOrderInLists(other.value(), setting.value()));
    }

    private static boolean hasValueOf(NamedSetting counterpart, NamedSetting setting) {
        JsonNode current = counterpart.value();
        boolean isExact = counterpart.name().equals(setting.name());
        return JsonEquality.same(
                current, isExact ? setting.value() : StoredTypes.forSpelling(current, setting.value()));
    }

    /**
     * Whether a stronger layer of the source defines the setting in another spelling. The two must not meet in the target's one layer, so
     * the weaker one is copied only if it alone is selected.
     */
    private boolean isOverridden(NamedSetting setting) {
        return Stream.concat(sourceSpellings.related(setting.name(), setting.isList()).stream(), listsAround(setting))
                .filter(other -> other.rank() > setting.rank())
                .anyMatch(stronger -> !selected.contains(setting.name()) || isSelected(stronger));
    }

    private Stream<NamedSetting> listsAround(NamedSetting element) {
        return sourceLists.getOrDefault(element.name(), List.of()).stream();
    }

    private boolean isSelected(NamedSetting setting) {
        return selected.contains(setting.name()) || (isOwn(setting) && isInSection(setting.name()));
    }

    /** The similar names in the target that either profile shows to be other settings. */
    private Set<String> separateInTarget(NamedSetting setting) {
        String own = setting.name();
        Set<String> distinct = distinctInSource(setting);
        Set<String> separate = targetValues.separateFrom(own);
        for (String other : targetSpellings.lookAlikes(own)) {
            // A third spelling could belong to either of the source's settings.
            boolean isDoubtful = !distinct.isEmpty()
                    && (!SettingNames.mustAgree(own, other)
                            || distinct.stream().anyMatch(name -> SettingNames.mustAgree(name, other)));
            if (isDoubtful || sourceSpellings.hasAmbiguousVariable(own)) {
                separate.add(other);
            }
        }
        separate.addAll(distinct);
        return separate;
    }

    /** The spellings to which the source layer gives other values on purpose, such as {@code http_proxy} and {@code HTTP_PROXY}. */
    private Set<String> distinctInSource(NamedSetting setting) {
        String own = setting.name();
        return sourceSpellings.named(own).stream()
                .filter(other -> other.rank() == setting.rank() && !hasValueOf(other, setting))
                .map(NamedSetting::name)
                .filter(name -> name.equalsIgnoreCase(own) || !SettingNames.mustAgree(own, name))
                .collect(Collectors.toSet());
    }

    private Optional<Reason> reasonToSkip(NamedSetting setting, List<NamedSetting> counterparts) {
        if (selected.contains(setting.name())) {
            return Optional.empty();
        }
        if (setting.isSecret() || counterparts.stream().anyMatch(NamedSetting::isSecret)) {
            return Optional.of(Reason.SECRET);
        }
        if (!isOwn(setting)) {
            return Optional.of(Reason.INHERITED);
        }
        return isInSection(setting.name()) ? Optional.empty() : Optional.of(Reason.NOT_SELECTED);
    }

    private void requireStillSealed(NamedSetting setting, List<NamedSetting> counterparts) {
        if (!setting.isSecret() && counterparts.stream().anyMatch(NamedSetting::isSecret)) {
            throw new PlanRefusal(
                    PlanRefusal.Reason.WOULD_UNSEAL,
                    "The value " + setting.name() + " is a secret in " + profileOf(targetLayer) + " but plain text in "
                            + profileOf(sourceLayer) + ". Store the new value as a secret instead.");
        }
    }

    /** A source layer that contradicts itself must not pass that on to a target that works. */
    private void requireOneValue(NamedSetting setting) {
        Set<String> distinct = distinctInSource(setting);
        for (NamedSetting other : sourceSpellings.named(setting.name())) {
            if (other.rank() == setting.rank()
                    && isSelected(other)
                    && !distinct.contains(other.name())
                    && !hasValueOf(other, setting)) {
                throw new PlanRefusal(
                        PlanRefusal.Reason.PATH_CONFLICT,
                        "The layer " + setting.layer() + " gives different values to " + setting.name() + " and "
                                + other.name() + ", which are one setting for programs. Promote only one of them.");
            }
        }
    }

    private NamedSetting resealed(NamedSetting setting, Resealer resealer) {
        return new NamedSetting(
                setting.name(),
                setting.parts().stream()
                        .map(part -> new Property(
                                part.name(),
                                resealer.reseal(part.json(), part.source().layer(), targetLayer),
                                part.source(),
                                List.of()))
                        .toList());
    }

    private Difference difference(NamedSetting setting, List<NamedSetting> counterparts) {
        if (counterparts.isEmpty()) {
            return new Difference(
                    setting.name(), targetLayer + setting.path(), setting.value(), MissingNode.getInstance(), "");
        }
        NamedSetting current = counterparts.getFirst();
        boolean keepsPlace = current.layer().equals(targetLayer) && (current.isList() || !setting.isList());
        return new Difference(
                setting.name(),
                targetLayer + (keepsPlace ? current : setting).path(),
                setting.value(),
                keepsPlace || counterparts.size() == 1 ? current.value() : valuesByName(counterparts),
                current.layer());
    }

    private static JsonNode valuesByName(List<NamedSetting> settings) {
        ObjectNode values = JsonNodeFactory.instance.objectNode();
        settings.forEach(setting -> values.set(setting.name(), setting.value()));
        return values;
    }

    /** Whoever promotes a section expects the two profiles to agree on it afterwards. */
    private List<PlanWarning> warnings(List<Remaining> remaining) {
        Function<Reason, List<String>> names = reason -> remaining.stream()
                .filter(item ->
                        item.reason() == reason && isInSection(item.difference().name()))
                .map(item -> item.difference().name())
                .toList();
        String to = profileOf(targetLayer);
        return Stream.of(
                        PlanWarning.about(
                                PlanWarning.Type.SKIPPED_SECRET,
                                names.apply(Reason.SECRET),
                                list -> "skipped " + list + ", because a secret is copied only if you name it"),
                        PlanWarning.about(
                                PlanWarning.Type.STAYS_DIFFERENT,
                                names.apply(Reason.ONLY_IN_TARGET),
                                list -> "only " + to + " has " + list + "; a promotion deletes nothing"),
                        PlanWarning.about(
                                PlanWarning.Type.STAYS_DIFFERENT,
                                names.apply(Reason.INHERITED),
                                list -> to + " stays different in " + list + ", which " + profileOf(sourceLayer)
                                        + " inherits; an inherited value is copied only if you name it"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String profileOf(String layer) {
        return LayerNames.profileOf(layer);
    }
}
