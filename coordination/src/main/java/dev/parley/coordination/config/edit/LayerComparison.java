package dev.parley.coordination.config.edit;

import com.google.common.collect.Maps;
import dev.parley.coordination.config.edit.LayerDiff.Item;
import dev.parley.coordination.config.edit.LayerDiff.Kind;
import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.coordination.json.StrictJson;
import dev.parley.coordination.secret.SealedText;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Compares files with the stored values below their prefix.
 *
 * <p>A stored value that the files lack is deleted only when pruning, and a sealed one never. There are two exceptions, in which the files
 * replace the value rather than lack it: the value belongs to a {@linkplain EntryPaths#setting setting} that the files define, such as the
 * tail of a list that became shorter, or it is an empty object that gets members.
 */
final class LayerComparison {
    private final WantedLayer files;
    private final StoredLayer stored;
    private final Predicate<String> inheritsBoolean;

    private final NavigableMap<String, FileValue> wanted;
    private final Map<String, FileValue> listConflicts;
    private final Map<String, FileValue> wantedSettings = new HashMap<>();
    private final Set<String> wantedNames = new HashSet<>();
    private final Set<String> numberedMaps = new HashSet<>();
    private final Set<String> sealedSettings = new HashSet<>();
    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final KeyOrder storedOrder;
    private final Optional<OrderComparison> order;

    LayerComparison(WantedLayer files, StoredLayer stored, KeyOrder storedOrder, Predicate<String> inheritsBoolean) {
        this.storedOrder = storedOrder;
        this.files = files;
        this.stored = stored;
        this.inheritsBoolean = inheritsBoolean;

        if (files.values().size() > Limits.CHANGES_PER_PROPOSAL_MAX) {
            requireFits();
        }
        StoredSpelling spelling = new StoredSpelling(files.values(), stored);
        wanted = spelling.wanted();
        listConflicts = spelling.listConflicts();
        wanted.forEach((path, value) -> {
            wantedSettings.put(EntryPaths.setting(path), value);
            if (SealedText.occursIn(value.value())) {
                sealedSettings.add(EntryPaths.setting(path));
            }
        });
        findNumberedMaps();
        stored.values().forEach((path, value) -> {
            if (!wanted.containsKey(path)) {
                Kind kind = mustDelete(path, value) ? Kind.DELETE : Kind.KEEP;
                items.put(path, new Item(kind, path, Optional.of(value), Optional.empty()));
            }
        });
        wanted.values().forEach(this::compare);
        order = hasOrder() ? Optional.of(compareOrder()) : Optional.empty();
        if (LayerNames.isLayer(files.prefix())
                && !files.isVerbatim()
                && !stored.values().isEmpty()) {
            keepSpellingsInStep();
        }
    }

    /** A lone value has no order, unless it is a list that contains maps. */
    private boolean hasOrder() {
        return LayerNames.isLayer(files.prefix())
                && !files.isVerbatim()
                && !files.order().paths().isEmpty()
                && (wanted.size() > 1
                        || !storedOrder.isEmpty()
                        || wanted.values().stream()
                                .anyMatch(value -> value.value().valueStream().anyMatch(JsonNode::isContainer)));
    }

    private OrderComparison compareOrder() {
        Map<Boolean, List<String>> byKept = items.keySet().stream().collect(Collectors.partitioningBy(this::isKept));
        var comparison = new OrderComparison(
                storedOrder,
                stored.values().keySet(),
                files.order().arrange(wanted.keySet()),
                byKept.getOrDefault(true, List.of()),
                byKept.getOrDefault(false, List.of()),
                files.order().extent());
        wanted.forEach((path, value) -> {
            JsonNode former = stored.values().get(path);
            if (former != null
                    && !items.containsKey(path)
                    && comparison.isOrdered(path)
                    && !JsonEquality.sameOrderInLists(former, value.value())) {
                items.put(path, new Item(Kind.CHANGE, path, Optional.of(former), Optional.of(value)));
            }
        });
        return comparison;
    }

    /** Comparing a huge file takes seconds, so a file that cannot fit is refused first. */
    private void requireFits() {
        long writes = stored.writesAtLeast(
                files.values().keySet().stream().map(EntryPaths::setting).collect(Collectors.toSet()));
        if (writes > Limits.CHANGES_PER_PROPOSAL_MAX) {
            String names = files.values().values().stream()
                    .map(value -> value.file().name())
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new PlanRefusal(
                    PlanRefusal.Reason.TOO_LARGE,
                    names + ": at least " + writes + " changes are needed, but a release holds at most "
                            + Limits.CHANGES_PER_PROPOSAL_MAX + ".");
        }
    }

    /** A value that the files lack still changes if it is another spelling of a changed name, as with every other command. */
    private void keepSpellingsInStep() {
        Map<FileValue.Origin, Map<String, JsonNode>> writtenByFile = new LinkedHashMap<>();
        items.values().forEach(item -> item.to().ifPresent(value -> writtenByFile
                .computeIfAbsent(value.file(), absent -> new TreeMap<>())
                .put(item.path(), value.value())));
        if (writtenByFile.isEmpty()) {
            return;
        }
        ConfigLayer before = asLayer(stored.values());
        writtenByFile.forEach((file, written) -> LayerEditor.followers(before, asLayer(written), this::isKept)
                .forEach((path, value) -> follow(new FileValue(path, value, file))));
        SpellingConflicts.requireNone(before, edits());
    }

    private ConfigLayer asLayer(Map<String, JsonNode> values) {
        return new ConfigLayer(files.prefix(), Maps.transformValues(values, value -> Bytes.utf8(value.toString())));
    }

    private boolean isKept(String path) {
        Item item = items.get(path);
        return item != null && item.kind() == Kind.KEEP;
    }

    /** @param follower with a missing node if a list of the files replaces this element */
    private void follow(FileValue follower) {
        JsonNode former = Objects.requireNonNull(stored.values().get(follower.path()));
        if (!SealedText.occursIn(follower.value())) {
            requireStillSealed(follower.path(), former, follower.at("another spelling of " + follower.path()));
        }
        Optional<FileValue> to =
                Optional.of(follower).filter(value -> !value.value().isMissingNode());
        items.put(
                follower.path(),
                new Item(to.isPresent() ? Kind.CHANGE : Kind.DELETE, follower.path(), Optional.of(former), to));
    }

    private boolean mustDelete(String path, JsonNode value) {
        FileValue replacement = wantedSettings.get(EntryPaths.setting(path));
        if (replacement != null && !isOtherMapKey(path)) {
            requireStillSealed(path, value, replacement);
            return true;
        }
        boolean isSealed = SealedText.occursIn(value);
        if (files.prunes() && !isSealed) {
            return true;
        }
        Optional<FileValue> blocked = EntryPaths.conflict(path, wanted)
                .map(wanted::get)
                .filter(other -> !isEmptyObject(other.value()) || other.path().length() > path.length())
                .or(() -> Optional.ofNullable(listConflicts.get(path)));
        if (blocked.isEmpty() || isEmptyObject(value)) {
            return blocked.isPresent();
        }
        throw refusal(
                PlanRefusal.Reason.PATH_CONFLICT,
                blocked.get(),
                "cannot be stored beside " + files.prefix() + path
                        + (isSealed
                                ? ", which is sealed; delete that entry first"
                                : "; delete that entry first, or run apply with --prune"));
    }

    /** The files replace a list as a whole, but only add to a map whose keys are numbers. */
    private boolean isOtherMapKey(String path) {
        return numberedMaps.contains(EntryPaths.setting(path)) && !wantedNames.contains(PropertyNames.of(path));
    }

    private void findNumberedMaps() {
        wanted.keySet().forEach(path -> wantedNames.add(PropertyNames.of(path)));
        Stream.concat(wantedNames.stream(), stored.values().keySet().stream().map(PropertyNames::of))
                .collect(Collectors.groupingBy(PropertyNames::withoutIndex))
                .forEach((setting, names) -> {
                    if (!names.contains(setting) && PropertyNames.areMapKeys(names)) {
                        numberedMaps.add(setting);
                    }
                });
    }

    private void compare(FileValue value) {
        String path = value.path();
        JsonNode former = stored.values().get(path);
        if (former == null) {
            // An empty object only says that the branch exists, which the values that stay below it do as well.
            if (EntryPaths.below(path, items).values().stream().noneMatch(item -> item.kind() == Kind.KEEP)) {
                items.put(path, new Item(Kind.ADD, path, Optional.empty(), Optional.of(typed(value))));
            }
        } else if (!JsonEquality.same(former, value.value())) {
            requireStillSealed(path, former, value);
            items.put(path, new Item(Kind.CHANGE, path, Optional.of(former), Optional.of(typed(value))));
        }
    }

    /** Only new and changed values take an inherited type, so that an unchanged file rewrites nothing. */
    private FileValue typed(FileValue value) {
        FileValue asBoolean = StoredTypes.like(BooleanNode.TRUE, value);
        return !asBoolean.equals(value) && inheritsBoolean.test(PropertyNames.of(value.path())) ? asBoolean : value;
    }

    /** Plain text in place of a secret is either a placeholder that would break the program, or a secret that would enter the history. */
    private void requireStillSealed(String path, JsonNode former, FileValue replacement) {
        if (SealedText.occursIn(former) && !sealedSettings.contains(EntryPaths.setting(path))) {
            throw refusal(
                    PlanRefusal.Reason.WOULD_UNSEAL,
                    replacement,
                    "would replace the sealed value of " + files.prefix() + path + " with plain text; remove the key"
                            + " from the file, seal its value with parley config seal, or delete the entry first");
        }
    }

    private static PlanRefusal refusal(PlanRefusal.Reason reason, FileValue value, String cause) {
        return new PlanRefusal(reason, value.file().name() + ": " + value.path() + " " + cause + ".");
    }

    private static boolean isEmptyObject(JsonNode value) {
        return value.isObject() && value.isEmpty();
    }

    /** The new values by path. A missing node stands for a deletion. */
    private SortedMap<String, JsonNode> edits() {
        SortedMap<String, JsonNode> edits = new TreeMap<>();
        items.values().stream()
                .filter(item -> item.kind() != Kind.KEEP)
                .forEach(item ->
                        edits.put(item.path(), item.to().map(FileValue::value).orElseGet(MissingNode::getInstance)));
        return edits;
    }

    LayerDiff result() {
        SortedMap<String, JsonNode> writes = stored.writes(edits());
        order.flatMap(OrderComparison::newOrder)
                .ifPresent(changed -> writes.put(KeyOrder.ENTRY, StrictJson.stored(changed.json())));
        if (!storedOrder.isEmpty()
                && files.order().extent() != FileOrder.Extent.NONE
                && !writes.isEmpty()
                && wanted.isEmpty()
                && items.keySet().stream().noneMatch(this::isKept)) {
            writes.put(KeyOrder.ENTRY, MissingNode.getInstance());
        }
        return new LayerDiff(
                List.copyOf(items.values()),
                writes,
                order.map(OrderComparison::reorderings).orElse(List.of()),
                order.map(OrderComparison::unordered).orElse(List.of()));
    }
}
